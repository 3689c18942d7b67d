<!-- One date of a season: what has become of its seats, whether the card works then, and what can still be done. -->
<script lang="ts">
  import { tick } from 'svelte';
  import { client, given, type Schemas } from '$lib/api/client';
  import { money, sum } from '$lib/i18n/format';
  import type { OpenOrder } from '$shop/orders/open-order.svelte';
  import { posterFile } from '$shop/orders/store-offline';
  import PassOn from '$shop/ticket-transfers/PassOn.svelte';
  import TicketTakeBackButton from '$shop/ticket-transfers/TicketTakeBackButton.svelte';
  import Exact from '$lib/components/Exact.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import ProblemBox from '$lib/components/ProblemBox.svelte';
  import { Work } from '$lib/components/work.svelte';
  import { seatNotes } from '$domain/showtimes/rows';
  import { labelsLine, placesLine, textFor, whenOf } from './subscription-text';
  import { type Evening, type Night, soldSeats } from './season-showtimes';
  import { t } from 'texts:subscriptions+tickets';

  type Order = Schemas['Order'];
  type Form = 'pass' | 'give' | 'refund' | 'extras';
  type Props = {
    open: OpenOrder;
    order: Order;
    night: Night;
    subscription: string;
    heading: 'h3' | 'h4';
    onrefunded: (order: Order) => Promise<void>;
  };
  let { open, order, night, subscription, heading, onrefunded }: Props = $props();
  const work = new Work();
  let form: Form | undefined = $state();
  let isTakenBack = $state(false);
  let title: HTMLElement | undefined = $state();
  let opener: HTMLElement | undefined;
  const { first, evenings, groups } = $derived(night);
  const { changes, options, headers, paying, placeOf: nameOf } = $derived(open);
  const showtime = $derived(open.showtimes[first.showtime]);
  const poster = $derived(posterFile(open.events[first.event]));
  const seat = $derived(order.season_tickets?.find((one) => one.package === subscription));
  const about = $derived(`${first.title}, ${whenOf(first)}`);
  const ticketsOf = (some: Evening[]) => order.tickets.filter(({ id }) => some.some(({ ticket }) => ticket === id));
  const valid = $derived(ticketsOf(evenings).filter(({ state }) => state === 'valid'));
  const own = $derived(valid.filter((one) => open.isUsable(one) && !one.holder && !one.inside_since));
  const movedOf = (some: Schemas['Ticket'][]) => soldSeats(some, order.history);
  const refundable = $derived(valid.filter((one) => open.isReturnable(one) && !options?.[one.id]?.choice));
  const allows = (what: 'exchange' | 'resale') => !!showtime && open.allows(what, showtime, own);
  const isAway = $derived(!evenings.some(({ status }) => ['upcoming', 'used', 'past'].includes(status)));

  function tagOf({ status, holder, exchanged_from: from, other_seat }: Evening): string {
    if (status === 'passed_on') return t('season.is.passed_on', { name: holder?.name ?? '' });
    if (status === 'returned') return t('season.is.returned');
    if (status !== 'upcoming' && status !== 'past') return t(`season.was.${status}`);
    if (from && from.showtime !== first.showtime) {
      const when = whenOf({ starts_at: from.starts_at, zone: first.zone });
      return t('season.is.changed', { when: from.title === first.title ? when : `${from.title}, ${when}` });
    }
    return other_seat ? t('season.is.other') : '';
  }
  function noteOf(evening: Evening, group: Evening[]): string {
    const { status, holder, paid, card_admits } = evening;
    const share = money(
      sum(
        group.map((one) => one.paid),
        paid.currency,
      ),
    );
    if (status === 'passed_on')
      return textFor(seat, 'season.note.passed_on', { name: holder?.name ?? '', n: group.length });
    if (status === 'returned' && ticketsOf(group).some(({ resale }) => resale === 'wanted_back'))
      return t('season.note.wanted_back');
    if (status === 'returned') return textFor(seat, 'season.note.returned', { sum: share, n: group.length });
    if (status === 'resold' || status === 'refunded' || status === 'postponed')
      return textFor(seat, `season.note.${status}`);
    if (status !== 'upcoming') return '';
    return !card_admits
      ? textFor(seat, 'season.own.ticket')
      : group.some(tagOf)
        ? textFor(seat, 'season.note.card')
        : '';
  }

  function toggle(wanted: Form, button: HTMLElement): void {
    [form, opener, isTakenBack] = [form === wanted ? undefined : wanted, button, false];
  }
  /** The button that opened a form may be gone once its work is done. */
  async function close(): Promise<void> {
    form = undefined;
    await tick();
    (opener?.isConnected ? opener : title)?.focus();
  }
  async function showPassed(ticket: string): Promise<void> {
    open.dropCode(ticket);
    await open.load();
  }
  async function showTakenBack(): Promise<void> {
    await open.load();
    [isTakenBack, opener] = [own.length > 0, undefined];
    await close();
  }
  const withdraw = (tickets: Schemas['Ticket'][]) =>
    work.do(async () => {
      try {
        for (const { id: ticket } of tickets)
          await given(client.DELETE('/api/v1/tickets/{ticket}/return', { params: { path: { ticket } }, headers }));
      } finally {
        await showTakenBack();
      }
    });
</script>

{#snippet opens(kind: Form, label: string)}
  <button
    class="button small"
    type="button"
    aria-label="{label}: {about}"
    aria-expanded={form === kind}
    onclick={({ currentTarget }) => toggle(kind, currentTarget)}
  >
    {label}
  </button>
{/snippet}

<li
  class={{ away: isAway }}
  data-night={first.showtime}
  data-show={open.singles.some((one) => one.showtime === first.showtime) ? undefined : first.showtime}
>
  <div class="about small">
    {#if poster}<img class="poster" src={poster} alt="" loading="lazy" />{/if}
    <div>
      <svelte:element this={heading} class="title" tabindex="-1" bind:this={title}>{first.title}</svelte:element>
      <p>
        <strong><Exact text={whenOf(first)} /></strong>{#if Object.keys(open.venues).length > 1}<br
          />{first.venue_name}{/if}
      </p>
      {#each groups as group, n (n)}
        {const evening = $derived(group.find(tagOf) ?? group[0] ?? first)}
        {const notes = $derived(seatNotes({ attributes: group.flatMap(({ attributes }) => attributes ?? []) }))}
        {const [tag, note] = $derived([tagOf(evening), noteOf(evening, group)])}
        {const moved = $derived(movedOf(ticketsOf(group).filter(({ resale }) => resale === 'offered')))}
        <p data-status={evening.status}>
          {#if tag}<span class={['tag', { warn: ['upcoming', 'cancelled', 'postponed'].includes(evening.status) }]}>
              {tag}
            </span><br />{/if}
          <Exact text={placesLine(group)} />{#if notes}{` (${notes})`}{/if}
          {#if moved.length}
            {const sold = $derived(labelsLine(moved.map((one) => one.sold)))}
            <br /><Filled text={t('season.note.moved')} {sold} seats={placesLine(moved)} />
          {/if}
          {#if note}<br /><span class="dim">{note}</span>{/if}
        </p>
      {/each}
      {#if own[0]}
        <a class="dim no-print" href="/t/{own[0].id}" aria-label="{t('season.show', { n: own.length })}: {about}">
          {t('season.show', { n: own.length })}
        </a>
      {/if}
    </div>
  </div>
  {#if !open.keptAt}
    {const passed = $derived(
      ticketsOf(evenings.filter(({ status }) => status === 'passed_on')).filter((one) => !one.inside_since),
    )}
    {const offered = $derived(ticketsOf(evenings).filter(({ resale }) => resale === 'offered'))}
    <div class="actions no-print">
      {#if allows('exchange')}
        <a
          class="button small"
          href="/o/{order.id}?change={first.showtime}&season={subscription}{open.token && `#${open.token}`}"
          aria-label="{t('season.change')}: {about}"
        >
          {t('season.change')}
        </a>
      {/if}
      {#if open.allowsExtras(first.showtime)}{@render opens(
          'extras',
          t(open.extrasAt(first.showtime).every(({ whole_event }) => whole_event) ? 'extras.add.plain' : 'extras.add'),
        )}{/if}
      {#if own.length}{@render opens('pass', t('season.pass'))}{/if}
      {#if allows('resale')}{@render opens('give', t('season.give'))}{/if}
      {#if refundable.length}{@render opens('refund', t('return'))}{/if}
      {#each passed as ticket (ticket.id)}
        <TicketTakeBackButton
          {ticket}
          place={evenings.length > 1 ? ticket.label : ''}
          {about}
          {headers}
          onchanged={showTakenBack}
        />
      {/each}
      {#if offered.length}
        {const label = $derived(t(passed.length ? 'season.withdraw.sale' : 'season.withdraw'))}
        <button
          class="button small"
          type="button"
          disabled={work.busy}
          aria-label="{label}: {about}"
          onclick={() => withdraw(offered)}
        >
          {label}
        </button>
      {/if}
    </div>
  {/if}
  <div class="forms no-print">
    {#if work.problem}<ProblemBox problem={changes?.explained(work.problem) ?? work.problem} />{/if}
    <div role="status">
      {#if isTakenBack && !work.problem}
        <p class="note good small">
          <Filled
            text={textFor(seat, movedOf(own).length ? 'season.taken.moved' : 'season.taken')}
            seats={placesLine(own)}
          />
        </p>
      {/if}
    </div>
    {#if form === 'pass'}
      <div class="note">
        <PassOn
          isBare
          tickets={own}
          more={textFor(seat, 'season.pass.more')}
          {nameOf}
          {headers}
          onpassed={showPassed}
        />
      </div>
    {:else if form === 'give' && changes && options}
      <changes.ResaleForm
        {order}
        tickets={own}
        {options}
        {headers}
        {nameOf}
        how={textFor(seat, 'season.give.more')}
        refundLabel={t('return')}
        onchanged={() => open.load()}
        onclose={close}
      />
    {:else if form === 'extras'}
      {#await import('$shop/order-lines/buying/AddExtrasForm.svelte') then { default: AddExtras }}
        <AddExtras {open} {order} showtime={first.showtime} onclose={close} />
      {:catch}<ProblemBox problem={{ code: navigator.onLine ? 'unreachable' : 'offline', status: 0 }} />{/await}
    {:else if form === 'refund'}
      {#await import('$shop/orders/RefundForm.svelte') then { default: RefundForm }}
        <RefundForm
          {order}
          tickets={refundable}
          {headers}
          {nameOf}
          typeOf={open.typeOf}
          keepsFees={open.keepsFees}
          {paying}
          onrefunded={(refunded) => ((form = undefined), onrefunded(refunded))}
          oncancel={close}
        />
      {:catch}<ProblemBox problem={{ code: navigator.onLine ? 'unreachable' : 'offline', status: 0 }} />{/await}
    {/if}
  </div>
</li>

<style>
  li {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 var(--s4);
    padding-block: var(--s4);
    border-block-start: 1px solid var(--hair);
  }
  .about {
    display: flex;
    flex: 1000 1 22rem;
    align-items: flex-start;
    gap: var(--s4);
    min-inline-size: 0;
    line-height: 1.4;
  }
  .about > div,
  .forms {
    flex: 1 1 100%;
    min-inline-size: 0;
  }
  .poster {
    flex: none;
    inline-size: 64px;
    aspect-ratio: 4 / 5;
    object-fit: cover;
    border-radius: var(--r-paper);
  }
  .away .poster {
    opacity: 0.45;
  }
  .title {
    margin: 0;
    font: 750 var(--t-l) / 1.15 var(--display);
    letter-spacing: -0.02em;
    outline: none;
  }
  .about p {
    margin: var(--s1) 0 0;
  }
  .about a {
    display: inline-block;
    padding-block: var(--s1);
  }
  .tag {
    margin-block-end: 2px;
    border-radius: var(--r-control);
  }
  .actions {
    display: flex;
    flex: 1 1 auto;
    flex-wrap: wrap;
    gap: var(--s2);
  }
  .actions > :global(.button.small) {
    flex: 1 1 auto;
    margin-block-start: var(--s2);
    padding-inline: clamp(0.5rem, 2vw, 1.1rem);
  }
</style>
