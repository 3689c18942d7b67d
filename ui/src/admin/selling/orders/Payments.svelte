<!-- Every payment and refund of an order, with the way it was made. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import { money } from '$lib/i18n/format';
  import { say, sayIf } from '$lib/i18n/words.svelte';
  import { refundedLines } from '$domain/order-lines/lines';
  import Exact from '$lib/components/Exact.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import { isOnlyDeducted } from '$domain/payments/cancellation';
  import { fromBank } from '$admin/selling/corrections/correction-effect';
  import Postings from '$admin/selling/corrections/CorrectablePostingList.svelte';
  import { dateTime } from '$admin/kit/time/days';
  import CodeLink from '$admin/selling/gift-vouchers/GiftVoucherCodeLink.svelte';
  import 'texts:admin-paying';
  import { Query } from '$admin/kit/query.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { may } from '$admin/shared/session/session.svelte';
  import { type Key as StaffKey, tell } from 'texts:admin';
  import { overpaid } from './balance';
  import { additionsOf, reversedTransfer, toPayOut } from '$admin/shared/orders/owed';
  import { word } from 'texts:admin-orders';

  let { order, oncorrected }: { order: Schemas['Order']; oncorrected: () => void } = $props();
  /** What staff recorded by hand. These replace the order's own lines for the same payments. */
  const recorded = new Query(() => order, ({ id }) => given(client.GET('/api/v1/orders/{order}/payments', { params: { path: { order: id } } })));
  const postings = $derived(recorded.value?.items ?? []);
  const isPaidFromBank = $derived(fromBank(order.invoice_payments ?? [], postings).length > 0 || order.payments.some(({ method, captured }) => method === 'transfer' && captured.amount > (order.unpaid?.amount ?? 0)));
  const hasPosting = ({ exchange, method }: Schemas['OrderPayment']) => postings.some(({ kind }) => (exchange ? kind === 'exchange' && method === 'box_office' : kind === 'sale'));
  const WAITING = ['awaiting_transfer', 'reserved'];
  const show = (amount: number) => money({ amount, currency: order.total.currency });
  const way = (method: string) => sayIf(`tender.${method === 'comp' ? 'free' : method}`) ?? method;
  function nameOf({ kind, method, reference }: Schemas['OrderPayment']): string {
    if (kind || method !== 'imported') return way(kind ?? method);
    return tell(reference ? 'order.imported' : 'order.imported.plain', { number: reference ?? '' });
  }
</script>

{#snippet reference(method: string | null | undefined, text: string | null | undefined)}
  {#if method === 'gift' && text}<CodeLink code={text} />{:else if method && text}<span class="dim small"><Exact text={text} /></span>{/if}
{/snippet}

<h2 class="rule">{tell('order.payments')}</h2>
{#if recorded.problem}<Refusal problem={recorded.problem} retry={recorded.reload} />{/if}
<ul class="plain" data-payments>
  {#each order.payments.filter((payment) => !hasPosting(payment)) as payment, n (n)}
    <li><span>{nameOf(payment)} {@render reference(payment.method === 'transfer' ? payment.method : payment.kind, payment.reference)}{#if payment.exchange}<br /><span class="dim small">{word(additionsOf(order).some(({ id }) => id === payment.exchange) ? 'step.tickets_added' : 'order.exchange')}</span>{/if}{#if payment.state !== 'captured'}<br /><span class="dim small">{tell(`payment.${payment.state}` as StaffKey)}</span>{/if}</span><span class="num"><Exact text={money(payment.kind === 'invoice' || WAITING.includes(payment.state) ? payment.amount : payment.captured)} /></span></li>
  {/each}
  {#if order.history.some(({ step }) => step === 'credit_restored')}<li><span><span class="tag warn">{word('step.credit_restored')}</span></span></li>{/if}
  {#if reversedTransfer(order) > 0}<li data-reversed><span>{way('transfer')} <span class="tag warn">{word('owed.reversed')}</span></span><span class="num"><Exact text={show(-reversedTransfer(order))} /></span></li>{/if}
</ul>
<Postings {postings} addedAt={additionsOf(order).map(({ at }) => at)} balance={(order.unpaid?.amount ?? 0) - toPayOut(order).amount - overpaid(order).amount} {oncorrected} />
<ul class="plain">
  {#if order.rounding?.amount}<li class="dim"><span>{word('owed.rounding')}</span><span class="num"><Exact text={money(order.rounding)} /></span></li>{/if}
  {#each fromBank(order.invoice_payments ?? [], postings) as tender, n (n)}
    <li class="dim" data-invoice-payment><span>{tell('step.invoice_paid')}: {way(tender.method)} {@render reference(tender.method, tender.reference)}</span><span class="num"><Exact text={show(tender.amount)} /></span></li>
  {/each}
</ul>
{#if isPaidFromBank && may('bank')}<p class="small dim">{word('owed.transfer.wrong')} <a href="/admin/bank/credits">{word('owed.transfer.correct')}</a></p>{/if}
{#if order.refunds.length}
  <h2 class="rule">{isOnlyDeducted(order) && !order.exchanges?.length ? word('owed.cancel.list') : tell('order.refunds')}</h2>
  <ul class="plain" data-refunds>
    {#each order.refunds as refund (refund.id)}
      <li><span>{dateTime(refund.asked_at)} {#if refund.state === 'failed'}<span class="tag bad">{word('owed.failed')}</span>{:else if refund.to_pay_out}<span class="tag warn">{word('owed.due')}</span>{:else if !refund.donated && !refund.replaced && refund.deducted?.amount !== refund.amount.amount}<span class="dim small">{say(`refund.${refund.state}` as 'refund.done')}</span>{/if}
        {#if refund.exchange}<br />{word('order.refund.exchange')}{:else if refund.replaced}<br />{word('order.refund.replaced')}{:else if refund.resale}<br />{word('order.resale.sold')}{:else if refund.part_of}<br />{word('order.refund.part')}{/if}
        {#if refund.tickets.length}<br />{say('places.n', { n: refund.tickets.length })}{/if}
        {#each refundedLines(order, refund.lines) as { name }, n (n)}<br />{name}{/each}
        {#if refund.donated}<br /><Filled text={word('order.refund.donated')} amount={money(refund.donated)} />{/if}
        {#if refund.reason}<br />{refund.reason}{/if}
        {#if refund.ended_saving}<br /><Filled text={word('owed.ended_saving')} amount={money(refund.ended_saving)} />{/if}
        {#if refund.deducted}<br /><Filled text={word('owed.deducted')} amount={money(refund.deducted)} />{/if}
        {#if refund.charged_back}<br /><Filled text={word('owed.charged_back')} amount={money(refund.charged_back)} />{/if}
        {#each refund.credited ?? [] as { code, amount }, n (n)}<br /><Filled text={word('owed.credited')} amount={money(amount)} /> {@render reference('gift', code)}{/each}
        {#each refund.paid_out ?? [] as tender, n (n)}<br />{way(tender.method)} <Exact text={show(tender.amount)} /> {@render reference(tender.method, tender.reference)}{/each}</span>
        <span class="num"><Exact text={show(-refund.amount.amount || 0)} /></span></li>
    {/each}
  </ul>
{/if}

<style>
  li { display: flex; justify-content: space-between; gap: var(--s3); padding-block: var(--s2); border-block-end: 1px solid var(--hair); }
  li > :first-child { min-inline-size: 0; overflow-wrap: anywhere; }
  .num { flex: none; }
</style>
