<!-- The sale just made, and what may follow it: printing, an invoice, or undoing it. -->
<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import { client, given, type Schemas } from '$lib/api/client';
  import { cluster } from '$lib/api/clock';
  import { money, time } from '$lib/i18n/format';
  import { chargedLines, giftLineOf, lineName } from '$domain/order-lines/lines';
  import Exact from '$lib/components/Exact.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import { Work } from '$lib/components/work.svelte';
  import Confirm from '$admin/kit/Confirm.svelte';
  import Pickup from '$admin/door/front-of-house/TicketPickupField.svelte';
  import { refundableLines } from '$admin/selling/order-lines/refundable-lines';
  import { singleTickets, withSeasonSeatsOnce } from '$admin/shared/orders/ticket-groups';
  import InvoiceEffect from '$admin/selling/orders/CancellationInvoiceNotice.svelte';
  import IssueInvoice from '$admin/selling/orders/IssueInvoice.svelte';
  import { refundsDue } from '$admin/shared/orders/owed';
  import PayOut from '$admin/selling/orders/PayOut.svelte';
  import { savePdf } from '$admin/selling/orders/pdf';
  import { refundPreview } from '$admin/selling/orders/refund-preview.svelte';
  import { word as orders } from 'texts:admin-orders';
  import { printer } from '$admin/shared/printing/printer.svelte';
  import { printTickets } from '$admin/selling/printing/tickets';
  import { printLastReceipt } from '$admin/selling/receipts/print-receipts';
  import { word as receipts } from 'texts:admin-receipts';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { saveCards } from '$admin/subscriptions/packages/cards';
  import { Justification } from '$admin/selling/unusual-refunds/justification.svelte';
  import Reason from '$admin/selling/unusual-refunds/RefundReasonField.svelte';
  import Resold from '$admin/selling/unusual-refunds/ResoldSeatsWarning.svelte';
  import { tell } from 'texts:admin';
  import { placesIn } from '$admin/shared/desk/places';
  import type { Sold } from './last-sale';
  import { word } from 'texts:admin-desk';
  import { word as paying } from 'texts:admin-paying';

  /** Created again for each sale. `onback` is called when a dialog has closed. */
  let { sold, zone, onback }: { sold: Sold; zone: string; onback: () => void } = $props();
  /** So long after the sale, undoing a renewal makes the subscriber undecided again. */
  const RENEWAL_UNDO_MS = 12 * 3_600_000;
  const work = new Work();
  let order = $state.raw(untrack(() => sold.order));
  let invoice: Schemas['Invoice'] | undefined = $state.raw();
  let asks: 'undo' | 'payout' | 'invoice' | undefined = $state(untrack(() => (order.unpaid?.amount && !sold.isRecalled ? 'invoice' : undefined)));
  const stands = $derived(order.tickets.some((ticket) => ticket.state === 'valid'));
  const [due] = $derived(refundsDue(order));
  const total = $derived(money({ ...order.total, amount: order.payments[0]?.kind === 'comp' ? 0 : order.total.amount + (order.rounding?.amount ?? 0) }));
  const ways = $derived([...new Set(order.payments.flatMap(({ kind }) => (kind ? paying(`tender.${kind === 'comp' ? 'free' : kind}`) : [])))].join(' + '));

  const [cards, singles] = $derived([order.season_tickets?.length ?? 0, singleTickets(order.tickets)]);
  const isPass = $derived(!!order.season_tickets?.every(({ pass }) => pass));
  const inside = $derived(order.tickets.filter((ticket) => ticket.state === 'valid' && ticket.inside_since).length);
  const lines = $derived(chargedLines(order).map(lineName));
  const giftCode = $derived(giftLineOf(order)?.gift?.code);
  const count = $derived([cards && word(isPass ? 'desk.count.pass' : 'desk.count.season', { n: cards }), singles.length && word('desk.count', { n: singles.length }), ...lines].filter(Boolean).join(', '));

  const undone = $derived({ tickets: order.tickets.filter(({ state }) => state === 'valid').map(({ id }) => id), lines: refundableLines(order).map(({ line }) => ({ line })) });
  const preview = refundPreview(() => (asks === 'undo' && stands && !work.busy ? { order: order.id, body: undone } : undefined));
  const justification = new Justification({ choices: () => undone, previewed: () => preview.value?.unusual });

  const keepsSeats = () => sold.isRenewal && cluster.now() - Date.parse(order.placed_at) < RENEWAL_UNDO_MS;

  export const print = () => work.busy || work.do(async () => {
    if (cards) await saveCards(order);
    await printTickets(order, singles.map(({ id }) => id));
  });
  export const undo = () => stands && (asks = 'undo');
  onMount(() => void (printer().afterSale && !sold.isRecalled && inside < order.tickets.length && print()));

  function close(): void {
    asks = undefined;
    onback();
  }
  async function cancel(): Promise<void> {
    const params = { path: { order: order.id } };
    // Only an undo that is known to be ordinary gets the standard reason.
    const reason = justification.reason.trim() || (preview.isCurrent ? word('desk.undo.reason') : '');
    await work.do(() => justification.attempt(async () => {
      const body = { ...undone, keep_fees: false, to_gift_voucher: false, donate_to: null, reason };
      // Cancelling would leave the donations and the gift voucher.
      if (body.lines.length) await given(client.POST('/api/v1/orders/{order}/refunds', { params, body }));
      else await given(client.POST('/api/v1/orders/{order}/cancel', { params, body: { reason } }));
      order = await given(client.GET('/api/v1/orders/{order}', { params }));
    }));
    if (justification.wasRefused && !work.problem) return;
    if (due) asks = 'payout';
    else close();
  }
</script>

<p data-sold={order.id}>
  <span class="sign" class:ok={stands} aria-hidden="true">{stands ? '✓' : '×'}</span>
  <span><a href="/admin/order/{order.id}"><Filled text={word(stands ? 'desk.last' : 'desk.undone')} time={time(order.placed_at, zone)} /></a>:
    <strong data-reference><Exact text={order.booking_reference} /></strong>,
    <strong>{count}, <Exact text={total} />{#if ways}, <span data-ways>{ways}</span>{/if}</strong>, <Exact text={placesIn(withSeasonSeatsOnce(order), 1)} />{#if stands && sold.change}, <strong><Filled text={word('desk.change')} amount={money({ ...order.total, amount: sold.change })} /></strong>{/if}
    {#if inside}<span class="tag ok" data-let-in>{word('desk.let_in', { n: inside })}</span>{/if}</span>
</p>
{#if stands}
  <button class="button" type="button" onclick={print}>{cards && !singles.length ? word(isPass ? 'desk.print.passes' : 'desk.print.cards', { n: cards }) : word(printer().afterSale && !inside ? 'desk.print.again' : 'desk.print')}<kbd aria-hidden="true">P</kbd></button>
  <button class="button" type="button" onclick={undo}>{word('desk.undo')}<kbd aria-hidden="true">U</kbd></button>
  {#if giftCode}<a class="button" href="/admin/gifts?code={encodeURIComponent(giftCode)}"><span><Filled text={word('desk.gift')} code={giftCode} /></span></a>{/if}
  {#if invoice}{@const issued = invoice}<button class="button" type="button" onclick={() => work.do(() => savePdf(issued))}>{orders('billing.invoice', { number: invoice.number })} (PDF)</button>
  {:else if order.unpaid?.amount && !sold.isRecalled}<button class="button" type="button" onclick={() => (asks = 'invoice')}>{orders('billing.issue')}</button>{/if}
{:else if due}<button class="button" type="button" onclick={() => (asks = 'payout')}>{orders('owed.payout')}</button>{/if}
{#if stands || order.refunds.some((refund) => refund.paid_out?.length)}<button class="button" type="button" onclick={() => work.do(() => printLastReceipt(order.id))}>{receipts('receipts.print')}</button>{/if}
<Pickup {order} offersHandOver={false} onchange={(now) => { order = now; onback(); }} />
{#each order.refunds.flatMap((refund) => refund.paid_out ?? []).filter(({ method }) => method === 'gift') as { reference }, n (n)}
  <a href="/admin/gifts?code={encodeURIComponent(reference ?? '')}">{orders('owed.gift', { code: reference ?? '' })}</a>
{/each}
{#if work.problem}<div class="whole"><Refusal problem={work.problem} /></div>{/if}

{#if asks === 'invoice'}<IssueInvoice {order} ondone={(issued) => { invoice = issued; close(); }} onno={close} />
{:else if asks === 'payout' && due}<PayOut {order} refund={due} ondone={(now) => { close(); order = now; }} onno={close} />
{:else if asks === 'undo'}
  <Confirm title={word('desk.undo.sure')} does={tell('cancel')} grave busy={work.busy} ready={!justification.isMissing} onyes={cancel} onno={close}>
    <p><Filled text={word(keepsSeats() ? 'desk.undo.renewal' : 'desk.undo.places')} places={placesIn(withSeasonSeatsOnce(order))} /> {#if !order.unpaid}<Filled text={word('desk.undo.back')} amount={total} />{/if}</p>
    {#if lines.length}<p>{word('desk.undo.lines', { lines: lines.join(' · ') })}</p>{/if}
    {#if order.unpaid}<InvoiceEffect amount={order.total} unpaid={order.unpaid} />{/if}
    <Resold preview={preview.value} />
    <Reason {justification} />
  </Confirm>
{/if}

<style>
  [data-sold] { display: flex; align-items: center; gap: var(--s2); max-inline-size: none; margin: 0; }
  .whole { flex-basis: 100%; }
</style>
