<!-- Previews an exchange and makes it. The server refuses any other difference than the one that was shown. -->
<script lang="ts">
  import { onMount, type Snippet, untrack } from 'svelte';
  import { client, given, type Schemas } from '$lib/api/client';
  import { type Problem, problemOf } from '$lib/api/problem';
  import { money } from '$lib/i18n/format';
  import { t } from 'texts:exchange';
  import Filled from '$lib/components/Filled.svelte';
  import ProblemBox from '$lib/components/ProblemBox.svelte';
  import { Work } from '$lib/components/work.svelte';
  import { here, leaveTo } from '$lib/navigation/router.svelte';
  import { PaymentMethod } from '$domain/showtimes/payment-method.svelte';
  import type { Booking } from './booking';
  import ExchangeConsequencesNotice from './ExchangeConsequencesNotice.svelte';
  import ExchangeDifferenceSummary from './ExchangeDifferenceSummary.svelte';
  import ExchangeGiftVoucherForm from './ExchangeGiftVoucherForm.svelte';
  import { type Gift, sharesOf } from './gifts';
  import { explained } from './exchange-text';

  type Props = {
    booking: Booking;
    /** The event and performance of the new tickets. */
    event: Schemas['Event'];
    showtime: Schemas['Showtime'];
    body: Schemas['ExchangeBody'];
    isChanging?: boolean;
    /** Asks whatever must be asked before the exchange is made. */
    mayGoOn?: () => boolean | Promise<boolean>;
    children?: Snippet;
  };
  let { booking, event, showtime, body, isChanging = false, mayGoOn = () => true, children }: Props = $props();
  const { draft, finish } = untrack(() => booking);
  const params = { path: { order: draft.order } };
  const provider = new PaymentMethod();
  const work = new Work();
  let preview: Schemas['ExchangePreview'] | undefined = $state.raw();
  let problem: Problem | undefined = $state.raw();
  let isCurrent = $state(false);
  let gifts: Gift[] = $state.raw([]);
  let giftCode: ReturnType<typeof ExchangeGiftVoucherForm> | undefined = $state();
  /** Set when the payment page opens. Back may bring this page out of the browser's cache. */
  let showOrder: (() => void) | undefined = $state.raw();
  let requests = 0;
  const { shares, due } = $derived(sharesOf(gifts, preview?.difference.amount ?? 0));
  const isBusy = $derived(work.busy || !!showOrder);
  const [beforeTerms, terms, afterTerms] = $derived(t('change.terms').split(/[[\]]/));

  async function refresh(): Promise<void> {
    const request = ++requests;
    [isCurrent, problem] = [false, undefined];
    try {
      const { headers } = draft;
      const answer = await given(client.POST('/api/v1/orders/{order}/exchanges/preview', { params, headers, body }));
      if (request === requests) [preview, isCurrent] = [answer, true];
    } catch (error) {
      if (request === requests) [preview, problem] = [undefined, problemOf(error)];
    }
  }
  $effect(() => {
    void body;
    work.problem = undefined;
    void untrack(refresh);
  });
  onMount(() => void provider.load(event.organization));

  async function exchange(difference: number): Promise<void> {
    const path = `${here.path}?exchange=${(booking.order.exchanges?.length ?? 0) + 1}`;
    const link = path + here.hash;
    const shown = due;
    const payment = {
      method: (due && provider.name) || 'free',
      return_url: location.origin + path,
      gift_vouchers: shares.map(({ code }) => code),
    };
    const wanted = { ...body, expected_difference: difference, payment: difference > 0 ? payment : undefined };
    const order = await draft.once.send((key) => {
      const headers = { ...draft.headers, ...key };
      return given(client.POST('/api/v1/orders/{order}/exchanges', { params, headers, body: wanted }));
    }, wanted);
    draft.confirmed();
    const pending = order.exchange_payment?.state === 'pending' ? order.exchange_payment.payment : undefined;
    // A gift voucher may have been spent meanwhile. The order then shows the amount before it is paid.
    if (!pending?.page || pending.amount.amount !== shown) return finish(order, link);
    showOrder = () => finish(order, link);
    history.replaceState(null, '', link);
    leaveTo(pending.page);
  }

  async function confirm(clicked: MouseEvent): Promise<void> {
    // The second click of a double click must not accept a figure that the first one brought up.
    if (!preview || clicked.detail > 1 || giftCode?.finish()) return;
    const { amount } = preview.difference;
    if (!(await mayGoOn())) return;
    await work.do(() => exchange(amount));
    if (work.problem?.reason === 'difference-changed') await refresh();
  }
</script>

<svelte:window onpageshow={() => showOrder?.()} />

{#if preview}
  {const { difference } = $derived(preview)}
  <ExchangeDifferenceSummary {preview} />
  {#if difference.amount > 0}<ExchangeGiftVoucherForm
      bind:this={giftCode}
      bind:gifts
      order={booking.order}
      organization={event.organization}
      {difference}
    />{/if}
  <ExchangeConsequencesNotice {booking} {event} {showtime} />
  {#if work.problem}<ProblemBox problem={explained(work.problem, !!showtime.timed_entry)} />{/if}
  {#if due && provider.test}<p class="note warn small">{t('pay.test')}</p>{/if}
  {#if due && !provider.name}<p class="note warn">{t('change.no_payment')}</p>
  {:else}
    <button class="button main wide" type="button" disabled={isBusy || isChanging || !isCurrent} onclick={confirm}>
      <span>
        {#if isBusy}{t('paying')}
        {:else if due}<Filled text={t('change.do.pay')} price={money({ ...difference, amount: due })} />
        {:else if difference.amount <= 0}{t('change.do')}
        {:else}{t(shares.every(({ isCredit }) => isCredit) ? 'change.do.credit' : 'change.do.gift')}{/if}
      </span>
    </button>
  {/if}
{:else if problem}<ProblemBox problem={explained(problem, !!showtime.timed_entry)} retry={refresh} />
{:else}<p class="dim" role="status">{t('holding')}</p>{/if}
{@render children?.()}
<p class="small dim">
  {t('change.safe')}
  {beforeTerms}<a href="/terms?of={event.organization}" target="_blank">{terms}</a>{afterTerms}
  {#if event.id !== booking.event.id}{t('change.stricter')}{/if}
</p>

<style>
  button {
    margin-block: var(--s3);
  }
</style>
