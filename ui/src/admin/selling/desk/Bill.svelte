<!-- What a sale costs: an estimate while tickets are being chosen, and the server's figures once they are held. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { adjustments, repeatedCodes } from '$domain/basket/adjustments';
  import { feeName, list, money } from '$lib/i18n/format';
  import { say } from '$lib/i18n/words.svelte';
  import { lineName } from '$domain/order-lines/lines';
  import { atSteps } from '$domain/seat-map/steps';
  import Exact from '$lib/components/Exact.svelte';
  import { includedReductions, reductionLines } from '$domain/orders/reductions';
  import { amountIn } from '$admin/kit/money/format';
  import { totalOf } from '$admin/shared/order-lines/wanted-lines';
  import { estimate, sumOf } from '$admin/shared/desk/basket';
  import Items from './SaleShowtimeList.svelte';
  import type { SaleItem } from '$admin/shared/desk/sale-items.svelte';
  import type { Sale } from './sale.svelte';
  import { word } from 'texts:admin-desk';

  let { sale, onremove }: { sale: Sale; onremove: (item: SaleItem) => void } = $props();
  type Line = { text: string; amount: number };
  const show = $derived(amountIn(sale.currency));
  /** Only the server knows what a promo code takes off, and what several dates cost together. */
  const canEstimate = $derived(!sale.voucher.trim() && !sale.others.length);

  function held({ places, areas = [] }: Schemas['Hold']): Line[] {
    const tickets = new Map<string, { name: string; quantity: number; amount: number }>();
    for (const place of [...places, ...areas]) {
      const tier = sale.desk.showtime.price_tiers.find(({ id }) => id === place.tier);
      const name = ['area' in place ? place.label : tier?.name, tier?.ticket_types?.find(({ id }) => id === place.ticket_type)?.name].filter(Boolean).join(', ');
      // Tickets of one type can be at different price steps.
      const key = `${name} ${place.price.amount}`;
      const [quantity, before] = ['quantity' in place ? place.quantity : 1, tickets.get(key)];
      tickets.set(key, { name, quantity: (before?.quantity ?? 0) + quantity, amount: (before?.amount ?? 0) + place.price.amount * quantity });
    }
    return [...tickets.values()].map(({ name, quantity, amount }) => ({ text: `${quantity} × ${name}`, amount }));
  }
  function wanted(): Line[] {
    const tickets = atSteps(sale.offers.flatMap((offer) => offer.types.map((type, n) => ({ offer, tier: { id: offer.tier }, type, quantity: sale.counts(offer)[n] ?? 0 }))), sale.held).filter(({ quantity }) => quantity);
    const lines = tickets.map(({ offer, type, quantity }) => ({ text: `${quantity} × ${offer.name}${type.id ? `, ${type.name}` : ''}`, amount: type.further.amount * quantity }));
    if (!canEstimate) return lines;
    const once = estimate(tickets) - sumOf(lines.map((line) => line.amount));
    const counted = sale.offers.map((offer) => ({ offer, counts: sale.counts(offer) }));
    const withFees = estimate(sale.member.charged(counted));
    const charged = sale.member.charged(counted, sale.waived?.fees);
    const saving = withFees - estimate(tickets);
    const dearest = charged.flatMap(({ type, quantity }) => Array<number>(quantity).fill(type.further.amount)).sort((a, b) => b - a);
    const free = -sumOf(dearest.slice(0, Math.max(0, sale.terms.freePlaces ?? 0)));
    return [...lines, ...[{ text: say('fee.once'), amount: once }, { text: say('reduction.membership'), amount: saving }, { text: say('reduction.no_fees'), amount: estimate(charged) - withFees }, { text: say('reduction.free_places'), amount: free }].filter(({ amount }) => amount)];
  }
  const lines = $derived(sale.hold ? held(sale.hold) : wanted());
  const estimated = $derived(canEstimate ? sumOf(lines.map((line) => line.amount)) + totalOf(sale.lines) : undefined);
  const total = $derived(sale.ready ? sale.total?.amount : estimated);
  const isPartPaid = $derived(sale.ready && total !== undefined && sale.payment.parts.length > 0);
  const ordered = $derived(sale.quote?.lines?.map((line) => ({ ...line, price: line.price.amount })) ?? sale.lines);
  const receipt = $derived(sale.quote?.receipt ?? (sale.ready && sale.items.length === 1 ? sale.items[0]?.hold.receipt : undefined));
  /** Several performances are listed with their own totals, unless a waiver covers them together. A subscription's price includes its saving and fees. */
  const isItemised = $derived(sale.ready && !sale.hasSubscription && (!sale.others.length || !!sale.waived || !!sale.waiver));
  const adjusted = $derived(sale.quote && !isItemised ? adjustments(sale.items, sale.quote) : undefined);
</script>

<div>
  {#if sale.others.length}
    <div class="items"><Items items={sale.hold ? sale.items : sale.others} {isItemised} onremove={(item) => sale.busy || onremove(item)} /></div>
  {/if}
  {#if !sale.others.length || !sale.hold}
    {#each lines as line, n (n)}<p><span>{line.text}</span><span class="num"><Exact text={show(line.amount)} /></span></p>{/each}
  {/if}
  {#if adjusted?.codes}<p><span>{word('desk.promo.once', { code: list(repeatedCodes(sale.items)) })}</span><span class="num"><Exact text={show(adjusted.codes)} /></span></p>{/if}
  {#if adjusted?.fees}<p><span>{word('desk.fees.once')}</span><span class="num"><Exact text={show(adjusted.fees)} /></span></p>{/if}
  {#if receipt}
    {#each (isItemised ? reductionLines : includedReductions)(receipt) as { name, amount }, n (n)}
      <p class:dim={!isItemised}><span>{name}</span><span class="num"><Exact text={amount} /></span></p>
    {/each}
    {#each isItemised ? [...receipt.fees, ...receipt.taxes.filter((tax) => !tax.included)] : [] as { name, amount }, n (n)}
      <p><span>{feeName(name)}</span><span class="num"><Exact text={money(amount)} /></span></p>
    {/each}
  {/if}
  {#each ordered as line, n (n)}<p data-line={line.kind}><span>{lineName(line)}</span><span class="num"><Exact text={show(line.price * line.quantity)} /></span></p>{/each}
  <p class="total" class:before={isPartPaid}><span>{word(isPartPaid ? 'desk.total.before' : 'desk.total')}</span><b class="num" data-total><Exact text={total === undefined ? '…' : show(sale.payment.way === 'free' ? 0 : total)} /></b></p>
  {#if sale.tickets && !sale.ready && !canEstimate}<p class="small dim">{word('desk.total.later')}</p>{/if}
  {#if isPartPaid}<p class="strong"><span>{word('desk.total.left')}</span><b class="num" data-to-take><Exact text={show(sale.payment.rest)} /></b></p>{/if}
</div>

<style>
  p { display: flex; justify-content: space-between; align-items: baseline; gap: var(--s3); max-inline-size: none; margin: 0 0 2px; }
  /* The payment below stays in view however many dates there are. */
  @media (width > 50em) { .items { max-block-size: max(9.25rem, 100vh - 41rem); overflow-y: auto; } }
  .total { margin-block: var(--s3) 0; padding-block-start: var(--s2); border-block-start: 1px solid var(--ink); font-weight: 600; }
  b { font-size: 2.125rem; line-height: 1.1; letter-spacing: -0.02em; }
  .before, .before b { font: inherit; letter-spacing: 0; }
</style>
