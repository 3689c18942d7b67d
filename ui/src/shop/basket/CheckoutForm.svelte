<!-- One form and one payment for all performances of a seller. A second click, a reload, a second tab or a lost answer
     never lead to a second order. -->
<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import { campaign, withCampaign } from '$lib/api/campaign';
  import { client, given } from '$lib/api/client';
  import { Once } from '$lib/api/idempotency';
  import { type Problem, problemOf, told } from '$lib/api/problem';
  import { money } from '$lib/i18n/format';
  import { language, sayIf } from '$lib/i18n/words.svelte';
  import type { Shortfall } from '$shop/order-lines/buying/shortfall';
  import { WhoIsMeant } from '$shop/memberships/person-choice.svelte';
  import { brand } from '$lib/components/brand.svelte';
  import Exact from '$lib/components/Exact.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import ProblemBox from '$lib/components/ProblemBox.svelte';
  import { changed } from '$domain/orders/questions';
  import SaleTerms from '$shop/legal/SaleTerms.svelte';
  import type { PaymentMethod } from '$domain/showtimes/payment-method.svelte';
  import BuyerForm from './BuyerForm.svelte';
  import CheckoutCodeForm from './CheckoutCodeForm.svelte';
  import { type BasketContents, type Line, tokensOf } from './contents.svelte';
  import { Details } from './buyer-details.svelte';
  import LapsedHoldsNotice from './LapsedHoldsNotice.svelte';
  import { leaveFor } from './after-order';
  import type { MoreThanSeats } from './line-offers.svelte';
  import { questionsOf } from './questions';
  import { forgetCodes, isFinal, Quote, summaryRows } from './quote.svelte';
  import { markOrdered } from './store.svelte';
  import BasketSummaryTable from './BasketSummaryTable.svelte';
  import { isEmpty } from './wanted-lines.svelte';
  import { t } from 'texts:basket';

  type Props = {
    contents: BasketContents;
    /** Active, and never empty. */
    lines: Line[];
    lapsed: Line[];
    more: MoreThanSeats;
    provider: PaymentMethod;
    organization: string;
    /** Says whether something outside this form has to be corrected before paying. */
    needsCorrection: () => boolean;
    /** Called just before the page is left. */
    onordered: () => void;
    /** Called once all is there that decides what the form has in it. */
    onloaded: () => void;
  };
  let { contents, lines, lapsed, more, provider, organization, needsCorrection, onordered, onloaded }: Props = $props();
  type Paying = typeof import('$shop/payments/checkout');

  let details = $state(new Details());
  const who = new WhoIsMeant(() => details.buyer);
  const wanted = $derived(more.linesFor(lines));
  const quote = new Quote(() => ({ lines, wanted, headers: tokensOf(lines) }), true);
  /** What a refusal was about, if it was for something that no hold keeps. */
  let shortfall: Shortfall | undefined = $state.raw();
  /** Bank transfers and gift vouchers, loaded where the organization offers them. */
  let paying: Paying | undefined = $state.raw();
  let codeField: ReturnType<typeof CheckoutCodeForm> | undefined = $state();
  let form: ReturnType<typeof BuyerForm> | undefined = $state();
  let start: { finish: () => boolean } | undefined = $state();
  let heading: HTMLElement | undefined = $state();
  let refusal: Problem | undefined = $state.raw();
  let isOrdering = $state(false);
  let isBelowScreen = $state(false);
  let newTotal = $state('');
  let lastDue: number | undefined;
  const once = new Once();

  const { options, basis } = $derived(quote);
  /** A single hold without codes or further lines has its own final price, so paying by card need not wait for a quote. */
  const ownReceipt = $derived(
    lines.length === 1 && !quote.promo && !quote.gifts.length && isEmpty(wanted) ? lines[0]?.hold.receipt : undefined,
  );
  const receipt = $derived(ownReceipt ?? options?.receipt);
  const due = $derived(ownReceipt?.total ?? options?.due);
  const isSettled = $derived(!contents.isChanging && (!!ownReceipt || quote.isCurrent));
  const method = $derived.by(() => {
    if (!due) return undefined;
    if (!due.amount) return 'free';
    return options?.transfer && paying && (details.choices.transfer || !provider.name) ? 'transfer' : provider.name;
  });
  /** A buyer who chose a transfer before a reload must not be offered the card meanwhile. */
  const awaitsTransfer = $derived(
    details.choices.transfer && !quote.problem && (!options || (!!options.transfer && !paying)),
  );
  const byCard = $derived(!!method && method === provider.name);
  const label = $derived.by(() => {
    if (isOrdering) return t('paying');
    if (byCard) return t('pay');
    if (paying && (method === 'transfer' || quote.gifts.length))
      return paying.tell(method !== 'free' ? 'pay.transfer' : quote.usesOnlyCredit ? 'pay.credit' : 'pay.gift');
    return t('order.free');
  });
  /** A consent has to name whom it is given to. */
  const consentWording = $derived(
    options?.asks_for_consent && brand()?.id === organization
      ? t('details.marketing', { name: brand()?.name ?? '' })
      : undefined,
  );
  const questions = $derived(questionsOf(lines));
  const fields = $derived(questions.flatMap((event) => event.fields));
  const singles = $derived(lines.filter(({ season }) => !season));
  const count = $derived(lines.reduce((sum, line) => sum + line.tickets.length, 0));
  /** One gift voucher cannot pay for another. */
  const gifts = $derived(options?.takes_gifts && options.total.amount && !wanted.gift ? paying : undefined);
  const takesPromo = $derived(
    (singles.length > 0 && receipt?.total.amount !== 0) || !!quote.promo || lines.some(({ hold }) => hold.voucher),
  );

  async function refresh(): Promise<void> {
    await quote.refresh();
    shortfall = quote.problem && isFinal(quote.problem) ? await more.explain(quote.problem, lines) : undefined;
    if (quote.problem?.code === 'hold-expired' || quote.problem?.code === 'conflict') await contents.load();
    if (!quote.options?.takes_gifts && !quote.options?.transfer) return;
    try {
      paying = await import('$shop/payments/checkout');
    } catch (error) {
      quote.problem = problemOf(error);
    }
  }
  $effect(() => {
    contents.isUnpayable = !method && !!options && !options.transfer && !quote.gifts.length;
  });
  let quoting: Promise<void> | undefined;
  $effect(() => {
    if (basis) quoting = untrack(refresh);
  });
  $effect(() => {
    if (!isSettled || !due || due.amount === lastDue) return;
    if (lastDue !== undefined) newTotal = t('total.now', { sum: money(due) });
    lastDue = due.amount;
  });
  onMount(() => {
    const asking = fields.length && import('./BasketQuestionFields.svelte').catch(() => undefined);
    void Promise.all([provider.load(organization), quoting, asking]).then(onloaded);
    void details.prefill(
      lines.map(({ hold }) => hold.showtime),
      lines.find(({ item }) => item.renewal)?.item.renewal,
    );
    // Loaded now, because a node with another build may answer later.
    import('$shop/pages/OrderPage.svelte').catch(() => undefined);
    // The margin makes everything above the screen count as seen, so a jump past the form is noticed too.
    const observer = new IntersectionObserver((entries) => (isBelowScreen = !entries.at(-1)?.isIntersecting), {
      rootMargin: '100000px 0px -120px',
    });
    if (heading?.parentElement) observer.observe(heading.parentElement);
    return () => observer.disconnect();
  });

  async function order(): Promise<void> {
    if (isOrdering || !isSettled || awaitsTransfer || !method || !due || needsCorrection() || start?.finish()) return;
    [isOrdering, refusal] = [true, undefined];
    if (await codeField?.finish()) {
      isOrdering = false;
      return;
    }
    const [holds, token, shown] = [lines.map(({ hold }) => hold.id), lines[0]?.item.token, due];
    const { name, email, phone } = details.buyer;
    try {
      const placed = await once.send((key) =>
        given(
          client.POST('/api/v1/orders', {
            headers: { ...tokensOf(lines), ...key },
            body: {
              holds,
              ...wanted,
              memberships: wanted.memberships?.map((one) => ({ ...one, start_requested: !!start })),
              ...campaign,
              buyer: {
                name: name.trim(),
                email: email.trim(),
                language: language(),
                ...(phone.trim() ? { phone: phone.trim() } : {}),
                ...who.fields,
              },
              payment: {
                method,
                return_url: withCampaign(`${location.origin}/c/${holds[0]}?payment={PAYMENT_STATUS_TOKEN}`),
                gift_vouchers: quote.gifts,
              },
              text_messages: !!phone.trim() && details.choices.texts,
              marketing_consent: details.choices.marketing === organization ? consentWording : undefined,
              voucher: quote.promo || null,
              answers: changed(fields, details.answers),
            },
          }),
        ),
      );
      onordered();
      if (placed.lines?.some(({ membership }) => membership))
        (await import('$domain/memberships/joined.svelte').catch(() => undefined))?.notePlaced(placed);
      markOrdered(holds, placed);
      details.finish(placed.id);
      forgetCodes();
      more.wanted.forget();
      leaveFor(placed, token ?? '', shown);
    } catch (error) {
      await explain(problemOf(error));
      isOrdering = false;
    }
  }

  /** Shows a refusal where the buyer can do something about it. */
  async function explain(problem: Problem): Promise<void> {
    if (who.takes(problem)) return;
    const member = /^\/buyer\/(name|email|phone)$/.exec(problem.pointer ?? '')?.[1];
    const phoneKey = problem.reason === 'country-not-served' ? 'messages.sms.country.checkout' : 'messages.sms.wrong';
    if (member) return form?.showErrors({ [member]: (member === 'phone' && sayIf(phoneKey)) || told(problem) });
    if (problem.code === 'answer-wrong' && (await askAgain(problem))) return;
    const isRestTooSmall = problem.code === 'amount-too-small' && quote.gifts.length;
    refusal = isRestTooSmall ? { ...problem, code: 'rest-too-small' } : problem;
    if (problem.status < 400 || problem.status >= 500) return;
    // A hold may have ended or been ordered, and a code may have been used up.
    const before = lapsed.length;
    await contents.load();
    // The notice about released seats says more than the refusal does.
    if (lapsed.length > before) refusal = undefined;
    if (lines.length) await refresh();
  }

  /** The event's questions have changed: shows them as they are now. Says whether the refused one is among them. */
  async function askAgain({ event: id = '', question, ticket }: Problem): Promise<boolean> {
    const event = await given(client.GET('/api/v1/events/{event}', { params: { path: { event: id } } })).catch(
      () => undefined,
    );
    for (const line of lines) if (event && line.show.event.id === id) line.show = { ...line.show, event };
    const field = fields.find(
      (one) => one.event === id && one.question.id === question && one.ticket === (ticket ?? undefined),
    );
    if (field) await form?.showErrors({ [field.key]: t('answer.needed', { question: field.question.text }) });
    return !!field;
  }

  /** The first click may have brought up a refused code or a new total, which the buyer has yet to read. */
  function ignoreDoubleClick(clicked: MouseEvent): void {
    if (clicked.detail > 1) clicked.preventDefault();
  }

  function jumpToCheckout(clicked: Event): void {
    clicked.preventDefault();
    heading?.scrollIntoView();
    heading?.focus({ preventScroll: true });
  }
</script>

<div class="checkout">
  <h2 bind:this={heading} id="checkout" tabindex="-1">{t('checkout.title')}</h2>
  {#if !contents.isUnpayable}
    <BuyerForm bind:this={form} bind:details {questions} namesEvents={lines.length > 1} onsubmit={order} />
  {/if}
  {#if consentWording && !contents.isUnpayable}
    <label class="check small">
      <input
        type="checkbox"
        bind:checked={
          () => details.choices.marketing === organization,
          (isTicked) => (details.choices.marketing = isTicked ? organization : undefined)
        }
      />
      {consentWording}
    </label>
  {/if}
  <div class="panel">
    {#if paying && options?.takes_gifts && !wanted.gift}<paying.Credit {quote} {options} {organization} />{/if}
    {#if takesPromo || gifts}
      <CheckoutCodeForm
        bind:this={codeField}
        {quote}
        {contents}
        {lines}
        label={gifts?.tell(takesPromo ? 'redeem.any' : 'gift.code') ?? t('voucher')}
        redeemGift={(code) => gifts?.redeem(quote, organization, code)}
      />
    {/if}
    {#if receipt}
      <BasketSummaryTable
        rows={ownReceipt ? summaryRows(lines) : quote.rows}
        lines={(ownReceipt ? lines[0]?.hold.extras : options?.lines) ?? []}
        {receipt}
        promo={quote.promo}
        discount={ownReceipt ? undefined : options?.discount}
      />
    {/if}
    {#if wanted.gift}
      <p class="small dim">{more.parts?.t('basket.gift.no_gifts')}</p>
    {:else if gifts && options}
      <gifts.Redeemed {quote} {options} {organization} onremoved={(answer) => codeField?.show(answer)} />
    {/if}
    {#if paying && options?.transfer && due?.amount}
      <paying.Method
        bind:byTransfer={details.choices.transfer}
        takesCards={!!provider.name}
        payBy={options.transfer.pay_by}
        zone={lines[0]?.item.zone ?? 'UTC'}
        buying="tickets"
      />
    {/if}
    {#if lapsed.length}<div class="lapsed"><LapsedHoldsNotice lines={lapsed} /></div>{/if}
    {#if shortfall && more.parts}
      <more.parts.Unavailable
        {shortfall}
        onaccept={(rest) => ((refusal = shortfall = quote.problem = undefined), more.wanted.change(rest))}
      />
    {:else}
      {#if refusal?.reason === 'allowance-used' && wanted.memberships?.length}
        {#await import('$shop/memberships/JoinRefusedNotice.svelte') then { default: JoinRefused }}
          <JoinRefused address={details.buyer.email} />
        {:catch}<ProblemBox problem={refusal} />{/await}
      {:else if refusal}<ProblemBox problem={refusal} />{/if}
      {#if quote.problem && !(ownReceipt && method)}<ProblemBox problem={quote.problem} retry={refresh} />{/if}
    {/if}
    {#if who.question}
      {#await import('$shop/memberships/PersonPicker.svelte') then { default: WhoQuestion }}<WhoQuestion {who} />
      {:catch}<ProblemBox problem={who.question} />{/await}
    {/if}
    {#if provider.test && byCard}<div class="note warn" data-test-mode>
        <p><strong>{t('pay.test')}</strong></p>
      </div>{/if}
    {#if method && receipt && due}
      {#each lines as { hold, season } (hold.id)}{#if season}<season.Terms {hold} offer={season.offer} />{/if}{/each}
      {#if wanted.memberships?.length}
        {#await import('$shop/memberships/MembershipStartNowField.svelte') then { default: StartNow }}<StartNow
            bind:this={start}
            {organization}
          />{/await}
      {/if}
      <SaleTerms
        {organization}
        sold={singles.map(({ show }) => show)}
        currency={due.currency}
        hasGift={!!wanted.gift}
        hasSubscription={lines.some(({ season }) => season)}
      >
        <button
          class="button main wide pay"
          form="order"
          onclick={ignoreDoubleClick}
          disabled={isOrdering || !isSettled || awaitsTransfer}
        >
          <span><Filled text={label} price={money(due.amount ? due : receipt.total)} /></span>
        </button>
      </SaleTerms>
      {#if due.amount}<p class="small dim">
          {byCard ? t('order.card.more') : paying?.tell('pay.transfer.more')}
        </p>{/if}
    {:else if paying && quote.gifts.length && options && !options.transfer}
      <p class="note warn">{paying.tell('pay.rest.none')}</p>
    {/if}
  </div>
  <p class="vh" role="status" data-new-total>{newTotal}</p>
  {#if isBelowScreen && receipt && method}
    <div class="summary-bar">
      <div class="small">
        {t('places.n', { n: count })}<strong class="timer"><Exact text={money(receipt.total)} /></strong>
      </div>
      <a class="button main" href="#checkout" onclick={jumpToCheckout}>{t('checkout.go')}</a>
    </div>
  {/if}
</div>

<style>
  h2 {
    outline: none;
  }
  /* The basket of two tickets has to fit two phone screens up to Pay. */
  .checkout > :global(* + *),
  .checkout :global(#order > * + *),
  .panel > :global(* + *) {
    margin-block: var(--gap) 0;
  }
  .checkout {
    --gap: var(--s4);
  }
  @media (max-width: 40rem) {
    .checkout {
      --gap: var(--s3);
      --pad: min(var(--s4), 4.2vw);
    }
    .checkout :global(.field > label) {
      margin-block-end: var(--s1);
    }
    .checkout :global(:is(.field input, .field .button)) {
      min-block-size: 2.75rem;
      padding-block: var(--s1);
    }
    .checkout > .check,
    .checkout :global(#order > .check) {
      margin-block-start: var(--s2);
    }
  }
  .pay {
    overflow-wrap: anywhere;
  }
  .summary-bar {
    display: none;
  }
  strong.timer {
    display: block;
  }
  /* On a screen this high the timer stays in view, and has the same notice. */
  @media (min-height: 30rem) {
    .lapsed {
      display: none;
    }
  }
  @media (max-width: 61.99rem) and (min-height: 30rem) {
    .summary-bar {
      position: fixed;
      inset: auto 0 0;
      z-index: 1;
      display: flex;
      flex-wrap: wrap;
      align-items: center;
      justify-content: space-between;
      padding: var(--s2) var(--gutter) max(var(--s2), env(safe-area-inset-bottom));
      background: var(--card);
      box-shadow: var(--float);
    }
  }
</style>
