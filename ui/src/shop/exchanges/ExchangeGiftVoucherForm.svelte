<!-- The buyer's credit and gift vouchers, which pay the difference or a part of it. -->
<script lang="ts">
  import { onMount, tick } from 'svelte';
  import { client, given, type Schemas } from '$lib/api/client';
  import { Refused, refusalOf, told } from '$lib/api/problem';
  import { money } from '$lib/i18n/format';
  import { t } from 'texts:paying';
  import Exact from '$lib/components/Exact.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import { Work } from '$lib/components/work.svelte';
  import { codeIn, CODES_MAX } from '$shop/payments/codes';
  import CreditOffer from '$shop/payments/CreditOffer.svelte';
  import { type Gift, readAccountCredit, sharesOf } from './gifts';

  type Props = { order: Schemas['Order']; organization: string; difference: Schemas['Money']; gifts: Gift[] };
  let { order, organization, difference, gifts = $bindable() }: Props = $props();
  let typed = $state('');
  let accountCredit: Gift[] = $state.raw([]);
  let list: HTMLElement | undefined = $state();
  const work = new Work();
  const { shares, due } = $derived(sharesOf(gifts, difference.amount));
  const takesMore = $derived(due > 0 && gifts.length < CODES_MAX);
  const isUsed = (code: string) => gifts.some((gift) => codeIn(gift.code) === codeIn(code));
  // The account's credit usually includes the order's.
  const credit = $derived(new Map([...(order.credit ?? []), ...accountCredit].map((one) => [one.code, one])));
  const unused = $derived(
    [...credit.values()].filter(({ code, balance }) => balance.currency === difference.currency && !isUsed(code)),
  );
  onMount(async () => void (accountCredit = await readAccountCredit(organization)));

  /** The button that was pressed is gone afterwards, so the focus moves to the list. */
  async function use(wanted: Gift[]): Promise<void> {
    gifts = sharesOf(wanted, difference.amount).shares;
    await tick();
    list?.focus();
  }
  const useCredit = () => use([...gifts, ...unused.map((one) => ({ ...one, isCredit: true }))]);

  async function redeem(): Promise<void> {
    const code = codeIn(typed);
    if (isUsed(code)) throw new Refused({ code: 'conflict', status: 409, reason: 'duplicate-tender' });
    const { balance, withheld } = await given(client.POST('/api/v1/gift-balance', { body: { organization, code } }));
    if (balance.currency !== difference.currency) throw new Refused({ code: 'not-found', status: 404 });
    if (!balance.amount && withheld) throw await refusalOf({ code: 'conflict', status: 409, reason: 'gift-withheld' });
    if (!balance.amount) throw await refusalOf({ code: 'conflict', status: 409, reason: 'gift-balance-too-low' });
    typed = '';
    await use([...gifts, { code, balance, withheld }]);
  }

  /** Redeems a code that was left in the field. Says whether the buyer has to look again before paying. */
  export function finish(): boolean {
    if (!takesMore || !typed.trim() || work.problem) return false;
    void work.do(redeem);
    return true;
  }
</script>

<div role="status" tabindex="-1" bind:this={list}>
  {#each shares as { code, amount, isCredit, withheld } (code)}
    <div class="row small" data-gift>
      {isCredit ? t('heading.credit') : t('gift')}
      <Exact text="−{money({ ...difference, amount })}" />
      <button class="button quiet small" type="button" onclick={() => use(gifts.filter((gift) => gift.code !== code))}>
        {t('remove')}
      </button>
    </div>
    {#if withheld}<p class="small dim"><Filled text={t('balance.withheld.rest')} sum={money(withheld)} /></p>{/if}
  {/each}
</div>
{#if takesMore}
  {#if unused.length}
    <div class="offer">
      <CreditOffer credit={unused} currency={difference.currency} busy={work.busy} onuse={useCredit} />
    </div>
  {/if}
  <details class="small">
    <summary>{t(shares.some(({ isCredit }) => !isCredit) ? 'redeem.another' : 'redeem.have')}</summary>
    <form class="stack" onsubmit={(submitted) => (submitted.preventDefault(), work.do(redeem))}>
      <label class="field">
        <span>{t('gift.code')}</span>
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
            {#if work.problem.reason === 'duplicate-tender'}{t('redeem.twice')}
            {:else}{work.problem.status === 404 ? t('gift.unknown') : told(work.problem)}{/if}
          </span>
        {/if}
      </label>
      <button class="button small" disabled={work.busy}>{t('redeem')}</button>
    </form>
  </details>
{/if}

<style>
  [role='status']:focus {
    outline: none;
  }
  .offer {
    margin-block: var(--s3) var(--s2);
  }
</style>
