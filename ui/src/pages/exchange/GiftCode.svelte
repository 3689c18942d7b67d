<!-- A gift voucher that pays the difference, or a part of it. -->
<script lang="ts" module>
  export type Gift = { code: string; balance: number };
</script>

<script lang="ts">
  import { client, given, type Schemas } from '../../api/client';
  import { Refused, told } from '../../api/problem';
  import { money } from '../../i18n/format';
  import { say } from '../../i18n/words.svelte';
  import Exact from '../../parts/Exact.svelte';
  import { Work } from '../../parts/work.svelte';
  import { codeIn } from '../../paying/codes';
  import { explained, tell } from '../../paying/words';

  type Props = { organization: string; difference: Schemas['Money']; gift: Gift | undefined };
  let { organization, difference, gift = $bindable() }: Props = $props();
  let typed = $state('');
  const work = new Work();

  async function redeem(): Promise<void> {
    const code = codeIn(typed);
    const { balance } = await given(client.POST('/api/v1/gift-balance', { body: { organization, code } }));
    if (balance.currency !== difference.currency) throw new Refused({ code: 'not-found', status: 404 });
    if (!balance.amount) throw new Refused({ code: 'gift-balance-too-low', status: 409 });
    [gift, typed] = [{ code, balance: balance.amount }, ''];
  }

  /** Redeems a code that was left in the field. Says whether the buyer has to look again before paying. */
  export function finish(): boolean {
    if (!typed.trim() || work.problem) return false;
    void work.do(redeem);
    return true;
  }
</script>

{#if gift}
  <div class="row small" role="status">
    {say('gift')}
    <Exact text="−{money({ ...difference, amount: Math.min(gift.balance, difference.amount) })}" />
    <button class="button quiet small" type="button" onclick={() => (gift = undefined)}>{say('remove')}</button>
  </div>
{:else}
  <details class="small">
    <summary>{tell('redeem.have')}</summary>
    <form class="stack" onsubmit={(submitted) => (submitted.preventDefault(), work.do(redeem))}>
      <label class="field">
        <span>{tell('gift.code')}</span>
        <input
          bind:value={typed}
          oninput={() => (work.problem = undefined)}
          required
          maxlength="40"
          autocomplete="off"
          spellcheck="false"
          aria-invalid={!!work.problem}
        />
        {#if work.problem}
          <span class="wrong" role="alert">
            {work.problem.status === 404 ? tell('gift.unknown') : told(explained(work.problem))}
          </span>
        {/if}
      </label>
      <button class="button small" disabled={work.busy}>{tell('redeem')}</button>
    </form>
  </details>
{/if}
