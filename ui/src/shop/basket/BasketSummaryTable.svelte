<!-- What each performance, extra and donation costs, what is taken off, and the total with what it includes. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { dayShort, feeName, list, money, time } from '$lib/i18n/format';
  import { lineName } from '$domain/order-lines/lines';
  import { inLanguage } from '$lib/components/brand.svelte';
  import Exact from '$lib/components/Exact.svelte';
  import { includedReductions, reductionName } from '$domain/orders/reductions';
  import { taxName } from '$domain/orders/taxes';
  import { adjustments, repeatedCodes } from '$domain/basket/adjustments';
  import type { SummaryRow } from './quote.svelte';
  import { ticketsTotal } from '$domain/basket/tickets';
  import { t } from 'texts:basket';

  type Props = {
    rows: SummaryRow[];
    lines: Schemas['OrderLine'][];
    receipt: Schemas['Receipt'];
    promo: string;
    discount: Schemas['Money'] | null | undefined;
  };
  let { rows, lines, receipt, promo, discount }: Props = $props();
  const { fees, codes } = $derived(adjustments(rows, { receipt, lines, discount: discount ?? null }));
  // The code that was entered at the checkout has its own row above the total.
  const reductions = $derived(
    receipt.reductions?.filter(
      ({ code }) => !discount?.amount || rows.some(({ hold }) => hold.voucher === code) || !code,
    ),
  );

  /** The date that an extra is for, unless there is only one. */
  function dateOf({ showtime, whole_event }: Schemas['OrderLine']): string {
    if (whole_event) return '';
    const date = rows.flatMap(({ season }) => season?.evenings ?? []).find((one) => one.showtime === showtime);
    if (date?.postponed) return t('state.postponed');
    if (date) return `${dayShort(date.starts_at, date.zone)}, ${time(date.starts_at, date.zone)}`;
    return (rows.length > 1 && rows.find(({ hold }) => hold.showtime === showtime)?.when) || '';
  }
</script>

{#snippet row(name: string, amount: Schemas['Money'], style = '', more = '')}
  <tr class="small {style}">
    <th scope="row">
      {name}{#if more}<br /><span class="dim"><Exact text={more} /></span>{/if}
    </th><td><Exact text={money(amount).replace('-', '−')} /></td>
  </tr>
{/snippet}

<table class="receipt">
  <caption class="vh">{t('receipt')}</caption>
  <tbody>
    {#each rows as { text, when, hold } (hold.id)}{@render row(text, ticketsTotal(hold), '', when)}{/each}
    {#if codes}
      {const text = $derived(t('promo.once', { code: list(repeatedCodes(rows)) }))}
      {@render row(text, { ...receipt.total, amount: codes })}
    {/if}
    {#if discount?.amount}{@render row(reductionName({ reason: 'voucher', code: promo }), {
        ...discount,
        amount: -discount.amount,
      })}{/if}
    {#if fees}{@render row(t('fees.waived'), { ...receipt.total, amount: fees })}{/if}
    {#each lines as line (line.line)}{@render row(lineName(line), line.total, '', dateOf(line))}{/each}
    <tr class="all">
      <th scope="row">{t('total.all')}</th><td data-total><Exact text={money(receipt.total)} /></td>
    </tr>
    {#each includedReductions({ reductions, fees_waived: receipt.fees_waived }) as { name, amount }, n (n)}
      <tr class="small dim"><th scope="row">{name}</th><td><Exact text={amount} /></td></tr>
    {/each}
    {#each receipt.fees as { name, amount }, n (n)}{@render row(
        t('including', { name: feeName(inLanguage(name)) }),
        amount,
        'dim',
      )}{/each}
    {#each receipt.taxes as tax, n (n)}{@render row(
        t('including', { name: taxName(tax, lines.length > 0) }),
        tax.amount,
        'dim',
      )}{/each}
  </tbody>
</table>

<style>
  .receipt :global(.small > *) {
    padding-block: var(--s1);
  }
  .receipt td[data-total] {
    font: 750 var(--t-xl) / 1.1 var(--display);
  }
  /* With large text, an amount beside its name would leave that a few letters for each line. */
  @media (max-width: 18em) {
    .receipt :is(th, td:last-child) {
      display: block;
      inline-size: auto;
    }
    .receipt .all > td {
      border: 0;
    }
  }
</style>
