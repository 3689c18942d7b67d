<!-- Each refund of an order with its show, its date and its sum, and where the money has gone. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { date, dayShort, money, time } from '$lib/i18n/format';
  import { refundedLines } from '$domain/order-lines/lines';
  import Exact from '$lib/components/Exact.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import { t } from 'texts:tickets';
  import type { OpenOrder } from './open-order.svelte';
  import { groupRefunds } from './refunds';

  type Refund = Schemas['Refund'];
  let { open, order, zone }: { open: OpenOrder; order: Schemas['Order']; zone: string } = $props();
  const { paying, changes } = $derived(open);
  const heading = $derived.by(() => {
    if (open.lines && order.refunds.every(({ donated }) => donated)) return open.lines.t('lines.donation');
    if (paying?.isOnlyDeducted(order)) return paying.tell('heading.deducted');
    return paying?.isOnlyCredited(order.refunds) && order.status !== 'returned_to_voucher'
      ? paying.tell('heading.credit')
      : t('refunds');
  });

  function reasonOf({ exchange, resale, tickets, lines }: Refund): string {
    if (changes && (exchange || resale)) return changes.t(resale ? 'resale.refund' : 'change.refund');
    const places = tickets.length ? [t('places.n', { n: tickets.length })] : [];
    return [...places, ...refundedLines(order, lines).map(({ name }) => name)].join(' · ');
  }
  function stateOf({ state, to_pay_out }: Refund): string {
    if (paying && to_pay_out && order.payments[0]?.method === 'transfer') return paying.tell('refund.bank');
    return t(`refund.${to_pay_out ? 'desk' : state}` as 'refund.done');
  }
  const paidBack = (refund: Refund) => paying?.paidBack(refund) ?? refund.amount;
  const countAmounts = (parts: Refund[]) =>
    parts.reduce((count, part) => count + (part.credited?.length ?? 0) + Number(paidBack(part).amount > 0), 0);
</script>

{#if order.refunds.length}
  <h2 class="rule" id="refunds" tabindex="-1">{heading}</h2>
  <ul class="plain">
    {#each groupRefunds(order) as { first, parts, total, shows } (first.id)}
      {const askedOn = $derived(date(first.asked_at, zone, { day: 'numeric', month: 'long', year: 'numeric' }))}
      {const isSplit = $derived(countAmounts(parts) > 1)}
      <li data-refund>
        {#each shows as { showtime, title, starts_at: at, zone } (showtime)}
          <div><strong>{title}</strong><br />{dayShort(at, zone)}, <Exact text={time(at, zone)} /></div>
        {/each}
        <div class="small dim">
          {[t('refund.on', { day: askedOn }), reasonOf(first)].filter(Boolean).join(' · ')}
        </div>
        {#if isSplit}<div><strong><Filled text={t('refund.total')} sum={money(total)} /></strong></div>{/if}
        <div class={{ parts: isSplit }}>
          {#each parts as refund (refund.id)}
            {#if refund.donated}
              <div class="row">
                <strong class="num"><Exact text={money(refund.donated)} /></strong>
                {#if open.lines}<span class="tag ok">{open.lines.t('lines.donated')}</span>{/if}
              </div>
              {#if open.lines}<div>{open.lines.t('lines.donated.thanks')}</div>{/if}
            {:else if paying && refund.deducted}<paying.Deducted {refund} deducted={refund.deducted} />
            {:else if paidBack(refund).amount || !total.amount}
              <div class="row">
                <strong class="num"><Exact text={money(paidBack(refund))} /></strong>
                <span class="tag {refund.state === 'done' ? 'ok' : 'warn'}">{stateOf(refund)}</span>
              </div>
            {/if}
            {#if paying}<paying.Credited {order} {refund} />{/if}
            {#if refund.ended_saving}
              <div class="small"><Filled text={t('refund.ended_saving')} sum={money(refund.ended_saving)} /></div>
            {/if}
          {/each}
        </div>
      </li>
    {/each}
  </ul>
{/if}

<style>
  li {
    overflow-wrap: anywhere;
  }
  li + li {
    margin-block-start: var(--s5);
  }
  .row {
    margin-block-start: var(--s1);
  }
  .parts {
    font-size: var(--t-s);
  }
  .parts strong {
    font-weight: 400;
  }
</style>
