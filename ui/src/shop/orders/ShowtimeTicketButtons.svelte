<!-- What can be done with the tickets for one show, under its card. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { save } from '$lib/components/download';
  import ProblemBox from '$lib/components/ProblemBox.svelte';
  import { Work } from '$lib/components/work.svelte';
  import { t } from 'texts:order+tickets';
  import type { OpenOrder } from './open-order.svelte';

  type Order = Schemas['Order'];
  type Form = 'refund' | 'resale' | 'extras';
  type Props = {
    open: OpenOrder;
    order: Order;
    showtime: Schemas['Showtime'];
    onrefunded: (order: Order) => Promise<void>;
  };
  let { open, order, showtime, onrefunded }: Props = $props();
  const work = new Work();
  let form: Form | undefined = $state();
  let opener: HTMLElement | undefined;
  const { changes, paying, options, headers, placeOf: nameOf } = $derived(open);
  const valid = $derived(open.valid.filter((ticket) => ticket.showtime === showtime.id && !open.isInSeason(ticket)));
  const usable = $derived(valid.filter((ticket) => open.isUsable(ticket)));
  const outside = $derived(usable.filter(({ inside_since }) => !inside_since));
  const returnable = $derived(valid.filter((ticket) => open.isReturnable(ticket)));
  const refundLabel = $derived(paying && order.unpaid ? paying.tell('unpaid.return') : t('return'));
  const hasUsedUpExchanges = $derived(
    !open.allows('exchange', showtime, valid) &&
      valid.some(({ id }) => options?.[id]?.exchange_refused === 'too-many-exchanges'),
  );

  function download(path: string, accept: string, extension: string): Promise<void> {
    const url = `/api/v1/orders/${order.id}/${path}${open.hasSeveral ? `?showtime=${showtime.id}` : ''}`;
    const name = `${open.events[showtime.event]?.title ?? 'tickets'}.${extension}`;
    return work.do(() => save(url, { ...headers, accept }, name));
  }
  function close(): void {
    form = undefined;
    opener?.focus();
  }
  async function showRefunded(refunded: Order): Promise<void> {
    await onrefunded(refunded);
    form = undefined;
  }
  async function showPassed(ticket: string, changed?: Order): Promise<void> {
    open.dropCode(ticket);
    if (changed) await open.show(changed);
    // What can be exchanged or resold has changed too.
    await open.load();
  }
</script>

{#snippet opens(kind: Form, label: string)}
  <button
    class="button small"
    type="button"
    aria-expanded={form === kind}
    onclick={({ currentTarget }) => ([form, opener] = [form === kind ? undefined : kind, currentTarget])}
  >
    {label}
  </button>
{/snippet}

<div class="actions no-print">
  {#if usable.length}
    <button
      class="button small"
      type="button"
      disabled={work.busy}
      onclick={() => download('tickets', 'application/pdf', 'pdf')}
    >
      {t('pdf')}
    </button>
    <button
      class="button small"
      type="button"
      disabled={work.busy}
      onclick={() => download('calendar.ics', 'text/calendar', 'ics')}
    >
      {t('calendar')}
    </button>
  {/if}
  {#if open.allowsExtras(showtime.id)}{@render opens(
      'extras',
      t(open.extrasAt(showtime.id).every(({ whole_event }) => whole_event) ? 'extras.add.plain' : 'extras.add'),
    )}{/if}
  {#if changes && open.allows('exchange', showtime, valid) && !open.allows('choice', showtime)}
    <a class="button small" href="/o/{order.id}?change={showtime.id}{open.token && `#${open.token}`}">
      {changes.t(
        showtime.timed_entry ? 'change.open.slot' : showtime.unnumbered ? 'change.open.tickets' : 'change.open',
      )}
    </a>
  {/if}
  {#if changes && open.allows('resale', showtime, valid)}{@render opens('resale', changes.t('resale.open'))}{/if}
  {#if returnable.length}{@render opens('refund', refundLabel)}{/if}
</div>
{#if work.problem}<ProblemBox problem={work.problem} />{/if}
{#if changes && hasUsedUpExchanges}<p class="small no-print">{changes.t('change.used_up')}</p>{/if}
{#if form === 'resale' && changes && options}
  <changes.ResaleForm
    {order}
    tickets={valid}
    {options}
    {headers}
    {nameOf}
    {refundLabel}
    onchanged={() => open.load()}
    onclose={close}
  />
{:else if form === 'extras'}
  {#await import('$shop/order-lines/buying/AddExtrasForm.svelte') then { default: AddExtras }}
    <AddExtras {open} {order} showtime={showtime.id} onclose={close} />
  {:catch}<ProblemBox problem={{ code: navigator.onLine ? 'unreachable' : 'offline', status: 0 }} />{/await}
{:else if form === 'refund'}
  {#await import('./RefundForm.svelte') then { default: RefundForm }}
    <RefundForm
      {order}
      tickets={returnable}
      {headers}
      {nameOf}
      typeOf={open.typeOf}
      keepsFees={open.keepsFees}
      {paying}
      onrefunded={showRefunded}
      oncancel={close}
    />
  {:catch}<ProblemBox problem={{ code: navigator.onLine ? 'unreachable' : 'offline', status: 0 }} />{/await}
{/if}
{#if outside.length && !open.keptAt}
  {#await import('$shop/ticket-transfers/PassOn.svelte') then { default: PassOn }}
    <PassOn
      {nameOf}
      tickets={outside.filter(({ holder }) => !holder)}
      hasTransferred={usable.some(({ holder }) => holder)}
      {headers}
      onpassed={showPassed}
    >
      {#each outside.filter(({ holder }) => holder) as ticket (ticket.id)}
        {#await import('$shop/ticket-transfers/TicketTakeBackButton.svelte') then { default: TakeBack }}
          <div class="row small">
            <span>{nameOf(ticket)}: {t('ticket.passed', { name: ticket.holder?.name ?? '' })}</span>
            <TakeBack {ticket} about={nameOf(ticket)} {headers} onchanged={() => open.load()} />
          </div>
        {/await}
      {/each}
    </PassOn>
  {/await}
{/if}

<style>
  .actions {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(100%, 10rem), 1fr));
    gap: var(--s2);
    margin-block: var(--s4) var(--s2);
  }
  .actions .button.small {
    padding-inline: var(--s2);
  }
</style>
