<!-- The price of the seats on offer, and keeping them: through the checkout, or on invoice if the subscription continues. -->
<script lang="ts">
  import { list, money } from '$lib/i18n/format';
  import { inLanguage } from '$lib/components/brand.svelte';
  import Exact from '$lib/components/Exact.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import { grouped } from '$lib/components/group-by';
  import SaleTerms from '$shop/legal/SaleTerms.svelte';
  import { labelsLine, typeOf, whenOf } from '$shop/subscriptions/subscription-text';
  import { refundRule, renewalRule } from '$shop/subscriptions/terms-text';
  import type { Right } from './seat-right-api';
  import type { Renewal } from './renewal.svelte';
  import { isPostponed } from './renewal-status';
  import { t } from 'texts:renewal+subscriptions';

  let { renewal, right, dates }: { renewal: Renewal; right: Right; dates: number } = $props();
  const { price, single_price: singly, former_price: former, can, seats, substitutes } = $derived(right);
  const { offer, isBusy } = $derived(renewal);
  const isOnInvoice = $derived((right.continues || !!former) && can.keep && !right.overdue);
  const people = $derived(
    [...grouped(seats, (seat) => typeOf(seat) || inLanguage(seat.tier_name))].map(
      ([type, all]) => `${all.length} × ${type}`,
    ),
  );
  const sum = $derived(price ? money(price, true) : '');
  const label = $derived(
    t(
      isOnInvoice
        ? 'renew.keep.invoice'
        : right.origin === 'waitlist' || right.former?.length
          ? 'renew.take'
          : 'renew.keep',
      { n: seats.length },
    ),
  );
</script>

{#snippet keep(onclick: () => unknown)}
  <button class="button main wide" type="button" disabled={isBusy} {onclick}>
    <span>
      {#if isBusy}{t('holding')}{:else}<Filled text={label} price={sum} />{/if}
    </span>
  </button>
{/snippet}

{#if price}
  <b data-price><Exact text={sum} /></b>
  <p class="small dim">
    {dates ? t('renew.party', { people: list(people), n: dates }) : list(people)}
    {#if singly && singly.amount > price.amount}<Filled text={t('renew.singly')} price={money(singly, true)} />{/if}
  </p>
  {#if former}<p class="note warn small"><Filled text={t('renew.dearer')} price={money(former, true)} /></p>{/if}
{/if}
{#if substitutes.length}
  <p class="note warn small">
    <strong>{t('season.held.other', { n: substitutes.length })}</strong>
    {#each substitutes as date (date.showtime)}
      {const when = $derived(whenOf({ ...date, postponed: isPostponed(right, date.showtime) }))}
      <br /><Exact text="{when}: {labelsLine(date.labels)}" />
    {/each}
  </p>
{/if}
{#if price && isOnInvoice}
  {#if offer}<p class="small">{renewalRule(offer)} {refundRule(offer)}</p>{/if}
  <SaleTerms organization={right.organization} sold={[]}>
    {@render keep(() => renewal.answer({ decision: 'keep' }))}
    {#if can.hold}
      <button class="button quiet small" type="button" disabled={isBusy} onclick={renewal.checkOut}>
        {t('renew.keep.pay')}
      </button>
    {/if}
  </SaleTerms>
{:else if price && can.hold}
  {@render keep(renewal.checkOut)}
  <p class="small dim">{t('renew.keep.more')} {offer?.continuing ? renewalRule(offer) : ''}</p>
{:else}<p class="note warn small">{t('renew.keep.not')}</p>{/if}

<style>
  b {
    font: 800 var(--t-2xl) / 1 var(--display);
    letter-spacing: -0.035em;
  }
</style>
