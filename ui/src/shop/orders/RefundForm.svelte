<!-- Giving tickets back: which ones, what comes back for them, and in what form. -->
<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import { client, given, type Schemas } from '$lib/api/client';
  import { Preview } from '$lib/api/refunds.svelte';
  import { money } from '$lib/i18n/format';
  import { showsLines } from '$domain/order-lines/lines';
  import { Offers } from '$shop/order-lines/offers.svelte';
  import Exact from '$lib/components/Exact.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import ProblemBox from '$lib/components/ProblemBox.svelte';
  import { Work } from '$lib/components/work.svelte';
  import { seatNotes } from '$domain/showtimes/rows';
  import { pricesOf } from '$domain/orders/items';
  import { losesSpace, mayDonate } from './refunds';
  import { t } from 'texts:order+refund';

  type Ticket = Schemas['Ticket'];
  type Props = {
    order: Schemas['Order'];
    tickets: Ticket[];
    headers: Record<string, string>;
    nameOf: (ticket: Ticket) => string;
    typeOf?: (ticket: Ticket) => string;
    keepsFees: (ticket: Ticket) => boolean;
    /** The parts for invoices and gift vouchers, if the order has any. */
    paying: typeof import('$shop/payments/order') | undefined;
    /** What the buyer has already asked for. All tickets are then ticked. */
    preset?: 'credit' | 'refund' | 'donation';
    onrefunded: (order: Schemas['Order']) => Promise<void>;
    oncancel: () => void;
  };
  let { order, tickets, headers, nameOf, typeOf, keepsFees, paying, preset, onrefunded, oncancel }: Props = $props();
  let chosenIds: string[] = $state(untrack(() => (preset ? tickets.map(({ id }) => id) : [])));
  let asGift = $state(untrack(() => preset === 'credit'));
  let fund: string | undefined = $state();
  const offers = new Offers();
  let heading: HTMLElement | undefined = $state();
  const work = new Work();
  const chosen = $derived(tickets.filter(({ id }) => chosenIds.includes(id)));
  const prices = $derived(pricesOf(order));
  const body = $derived({ tickets: chosen.map(({ id }) => id), ...(fund ? { donate_to: fund } : {}) });
  const isDonation = $derived(!!fund || preset === 'donation');
  const preview = new Preview(() => (chosen.length ? { order: order.id, body, headers } : undefined));
  const losesFees = $derived((chosen.length ? chosen : tickets).some(keepsFees));
  /** Tickets that have not been paid for are given back, not refunded. */
  const invoiced = $derived(order.unpaid ? paying : undefined);
  const action = $derived.by(() => {
    if (!chosen.length) return invoiced?.tell('unpaid.return') ?? t('return.none');
    if (isDonation) return t('return.donation', { n: chosen.length });
    if (preset && asGift) return t('return.credit', { n: chosen.length });
    return invoiced?.tell('unpaid.return.do', { n: chosen.length }) ?? t('return.do', { n: chosen.length });
  });
  const problem = $derived.by(() => {
    const refused = work.problem ?? preview.problem;
    if (refused?.reason === 'nothing-to-donate' || refused?.reason === 'fund-closed')
      return { code: 'return.donation', status: refused.status };
    if (!refused?.reason?.startsWith('companion-')) return refused;
    return { code: invoiced || asGift ? 'return.companion' : 'refund.companion', status: refused.status };
  });
  onMount(() => {
    heading?.focus();
    if (mayDonate(order) && (!preset || preset === 'donation')) void loadFunds();
  });

  async function loadFunds(): Promise<void> {
    await offers.loadFunds(order.organization);
    // A buyer who has asked to donate need not pick the only fund.
    if (preset && offers.funds?.length === 1) fund = offers.funds[0]?.id;
  }

  function donateTo(id: string | undefined): void {
    [fund, asGift, work.problem] = [id, false, undefined];
  }

  async function refund(): Promise<void> {
    const wanted = { ...body, ...(asGift ? { to_gift_voucher: true } : {}) } as Schemas['RefundBody'];
    const params = { path: { order: order.id } };
    await onrefunded(await given(client.POST('/api/v1/orders/{order}/refunds', { params, headers, body: wanted })));
  }
</script>

<fieldset class="note stack no-print" aria-labelledby="refund-title">
  <h2 id="refund-title" tabindex="-1" bind:this={heading}>
    {invoiced?.tell('unpaid.return.which') ??
      t(preset && preset !== 'refund' ? `return.${preset}.which` : 'return.which')}
  </h2>
  {#each tickets as ticket (ticket.id)}
    {const price = $derived(prices.get(ticket.id))}
    {const notes = $derived(seatNotes(ticket.seat ?? {}))}
    <label class="check">
      <input
        type="checkbox"
        value={ticket.id}
        bind:checked={
          () => chosenIds.includes(ticket.id),
          (on) => (chosenIds = on ? [...chosenIds, ticket.id] : chosenIds.filter((id) => id !== ticket.id))
        }
        onchange={() => (work.problem = undefined)}
      />
      <span>
        <Exact text={nameOf(ticket)} />
        {#if notes}<strong>({notes})</strong>{/if}<br />
        <span class="small dim">
          <Exact text={[typeOf?.(ticket), price && money(price)].filter(Boolean).join(' · ')} />
        </span>
        {#if ticket.holder}<br /><span class="small">{t('ticket.passed', { name: ticket.holder.name })}</span>{/if}
      </span>
    </label>
  {/each}
  <div role="status">
    {#each chosen as { id, holder } (id)}
      {#if holder}<p class="note warn small">{t('return.transferred', { name: holder.name })}</p>{/if}
    {/each}
    {#if !problem && losesSpace(order, chosen)}<p class="note warn small">{t('return.space')}</p>{/if}
    <p class="small">
      {#if invoiced && order.unpaid}
        {losesFees ? invoiced.tell('deducting.fees') : ''}
        {#if preview.amount}<invoiced.InvoiceEffect amount={preview.amount} unpaid={order.unpaid} />{/if}
      {:else}
        {#if preview.amount && preview.deducted}
          <Filled text={t('return.charged_back')} sum={money({ ...preview.amount, amount: preview.deducted })} />
        {:else if !isDonation && !problem}{t(losesFees ? 'return.fees' : 'return.all')}{/if}
        {#if preview.amount}<strong data-preview>
            <Filled
              text={t(isDonation ? 'return.donation.sum' : asGift ? 'return.credit.sum' : 'return.sum')}
              sum={money({ ...preview.amount, amount: preview.amount.amount - preview.deducted })}
            />
          </strong>{/if}
      {/if}
    </p>
    {#if preview.amount && showsLines(order)}
      {#await import('$domain/order-lines/RefundLinesNotice.svelte') then { default: InRefund }}
        <InRefund {order} tickets={body.tickets} lines={preview.lines} />
      {/await}
    {/if}
  </div>
  {#if order.total.amount && !order.unpaid}
    {#if !preset}
      <label class="check">
        <input type="checkbox" bind:checked={asGift} onchange={() => (fund = undefined)} />
        {t('return.gift')}
      </label>
    {/if}
    {#each offers.funds ?? [] as { id, name } (id)}
      <label class="check">
        <input type="checkbox" bind:checked={() => fund === id, (isTicked) => donateTo(isTicked ? id : undefined)} />
        {t('return.donate', { fund: name })}
      </label>
    {/each}
    {#if fund}<p class="small">{t('return.donate.more')}</p>
    {:else if asGift && preview.deducted !== preview.amount?.amount}<p class="small">{t('return.gift.more')}</p>
    {:else if paying && order.payments.some(({ kind }) => kind === 'gift')}<p class="small">
        {paying.tell('return.first')}
      </p>{/if}
  {/if}
  {#if problem}<ProblemBox {problem} />{/if}
  <p class="row">
    <button
      class="button main"
      type="button"
      disabled={!chosen.length || work.busy || (isDonation && !fund)}
      onclick={() => work.do(refund)}
    >
      {action}
    </button>
    <button class="button quiet" type="button" onclick={oncancel}>{t('return.not')}</button>
  </p>
</fieldset>
