<!-- The one figure of an exchange, where money goes back to, and how it was worked out. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { money } from '$lib/i18n/format';
  import { t } from 'texts:exchange';
  import Exact from '$lib/components/Exact.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import { includedReductions } from '$domain/orders/reductions';
  import { unsigned } from './places';

  let { preview }: { preview: Schemas['ExchangePreview'] } = $props();
  const { old_value, new_value, fee, kept, difference, returned } = $derived(preview);
  const WAYS = ['already_paid', 'to_card', 'to_gift_vouchers', 'deducted', 'to_pay_out'] as const;
</script>

<p class="figure" role="status" data-difference>
  {#if difference.amount}
    {t(difference.amount > 0 ? 'change.pay' : 'change.get')}
    <span class={{ good: difference.amount < 0 }}><Exact text={money(unsigned(difference))} /></span>
  {:else}{t('change.nothing')}{/if}
</p>
{#if fee.amount}
  <p class="small">
    <Filled text={t(difference.amount < 0 ? 'change.fee.deducted' : 'change.fee')} fee={money(fee)} />
  </p>
{/if}
{#each WAYS as way (way)}
  {#if returned?.[way].amount}
    <p class="small dim"><Filled text={t(`change.how.${way}`)} sum={money(returned[way])} /></p>
  {/if}
{/each}
{#if kept.amount}<p class="note warn small"><Filled text={t('change.loses')} sum={money(kept)} /></p>{/if}
{#if preview.extras?.length}
  {#await import('$domain/order-lines/ExchangeExtrasNotice.svelte') then { default: InExchange }}
    <InExchange extras={preview.extras} />
  {/await}
{/if}
<details class="small">
  <summary>{t('change.sums')}</summary>
  <table class="receipt">
    <tbody>
      <tr><th scope="row">{t('change.sums.new')}</th><td><Exact text={money(new_value)} /></td></tr>
      {#each includedReductions(preview.receipt ?? {}) as { name, amount }, n (n)}
        <tr class="dim"><th scope="row">{name}</th><td><Exact text={amount} /></td></tr>
      {/each}
      <tr><th scope="row">{t('change.sums.old')}</th><td><Exact text="−{money(old_value)}" /></td></tr>
      <tr>
        <th scope="row">{t('fees.exchange')}</th><td><Exact text={fee.amount ? money(fee) : t('price.free')} /></td>
      </tr>
      {#if kept.amount}<tr>
          <th scope="row">{t('change.sums.kept')}</th><td><Exact text={money(kept)} /></td>
        </tr>{/if}
    </tbody>
  </table>
</details>

<style>
  p {
    margin-block: 0 var(--s1);
  }
  .figure {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    justify-content: space-between;
    gap: 0 var(--s3);
    font: 750 var(--t-l) / 1.3 var(--display);
  }
  .figure span {
    font-size: 2rem;
    letter-spacing: -0.03em;
  }
  .good {
    color: var(--ok);
  }
</style>
