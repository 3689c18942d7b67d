<!-- What is left on a gift voucher. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import { told } from '$lib/api/problem';
  import { money } from '$lib/i18n/format';
  import Filled from '$lib/components/Filled.svelte';
  import { Work } from '$lib/components/work.svelte';
  import { codeIn } from '$shop/payments/codes';
  import { tell } from '$shop/payments/words';

  let { organization }: { organization: string } = $props();
  const work = new Work();
  let typed = $state('');
  let found: Schemas['GiftBalance'] | undefined = $state.raw();
  const wrong = $derived(work.problem && (work.problem.status === 404 ? tell('gift.unknown') : told(work.problem)));

  function look(submitted: SubmitEvent): void {
    submitted.preventDefault();
    if (work.busy) return;
    found = undefined;
    void work.do(async () => (found = await given(client.POST('/api/v1/gift-balance', { body: { organization, code: codeIn(typed) } }))));
  }
</script>

<h2 class="rule" id="balance">{tell('balance')}</h2>
<div class="beside">
  <form class="stack" onsubmit={look} aria-labelledby="balance">
    <div class="field">
      <label for="balance-code">{tell('gift.code')}</label>
      <input id="balance-code" bind:value={typed} oninput={() => (found = work.problem = undefined)} required maxlength="40" autocomplete="off" autocapitalize="characters" spellcheck="false" aria-invalid={!!wrong} aria-describedby={wrong ? 'balance-wrong' : undefined} />
      {#if wrong}<span class="wrong" id="balance-wrong" role="alert">{wrong}</span>{/if}
    </div>
    <button class="button">{tell('balance.do')}</button>
    <div role="status">{#if found && found.state !== 'active'}<p class="note warn">{tell(`balance.${found.state}`)}</p>{:else if found?.withheld}<p class="note warn">{#if found.balance.amount}<strong><Filled text={tell('balance.now')} sum={money(found.balance)} /></strong><br />{/if}<Filled text={tell(found.balance.amount ? 'balance.withheld.rest' : 'balance.withheld')} sum={money(found.withheld)} /></p>{:else if found}<p class="note good"><strong><Filled text={tell('balance.is')} sum={money(found.balance)} /></strong></p>{/if}</div>
  </form>
  <p class="dim">{tell('balance.more')}</p>
</div>
