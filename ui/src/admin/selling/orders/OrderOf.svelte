<!-- An order as staff see it: tickets, payments, invoices, answers and history. Here they print tickets again, move or refund
     them, pay out refunds, and record that an invoice was paid or a transfer arrived. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { client, given, type Schemas } from '$lib/api/client';
  import { now as clock } from '$lib/api/now.svelte';
  import { type Problem, problemOf } from '$lib/api/problem';
  import { date, money } from '$lib/i18n/format';
  import { hasOnlyLines, showsLines } from '$domain/order-lines/lines';
  import Answered from '$domain/orders/Answered.svelte';
  import Exact from '$lib/components/Exact.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import { inWords } from '$domain/showtimes/rows';
  import UndoAdmission from '$admin/door/scanning/AdmissionUndoDialog.svelte';
  import { undoAdmission } from '$admin/door/scanning/undo-admission';
  import Buyer from './Buyer.svelte';
  import Confirm from '$admin/kit/Confirm.svelte';
  import OrderCustomer from '$admin/customers/records/OrderCustomerLink.svelte';
  import { dateTime, houseZone } from '$admin/kit/time/days';
  import ExchangeActions from '$admin/selling/exchanges/ExchangeButtons.svelte';
  import Resale from '$admin/selling/exchanges/ResaleButtons.svelte';
  import type { OrderPage } from '$admin/selling/exchanges/ticket-action.svelte';
  import { Query } from '$admin/kit/query.svelte';
  import { nameOf } from './owners';
  import Head from '$admin/shared/navigation/Head.svelte';
  import Letters from './Letters.svelte';
  import AddExtras from '$admin/selling/order-lines/OrderAddExtrasButton.svelte';
  import AdditionsDue from '$admin/selling/order-lines/AdditionsDueNotice.svelte';
  import DonateInstead from '$admin/selling/order-lines/RefundDonationField.svelte';
  import { word as linesWord } from 'texts:admin-lines';
  import ReplaceLink from '$admin/shared/customers/ReplaceLinkButton.svelte';
  import Admitted from './AdmittedTicketsWarning.svelte';
  import { chargebackOwed, giftToSetOff } from './balance';
  import Balance from './OrderBalanceCard.svelte';
  import CalledOffNote from './ShowtimeCalledOffNotice.svelte';
  import { dueAt } from './payment-due';
  import ExchangeStep from './ExchangeHistoryEntry.svelte';
  import FailureCause from '$admin/shared/payments/PaymentFailureCause.svelte';
  import { currentPerformances, isOnResale, isSelectable, isTransferable, onlyValid, singlePerformances, singleTickets, subscriptionsOf, UNGROUPED_MAX, withSeasonTypes } from '$admin/shared/orders/ticket-groups';
  import InvoiceEffect from './CancellationInvoiceNotice.svelte';
  import MissingInvoice from './MissingInvoiceNotice.svelte';
  import OrderedGift from './OrderedGift.svelte';
  import OrderInvoices from './OrderInvoices.svelte';
  import { inMoney, isOnInvoice, refundsDue, stepName, transferDue } from '$admin/shared/orders/owed';
  import Payments from './Payments.svelte';
  import PayOut from './PayOut.svelte';
  import PendingExchange from './PendingExchangeNotice.svelte';
  import RecordPayment from './RecordPayment.svelte';
  import RecordWithdrawal from './WithdrawalRecordButton.svelte';
  import RecordTransfer from './RecordTransfer.svelte';
  import { previewRefund, refundPreview } from './refund-preview.svelte';
  import WriteOff from './UnpaidWriteOffDialog.svelte';
  import Reprint from './Reprint.svelte';
  import Returned from './RefundDestinationList.svelte';
  import Receipts from '$admin/selling/receipts/ReceiptList.svelte';
  import State from '$admin/shared/orders/State.svelte';
  import Tickets from './OrderTicketTable.svelte';
  import Transfer from './Transfer.svelte';
  import TransferTicket from './TicketTransferDialog.svelte';
  import { word } from 'texts:admin-orders';
  import Refusal from '$admin/kit/Refusal.svelte';
  import Reseat from './Reseat.svelte';
  import { may } from '$admin/shared/session/session.svelte';
  import { saveCards } from '$admin/subscriptions/packages/cards';
  import SeasonTickets from '$admin/subscriptions/packages/SeasonTicketList.svelte';
  import { Justification } from '$admin/selling/unusual-refunds/justification.svelte';
  import Reason from '$admin/selling/unusual-refunds/RefundReasonField.svelte';
  import Resold from '$admin/selling/unusual-refunds/ResoldSeatsWarning.svelte';
  import { type Key as StaffKey, tell } from 'texts:admin';

  let { id }: { id: string } = $props();
  const STEPS_SHOWN = 6;

  let order: Schemas['Order'] | undefined = $state.raw();
  let problem: Problem | undefined = $state.raw();
  let refused: Problem | undefined = $state.raw();
  let chosen: string[] = $state([]);
  let keepFees = $state(false);
  let toVoucher = $state(false);
  let fund: string | null = $state(null);
  let asks: 'write_off' | 'write_off_undo' | 'refund' | 'cancel' | 'payment' | 'transfer' | 'holder' | 'print' | undefined = $state();
  let busy = $state(false);
  let done = $state('');
  let showsAllSteps = $state(false);
  let moving = $state(false);
  let undoing: Schemas['Ticket'] | undefined = $state.raw();
  let issuing = $state(false);
  let payingOut: Schemas['Refund'] | undefined = $state.raw();

  let showtimes: Record<string, Schemas['Showtime']> = $state({});
  const tiers = $derived(Object.fromEntries(Object.values(showtimes).map((one) => [one.id, one.price_tiers])));
  const isOver = ({ showtime }: Schemas['Ticket']) => Date.parse(showtimes[showtime]?.ends_at ?? showtimes[showtime]?.starts_at ?? '') < clock();
  const isCalledOff = ({ showtime }: Schemas['Ticket']) => ['cancelled', 'postponed'].includes(showtimes[showtime]?.state ?? '');

  const valid = $derived(order?.tickets.filter((ticket) => ticket.state === 'valid') ?? []);
  const shows = $derived([...new Map(order?.items.map((item) => [item.showtime, item])).values()]);
  const subscriptions = $derived(order ? subscriptionsOf(order) : []);
  const selectable = $derived(order?.tickets.filter(isSelectable) ?? []);
  const picked = $derived(selectable.filter((ticket) => chosen.includes(ticket.id)));
  const toPrint = $derived((picked.length ? onlyValid(picked) : singleTickets(valid)).filter((ticket) => showtimes[ticket.showtime]?.state !== 'cancelled'));
  /** A lost sale that could only be refunded. */
  const isOnlyPayment = $derived(!!order && !order.items.length && !order.gift);
  const due = $derived(order && transferDue(order));
  const isUnspentGift = $derived(order?.state === 'paid' && !!order.gift && order.gift.balance?.amount === order.gift.value.amount);
  const giftRest = $derived(order && giftToSetOff(order));
  /** What would go back for the chosen tickets, and for all. */
  const preview = refundPreview(() => (asks === 'refund' ? { order: id, body: { tickets: [...chosen], keep_fees: keepFees, to_gift_voucher: toVoucher, donate_to: fund } } : undefined));
  const sum = $derived(preview.value?.amount);
  const isDisputed = $derived(!!order?.balance?.disputed.amount);
  /** Tickets that have not been paid for are cancelled, not refunded. */
  const refundLabel = $derived(!chosen.length ? word(order?.unpaid ? 'orders.cancel_tickets' : 'orders.refund_tickets') : order?.unpaid ? word('owed.cancel.do', { n: chosen.length }) : tell('refund.do', { n: chosen.length }));
  let whole: Schemas['RefundPreview'] | undefined = $state.raw();
  const justification = new Justification({ choices: () => [asks, chosen], previewed: () => (asks === 'cancel' ? whole : preview.value)?.unusual });
  const recordsPayments = $derived(may('sell') || may('bank'));

  // The list of invoices reports it if they cannot be read.
  const deadline = new Query(() => (order?.unpaid?.amount ? order : undefined), (unpaid) => dueAt(unpaid));
  const payBy = $derived(deadline.value ?? '');
  const isOverdue = $derived(Date.parse(payBy) < clock());

  async function load(): Promise<void> {
    problem = undefined;
    try {
      order = await given(client.GET('/api/v1/orders/{order}', { params: { path: { order: id } } }));
      for (const { showtime } of shows) if (!tiers[showtime]) void loadShowtime(showtime);
    } catch (error) {
      problem = problemOf(error);
    }
  }
  /** Only for the names of ticket types and the note on a cancellation, so the order is shown without them if this fails. */
  async function loadShowtime(showtime: string): Promise<void> {
    const found = await given(client.GET('/api/v1/showtimes/{showtime}', { params: { path: { showtime } } })).catch(() => undefined);
    if (found) showtimes[showtime] = found;
  }
  onMount(async () => {
    await load();
    const wanted = new URLSearchParams(location.search).get('payout');
    if (order && recordsPayments && !isDisputed) payingOut = refundsDue(order).find((refund) => refund.id === wanted);
  });
  const list = { href: '/admin/orders', name: tell('orders') };

  async function change(): Promise<void> {
    busy = true;
    refused = undefined;
    const path = { order: id };
    try {
      const reason = justification.reason.trim();
      const changed = await justification.attempt<unknown>(() => asks === 'cancel'
        ? given(client.POST('/api/v1/orders/{order}/cancel', { params: { path }, body: { reason } }))
        : given(client.POST('/api/v1/orders/{order}/refunds', { params: { path }, body: { tickets: chosen, lines: [], donate_to: fund, keep_fees: keepFees, to_gift_voucher: toVoucher, reason } })));
      if (!changed) return void (busy = false);
      done = order?.state === 'pending' || giftRest ? word('order.cancel.done') : order?.unpaid ? word('owed.cancel.done') : asks === 'refund' && fund ? word('owed.donate.done') : tell('refund.done');
      chosen = [];
      justification.reason = '';
    } catch (error) {
      refused = problemOf(error);
    }
    busy = false;
    asks = undefined;
    // After a refusal, a new refund is a colleague's, who may be paying it out at this moment.
    await (refused ? load() : afterRefund());
  }
  /** Goes on to the payout if the new refund needs one. */
  async function afterRefund(): Promise<void> {
    const earlier = order?.refunds.map((refund) => refund.id);
    await load();
    payingOut = order && !isDisputed ? refundsDue(order).find((refund) => refund.to_pay_out && !earlier?.includes(refund.id)) : undefined;
    if (payingOut) done = '';
  }
  function settled(now: Schemas['Order'], text: string): void {
    [order, done, asks, payingOut] = [now, text, undefined, undefined];
  }
  function ticketsChanged(now: Schemas['Order'], text: string): void {
    settled(now, text);
    chosen = [];
    for (const { showtime } of shows) if (!tiers[showtime]) void loadShowtime(showtime);
  }
  async function undo(headers: Record<string, string>): Promise<void> {
    await undoAdmission(undoing?.id ?? '', headers);
    [undoing, done] = [undefined, tell('verdict.undone')];
    await load();
  }
  const printCards = () => order && saveCards(order).catch((error: unknown) => (refused = problemOf(error)));
  const page: OrderPage = { ondone: ticketsChanged, onproblem: (now) => (refused = now), onstale: load };
  /** The order is read again, because somebody may have been admitted since the page was opened. */
  async function askToRefund(): Promise<void> {
    await load();
    chosen = picked.map((ticket) => ticket.id);
    if (chosen.length) [asks, keepFees, toVoucher, fund] = ['refund', false, false, null];
  }
  /** What it costs to cancel is named before. */
  async function askToCancel(): Promise<void> {
    refused = undefined;
    try {
      await load();
      whole = selectable.length ? await previewRefund(id) : undefined;
      asks = 'cancel';
    } catch (error) {
      refused = problemOf(error);
    }
  }
  const by = ({ by: who, by_name: name }: Schemas['OrderStep']) => name ?? (who === 'buyer' ? tell('order.by.buyer') : who === 'node' ? tell('order.by.node') : who);
  /** Empty if the order has only one performance, which the heading names. */
  function performanceOf(showtime: string): string {
    const item = shows.length > 1 && shows.find((one) => one.showtime === showtime);
    return item ? `${item.title}, ${dateTime(item.starts_at, item.zone)}` : '';
  }
  function labelOf(ticket: string | null | undefined): string | undefined {
    const found = order?.tickets.find((one) => one.id === ticket);
    return found && (shows.length > 1 ? `${found.label} (${performanceOf(found.showtime)})` : found.label);
  }
</script>

{#snippet lines(order: Schemas['Order'], refund: Schemas['RefundPreview'] | undefined, tickets: string[])}
  {#if refund && showsLines(order)}{#await import('$domain/order-lines/RefundLinesNotice.svelte') then { default: InRefund }}<InRefund {order} {tickets} lines={refund.lines} />{/await}{/if}
  {#each order.lines?.flatMap(({ line, membership }) => (refund?.lines?.some((one) => one.line === line) && membership?.id) || []) ?? [] as id (id)}
    {#await import('$admin/subscriptions/memberships/MembershipEndNotice.svelte') then { default: Ending }}<Ending {id} />{/await}
  {/each}
{/snippet}
{#snippet destinations(refund: Schemas['RefundPreview'] | undefined, isStale: boolean)}
  <Returned returned={refund?.returned} hidesDeducted {isStale} {isDisputed} />
  <Resold preview={refund} />
  {#if refund?.amount.amount && isDisputed}<p>{word('owed.goes.disputed')}</p>
  {:else if refund?.returned.deducted.amount && order?.balance?.charged_back.amount}<p>{word('owed.goes.charged_back')}</p>
  {:else if refund?.returned.deducted.amount && order?.balance?.unpaid_written_off.amount && !order.unpaid?.amount}<p><Filled text={word('owed.goes.written_off')} amount={isStale ? '–' : money(refund.returned.deducted)} /></p>{/if}
{/snippet}

{#if problem}
  <Head title={tell('order')} back={list} />
  <Refusal {problem} retry={load} />
{:else if order}
  <Head title={order.buyer.name || tell('orders.desk')} window="{tell('order')} {order.booking_reference}" state={order.state} back={list}>
    {#snippet sub()}{#if order}<span class="vh">{tell('orders.number')}</span> <strong class="num"><Exact text={order.booking_reference} /></strong> <State {order} {isOverdue} />{/if} {#each subscriptions as { id: subscription, name }, i (subscription)}{i ? ' · ' : ''}<a href="/admin/subscription/{subscription}">{name}</a>{/each}{#each order ? singlePerformances(order) : [] as { showtime, title, starts_at: starts, zone: local }, i (showtime)}{i || subscriptions.length ? ' · ' : ''}<a href="/admin/house/{showtime}">{title}</a>, <Exact text={dateTime(starts, local)} />{/each}{/snippet}
    {#if !picked.length && valid.some((ticket) => ticket.season_ticket) && may('sell')}<button class="button" type="button" onclick={printCards}>{word(subscriptions.every(({ isPass }) => isPass) ? 'order.print.passes' : 'order.print.cards', { n: order.season_tickets?.length ?? 0 })}</button>{/if}
    {#if valid.length && may('sell')}<AddExtras {order} {performanceOf} />{/if}
    {#if toPrint.length && may('sell')}<button class="button" type="button" onclick={() => (asks = 'print')}>{word('reprint.do', { n: toPrint.length })}</button>{/if}
  </Head>
  {#if order.test || order.disputes}{#await import('$admin/selling/disputes/OrderNotes.svelte') then { default: OrderNotes }}<OrderNotes {order} onchange={(now) => settled(now, '')} onpay={() => (asks = 'payment')} />{/await}{/if}
  {#each currentPerformances(order).flatMap((one) => showtimes[one.showtime] ?? []) as showtime (showtime.id)}
    <CalledOffNote {showtime} name={performanceOf(showtime.id)} hasTickets={valid.some((ticket) => ticket.showtime === showtime.id)} />
  {/each}
  {#if order.waiver}
    {@const { reason: why, free_places: n, fees } = order.waiver}
    <div class="note" data-waiver><p>{[n && word('order.waiver.places', { n }), fees && word('order.waiver.fees'), why && word('order.waiver.reason', { reason: why })].filter(Boolean).join(' · ')}</p></div>
  {/if}
  {#if order.note}<div class="note"><p class="said">{order.note}</p></div>{/if}
  {#if done}<div class="note good" role="status"><p>{done}</p></div>{/if}
  {#if refused}<Refusal problem={refused} />{/if}
  {#each refundsDue(order) as refund (refund.id)}
    <div class="note warn row"><strong><Filled text={word(refund.state === 'failed' ? 'owed.failed.more' : 'owed.due.more')} amount={money(inMoney(refund))} /></strong>{#if isDisputed}<span>{word('owed.payout.waits')}</span>{:else if recordsPayments}<button class="button main push" type="button" onclick={() => (payingOut = refund)}>{word(refund.state === 'failed' ? 'owed.failed.payout' : 'owed.payout')}</button>{/if}</div>
  {/each}
  {#if order.additions}<AdditionsDue additions={order.additions} />{/if}
  {#if order.unpaid?.amount}
    <div class="note warn row"><strong><Filled text={word(isOnInvoice(order) ? 'owed.unpaid.more' : 'owed.payment.more')} amount={money(order.unpaid)} /></strong>{#if payBy}<span data-due><Filled text={word(isOverdue ? 'owed.overdue.since' : 'owed.by')} day={date(payBy, houseZone, { dateStyle: 'long' })} /></span>{/if}{#if recordsPayments}<span class="row push">{#if due && may('bank')}<button class="button" type="button" onclick={() => (asks = 'transfer')}>{word('owed.transfer.record')}</button>{/if}{#if may('sell') || !due}<button class="button" type="button" onclick={() => (asks = 'payment')}>{word(due && may('bank') ? 'owed.record.other' : 'owed.record')}</button>{/if}{#if may('manage')}<button class="button" type="button" onclick={() => (asks = 'write_off')}>{word('owed.write_off')}</button>{/if}</span>{/if}</div>
  {/if}
  {#if order.balance?.unpaid_written_off.amount}
    <div class="note row" data-written-off><span role="status"><Filled text={word('owed.write_off.done')} amount={money(order.balance.unpaid_written_off)} /></span>{#if may('manage')}<button class="button push" type="button" onclick={() => (asks = 'write_off_undo')}>{word('owed.write_off.undo')}</button>{/if}</div>
  {/if}
  {#if order.invoice_missing?.length && !moving}<MissingInvoice missing={order.invoice_missing} onissue={() => (issuing = true)} />{/if}
  <PendingExchange {order} onchange={(now) => settled(now, '')} />
  <Transfer {order} onrecord={() => (asks = 'transfer')} />
  {#if moving}
    <Reseat tickets={picked} name={nameOf(order)} onno={() => (moving = false)} ondone={() => { [moving, chosen, done] = [false, [], tell('reseat.done')]; void load(); }} />
  {:else}
  <div class="record">
    <div class="stack">
      {#if subscriptions.length}<SeasonTickets of={{ order: order.id }} onchange={load} />{/if}
      {#if order.tickets.length}
        <section class="card">
          <header>
            <h2 id="order-tickets">{valid.length ? word('order.count', { n: valid.length }) : tell('order.tickets')}</h2>
            {#if selectable.length && may('sell')}
              <div class="row push">
                <ExchangeActions {order} {picked} upcoming={singleTickets(valid).filter((ticket) => !isOver(ticket) && !isCalledOff(ticket))} bands={tiers} {page} />
                <button class="button" type="button" disabled={!chosen.length || busy} onclick={askToRefund}>{refundLabel}</button>
              </div>
            {/if}
          </header>
          <Tickets {order} bands={withSeasonTypes(tiers, order)} bind:chosen onundo={(ticket) => (undoing = ticket)} />
          {#if selectable.length && may('sell')}
            <footer class="row">
              <span class="small dim">{chosen.length ? word('order.selected', { n: chosen.length }) : word('order.select')}</span>
              <div class="row push">
                {#if selectable.some(({ showtime }) => !showtimes[showtime]?.unnumbered)}<button class="button" type="button" disabled={busy || picked.some(isOnResale) || new Set(picked.map((ticket) => ticket.showtime)).size !== 1} onclick={() => { done = ''; moving = true; }}>{tell('reseat')}</button>{/if}
                <button class="button" type="button" disabled={busy || picked.length !== 1 || !picked.every(isTransferable)} onclick={() => ([done, asks] = ['', 'holder'])}>{word('order.transfer')}</button>
                {#if picked.some(isOnResale) || !(picked.some(isCalledOff) || selectable.every(isCalledOff))}<Resale {order} {picked} {page} />{/if}
                <button class="button stop" type="button" disabled={busy} onclick={askToCancel}>{tell('cancel')}</button>
              </div>
            </footer>
          {/if}
        </section>
      {:else if !hasOnlyLines(order)}
        <section class="slip">
          {#if order.gift}
            <OrderedGift gift={order.gift} />
            {#if may('sell')}<RecordWithdrawal {order} ondone={(now) => settled(now, word('order.withdrawal.done'))} />{/if}
            {#if order.state === 'paid' && !isUnspentGift && !giftRest}<p class="dim">{word('order.gift.used')}</p>{/if}
          {:else}
            <h2>{tell('order.tickets')}</h2>
            <p class="dim">{isOnlyPayment ? word('order.lost') : tell('refund.none')}</p>
            {#each order.items.filter((item) => !item.package) as { hold, places, areas = [] } (hold)}<p><Exact text={[...inWords(places.map(({ label }) => label)), ...areas.map(({ quantity, label }) => `${quantity} × ${label}`)].join(' · ')} /></p>{/each}
          {/if}
          {#if may('sell') && (order.state === 'pending' || isUnspentGift || giftRest)}<p><button class="button" type="button" disabled={busy} onclick={askToCancel}>{tell('cancel')}</button></p>{/if}
        </section>
      {/if}
      {#if showsLines(order)}{#await import('./OrderLinesCard.svelte') then { default: Lines }}<Lines {order} {performanceOf} onrefunded={(text) => { done = text; void afterRefund(); }} />{/await}{/if}
      {#if hasOnlyLines(order) && order.state === 'pending' && may('sell')}<p><button class="button" type="button" disabled={busy} onclick={askToCancel}>{tell('cancel')}</button></p>{/if}
      {#if order.asked?.length && order.tickets.length}<fieldset class="slip" disabled={!may('sell')}><Answered title={order.asked.some(({ question }) => question.kind === 'name') ? word('order.names') : tell('order.answers')} {order} onsaved={(now) => (order = now)} /></fieldset>{/if}
      <div class="cols even">
        <section class="slip">
          <Payments {order} oncorrected={() => { done = word('owed.corrected'); void load(); }} />
          {#key order}<Receipts source={{ order: order.id }} />{/key}
        </section>
        <section class="slip">
          <h2>{tell('order.history')}</h2>
          {#if order.history.length > STEPS_SHOWN && !showsAllSteps}<button class="button quiet" type="button" onclick={() => (showsAllSteps = true)}>{word('order.history.all', { n: order.history.length })}</button>{/if}
          <ol class="plain history">
            {#each order.history.slice(showsAllSteps ? 0 : -STEPS_SHOWN) as step, n (n)}
              <li><span class="small dim">{dateTime(step.at)} · {by(step)}</span><span><strong>{tell(`step.${stepName(order, step)}` as StaffKey)}</strong>{#if !step.from && labelOf(step.ticket)}<br /><Exact text={labelOf(step.ticket) ?? ''} />{/if}{#if step.step === 'exchanged' && step.exchange}<ExchangeStep {order} id={step.exchange} bands={withSeasonTypes(tiers, order)} />{/if}{#if step.from}<br />{step.from} → {step.to}{/if}{#if step.why && step.step !== 'refund_failed'}<br />{step.why}{/if}</span>{#if step.why && step.step === 'refund_failed'}<FailureCause why={step.why} />{/if}</li>
            {/each}
          </ol>
        </section>
      </div>
    </div>
    <aside class="stack">
      <Balance {order} bands={withSeasonTypes(tiers, order)} />
      <section class="slip">
        <h2>{word('order.customer')}</h2>
        <p class="row contact">{#if order.buyer.email}<a href="mailto:{order.buyer.email}">{order.buyer.email}</a>{:else}{order.buyer.name || '–'}{/if}{#if order.buyer.phone}<span>{order.buyer.phone}</span>{/if}</p>
        {#if order.utm_source || order.utm_campaign}<p class="small dim contact" data-campaign><Filled text={word('order.campaign')} campaign={[order.utm_source, order.utm_campaign].filter(Boolean).join(' / ')} /></p>{/if}
        {#await import('$admin/door/front-of-house/TicketPickupField.svelte') then { default: Pickup }}<Pickup {order} onchange={(now) => (order = now)} />{/await}
        {#if may('sell')}<OrderCustomer {order} onchange={load} />{/if}
        {#if may('sell')}{#key order.id}<Buyer {order} onsaved={(now) => (order = now)} />{/key}{/if}
      </section>
      <section class="slip">
        {#if order.tickets.length || ((order.adds_to || order.lines?.some(({ membership }) => membership)) && order.history.some(({ step }) => step === 'paid'))}{#key order}<OrderInvoices {order} bind:issuing onissued={load} />{/key}{/if}
        {#key order}<Letters order={order.id} valid={valid.length > 0 && !!order.buyer.email} />{/key}
        {#if may('sell')}<div class="row"><ReplaceLink of="order" id={order.id} email={order.buyer.email} owner={order} ondone={load} /></div>{/if}
      </section>
    </aside>
  </div>
  {/if}
  {#if undoing}
    <UndoAdmission about={[undoing.holder?.name ?? undoing.name, labelOf(undoing.id), undoing.number]} run={undo} onno={() => (undoing = undefined)} />
  {:else if payingOut}
    <PayOut {order} refund={payingOut} ondone={(now) => settled(now, word('owed.payout.done'))} onno={() => (payingOut = undefined)} />
  {:else if asks === 'payment'}
    <RecordPayment order={id} unpaid={order.unpaid?.amount ? order.unpaid : chargebackOwed(order)} hasBank={!!due} ondone={(now) => settled(now, word('owed.record.done'))} onno={() => (asks = undefined)} />
  {:else if asks === 'write_off' || asks === 'write_off_undo'}
    <WriteOff {order} isUndo={asks === 'write_off_undo'} ondone={(now) => settled(now, '')} onno={() => (asks = undefined)} />
  {:else if asks === 'transfer' && due}
    <RecordTransfer {order} {due} ondone={({ state }) => { [asks, done] = [undefined, word(state === 'uncertain' ? 'owed.transfer.record.uncertain' : 'owed.transfer.record.done')]; void load(); }} onno={() => (asks = undefined)} />
  {:else if asks === 'holder' && picked[0]}
    <TransferTicket ticket={picked[0]} label={labelOf(picked[0].id) ?? ''} onchange={(now) => (order = now)} onclose={() => (asks = undefined)} />
  {:else if asks === 'print'}
    <Reprint {order} tickets={toPrint.map((ticket) => ticket.id)} onchange={(now) => ([order, done] = [now, word('reprint.done')])} onclose={() => (asks = undefined)} />
  {:else if asks === 'refund'}
    <Confirm title={order.unpaid ? word('owed.cancel.sure') : tell('refund.sure')} does={fund && sum ? linesWord('give_back.donate.do') : refundLabel} amount={fund && sum ? money(sum) : undefined} {busy} ready={preview.isCurrent && !justification.isMissing} onyes={change} onno={() => (asks = undefined)}>
      <Admitted tickets={picked} />
      <p>{tell(picked.some((ticket) => isCalledOff(ticket) || isOver(ticket)) ? 'refund.sure.off-sale' : 'refund.sure.more', { places: chosen.length > UNGROUPED_MAX ? word('order.count', { n: chosen.length }) : picked.map(({ id, holder, name }) => [holder?.name ?? name, labelOf(id)].filter(Boolean).join(', ')).join(' · ') })}</p>
      <Reason {justification} isOffered />
      <label class="check"><input type="checkbox" bind:checked={keepFees} />{tell('refund.fees')}</label>
      {#if preview.problem}<Refusal problem={preview.problem} />{/if}
      {#if sum?.amount && order.unpaid}<InvoiceEffect amount={sum} unpaid={order.unpaid} />
      {:else if sum}<p><strong data-preview><Filled text={fund ? word('owed.donate.preview') : tell('refund.preview')} price={preview.isCurrent ? money(sum) : '–'} /></strong></p>{/if}
      {@render lines(order, preview.value, chosen)}
      {#if !fund}{@render destinations(preview.value, !preview.isCurrent)}{/if}
      {#if sum?.amount && !order.unpaid?.amount}<label class="check"><input type="checkbox" disabled={!!fund} bind:checked={toVoucher} /><span><strong>{word('owed.to_voucher')}</strong><br /><span class="dim">{word('owed.to_voucher.more')}</span></span></label><DonateInstead disabled={toVoucher} bind:fund />{/if}
    </Confirm>
  {:else if asks === 'cancel'}
    <Confirm title={tell('cancel.sure')} does={tell('cancel')} {busy} ready={!justification.isMissing} onyes={change} onno={() => (asks = undefined)}>
      <Admitted tickets={valid} />
      {#if giftRest}
        {@const owed = chargebackOwed(order).amount - giftRest.amount}
        <p><Filled text={word('order.gift.cancel.charged_back')} left={money(giftRest)} /></p>
        {#if owed && !order.balance?.written_off}<p><Filled text={word('order.gift.cancel.owed')} amount={money({ ...giftRest, amount: owed })} /></p>{/if}
      {:else if order.gift}<p><Filled text={word(order.state === 'pending' ? 'order.gift.cancel.unpaid' : 'order.gift.cancel')} price={money(order.total)} /></p>
        {#if chargebackOwed(order).amount}<p>{word('owed.goes.charged_back')}</p>{/if}
      {:else if hasOnlyLines(order)}<p>{word('order.lines.cancel')}</p>
      {:else if whole && order.unpaid}<p>{word('owed.cancel.all')}</p><InvoiceEffect amount={whole.amount} unpaid={order.unpaid} />
      {:else}<p><Filled text={tell(order.state === 'pending' || !whole ? 'cancel.unpaid' : 'cancel.paid')} price={whole ? money(whole.amount) : ''} /></p>{/if}
      {@render lines(order, whole, selectable.map((ticket) => ticket.id))}
      {@render destinations(whole, false)}
      {#if order.state === 'pending' && order.transfer?.received.amount}<p><Filled text={word('owed.transfer.cancel')} amount={money(order.transfer.received)} /></p>{/if}
      <Reason {justification} isOffered />
    </Confirm>
  {/if}
{:else}<div class="skeleton" aria-hidden="true"><div></div><div></div></div>{/if}

<style>
  .record { display: grid; gap: var(--gap); grid-template-columns: minmax(0, 1fr); }
  @media (min-width: 74em) { .record { grid-template-columns: minmax(0, 1fr) 21rem; } }
  .slip { margin: 0; padding-block: var(--s3); }
  .slip > :global(h2) { margin-block: var(--s3) var(--s1); }
  .slip > :global(h2:first-child) { margin-block-start: 0; }
  aside .slip > :global(p) { margin-block: var(--s1) 0; }
  .history li { display: grid; padding-block: var(--s1); border-block-end: 1px solid var(--hair); }
  .history li, .contact { overflow-wrap: anywhere; }
  .said { white-space: pre-wrap; }
</style>
