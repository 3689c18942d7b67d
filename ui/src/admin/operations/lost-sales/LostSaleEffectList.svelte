<!-- What a decision will do to these sales. -->
<script lang="ts">
  import Filled from '$lib/components/Filled.svelte';
  import { type Decision, isSale, type Sale, totals } from '$admin/shared/lost-sales/sales';
  import { t } from 'texts:admin-lost-sales';

  type Effect = Parameters<typeof t>[0];
  let { sales, decision }: { sales: Sale[]; decision: Decision } = $props();

  function ofRestoring({
    kind,
    payment,
    email,
    exchange,
    keeps_codes: keepsCodes,
    booking_reference: reference,
  }: Sale): Effect[] {
    const newCodes = kind === 'gift_voucher' ? 'lost.restore.new_voucher' : 'lost.restore.new_tickets';
    const sending = email && reference ? 'lost.restore.sent' : 'lost.restore.unsent';
    const delivery: Effect[] = [sending, keepsCodes ? 'lost.restore.same_codes' : newCodes];
    if (!exchange) return payment === 'transfer' ? ['lost.restore.transfer'] : ['lost.restore.more', ...delivery];
    return [
      'lost.restore.swaps',
      ...(exchange.difference.amount < 0 ? ['lost.restore.returns' as const] : []),
      ...delivery,
    ];
  }

  function ofCatchingUp(sale: Sale): Effect[] {
    const effects: [Effect, number | boolean][] = [
      ['lost.restore.promised', sale.refunds_promised.amount],
      ['lost.refund.desk', sale.payment === 'desk' && sale.refunds_promised.amount],
      ['lost.restore.refunded', sale.refunded.amount],
      ['lost.restore.invoice', sale.invoice_paid.amount],
      ['lost.restore.disputed', sale.disputed],
    ];
    return effects.filter(([, applies]) => applies).map(([effect]) => effect);
  }

  function effectsOn(sale: Sale): Effect[] {
    if (decision === 'reopen') return ['lost.reopen.more'];
    if (decision === 'restore') return [...(isSale(sale) ? ofRestoring(sale) : []), ...ofCatchingUp(sale)];
    if (decision === 'refund') {
      const way = sale.payment === 'desk' ? 'lost.refund.desk' : 'lost.refund.online';
      return [sale.exchange ? 'lost.refund.exchange' : 'lost.refund.more', way];
    }
    if (isSale(sale)) return [sale.exchange ? 'lost.dismiss.exchange' : 'lost.dismiss.more'];
    return [sale.kind === 'refund' ? 'lost.dismiss.refund' : 'lost.change.dismiss'];
  }
  const effects = $derived(sales.flatMap(effectsOn));
  const promised = $derived(totals(sales.map((sale) => sale.refunds_promised).filter(({ amount }) => amount)));
</script>

<ul class={{ plain: effects.length === 1 }}>
  {#each new Set(effects) as effect (effect)}
    {const n = $derived(effects.filter((other) => other === effect).length)}
    <li>
      <Filled text={t(effect)} amount={promised} />
      {#if n < sales.length}<span class="tag">{t('lost.count', { n })}</span>{/if}
    </li>
  {/each}
</ul>

<style>
  ul:not(.plain) {
    padding-inline-start: var(--s4);
  }
</style>
