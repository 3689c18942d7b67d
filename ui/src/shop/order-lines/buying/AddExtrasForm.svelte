<!-- Buying extras for tickets that have been paid for. They become an order of their own, which adds to that one. -->
<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import { campaign, withCampaign } from '$lib/api/campaign';
  import { client, given, type Schemas } from '$lib/api/client';
  import { Once } from '$lib/api/idempotency';
  import { type Problem, problemOf } from '$lib/api/problem';
  import { leaveFor } from '$shop/basket/after-order';
  import { isFinal, Quote } from '$shop/basket/quote.svelte';
  import { NO_LINES } from '$shop/basket/wanted-lines.svelte';
  import { money } from '$lib/i18n/format';
  import type { OpenOrder } from '$shop/orders/open-order.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import ProblemBox from '$lib/components/ProblemBox.svelte';
  import Receipt from '$domain/orders/Receipt.svelte';
  import SaleTerms from '$shop/legal/SaleTerms.svelte';
  import { Credit } from '$shop/payments/checkout';
  import GiftVoucherRedeemForm from '$shop/payments/GiftVoucherRedeemForm.svelte';
  import { PaymentMethod } from '$domain/showtimes/payment-method.svelte';
  import { receiptLines } from '$domain/order-lines/lines';
  import { ownedAt, rowsOf, stepped } from './extra-choices';
  import ExtraQuantityList from './ExtraQuantityList.svelte';
  import { findShortfall, type Shortfall } from './shortfall';
  import UnavailableLinesNotice from './UnavailableLinesNotice.svelte';
  import { t } from 'texts:buying+paying';

  type Props = { open: OpenOrder; order: Schemas['Order']; showtime: string; onclose: () => void };
  let { open, order, showtime, onclose }: Props = $props();
  const id = $props.id();
  const provider = new PaymentMethod();
  let chosen: Schemas['WantedExtra'][] = $state.raw([]);
  let refusal: Problem | undefined = $state.raw();
  let shortfall: Shortfall | undefined = $state.raw();
  let isOrdering = $state(false);
  let heading: HTMLElement | undefined = $state();
  let redeem: ReturnType<typeof GiftVoucherRedeemForm> | undefined = $state();
  const once = new Once();

  const { organization } = $derived(order);
  const { offers, headers } = $derived(open);
  const tickets = $derived(open.valid.filter((ticket) => ticket.showtime === showtime).length);
  const rows = $derived(rowsOf(open.extrasAt(showtime), { chosen, tickets, owned: ownedAt(order, showtime) }));
  const wanted = $derived({ adds_to: order.id, extras: chosen.map((one) => ({ ...one, showtime })) });
  const quote = new Quote(() => ({ lines: [], wanted, headers }));
  const { basis } = $derived(quote);
  const options = $derived(chosen.length ? quote.options : undefined);
  const method = $derived(options?.due.amount ? provider.name : 'free');
  const problem = $derived(refusal ?? quote.problem);
  const label = $derived.by(() => {
    if (isOrdering) return t('paying');
    if (method !== 'free') return t('pay');
    return quote.gifts.length ? t(quote.usesOnlyCredit ? 'pay.credit' : 'pay.gift') : t('later.free');
  });

  async function refresh(): Promise<void> {
    if (!chosen.length) return;
    await quote.refresh();
    const { problem } = quote;
    const lines = { ...NO_LINES, extras: wanted.extras };
    if (!problem || !isFinal(problem)) shortfall = undefined;
    else shortfall = await findShortfall(offers, { problem, lines, organization, ticketsAt: () => tickets });
  }
  $effect(() => {
    if (basis) void untrack(refresh);
  });
  onMount(() => {
    heading?.focus();
    void provider.load(organization);
    void offers.loadExtras(showtime);
  });

  function choose(extras: Schemas['WantedExtra'][]): void {
    chosen = extras;
    refusal = shortfall = quote.problem = undefined;
  }

  async function pay(): Promise<void> {
    if (isOrdering || !options || !method) return;
    [isOrdering, refusal] = [true, undefined];
    if (await redeem?.finish()) return void (isOrdering = false);
    const return_url = withCampaign(`${location.origin}/o/${order.id}?added&payment={PAYMENT_STATUS_TOKEN}`);
    const body = { holds: [], ...wanted, ...campaign, payment: { method, return_url, gift_vouchers: quote.gifts } };
    const shown = options.due;
    try {
      const placed = await once.send(
        (key) => given(client.POST('/api/v1/orders', { headers: { ...headers, ...key }, body })),
        body,
      );
      leaveFor(placed, placed.token ?? '', shown, false);
    } catch (error) {
      refusal = problemOf(error);
      if (isFinal(refusal)) await refresh();
      isOrdering = false;
    }
  }

  function inOwnWords(problem: Problem): Problem {
    return problem.code === 'amount-too-small' ? { ...problem, code: 'extras-too-small' } : problem;
  }
</script>

<section class="note stack no-print" aria-labelledby={id} data-add-extras>
  <h2 {id} tabindex="-1" bind:this={heading}>{t('extras.title')}</h2>
  <p class="small dim">{t('extras.more')}</p>
  <ExtraQuantityList {rows} onstep={(choice, by) => choose(stepped(chosen, choice, by))} />
  {#if options}
    <Receipt lines={receiptLines(options)} receipt={options.receipt} total={options.total} />
    {#if options.takes_gifts && options.total.amount}
      <Credit {quote} {options} {organization} />
      <GiftVoucherRedeemForm bind:this={redeem} {quote} {options} {organization} />
    {/if}
  {/if}
  {#if shortfall}<UnavailableLinesNotice {shortfall} onaccept={({ extras }) => choose(extras)} />
  {:else if problem}<ProblemBox problem={inOwnWords(problem)} />{/if}
  {#if options && method}
    {#if provider.test && method !== 'free'}<p class="note warn"><strong>{t('pay.test')}</strong></p>{/if}
    <p class="small">{t('later.refund')}</p>
    <SaleTerms {organization} house={open.house} hasGift={false}>
      <button class="button main wide" type="button" disabled={isOrdering || !quote.isCurrent} onclick={pay}>
        <span><Filled text={label} price={money(options.due.amount ? options.due : options.total)} /></span>
      </button>
    </SaleTerms>
  {:else if options}<p class="note warn">{t('later.no_card')}</p>{/if}
  <p class="row">
    {#if quote.problem && !isFinal(quote.problem)}
      <button class="button" type="button" onclick={refresh}>{t('retry')}</button>
    {/if}
    <button class="button quiet" type="button" onclick={onclose}>{t('return.not')}</button>
  </p>
</section>

<style>
  h2 {
    outline: none;
  }
</style>
