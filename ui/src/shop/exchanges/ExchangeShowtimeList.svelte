<!-- The dates that tickets can move to. Choosing one holds the proposed seats. -->
<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import { client, given, type Schemas } from '$lib/api/client';
  import { every } from '$lib/api/every';
  import { type Problem, problemOf } from '$lib/api/problem';
  import { ahead, date, dayAndTime, money } from '$lib/i18n/format';
  import { t } from 'texts:exchange';
  import Filled from '$lib/components/Filled.svelte';
  import ProblemBox from '$lib/components/ProblemBox.svelte';
  import { Work } from '$lib/components/work.svelte';
  import { go } from '$lib/navigation/router.svelte';
  import { asDay } from '$domain/showtimes/slots';
  import type { Booking } from './booking';
  import ExchangeShowtimeRow from './ExchangeShowtimeRow.svelte';
  import { keepDay, queryValue, queueLink, stepLink } from './step-links';
  import ExchangeSlotPicker from './ExchangeSlotPicker.svelte';
  import { explained } from './exchange-text';

  type Proposal = Schemas['ExchangeProposal'];
  let { booking }: { booking: Booking } = $props();
  const { draft, terms, showtime, tickets } = $derived(booking);
  const zone = $derived(showtime.zone ?? 'UTC');
  const event = $derived(queryValue('event') ?? showtime.event);
  const ids = $derived(tickets.map(({ id }) => id).join());

  let otherEvents: Schemas['FoundEvent'][] = $state.raw([]);
  const firstDay = $derived(asDay(queryValue('date')) ?? '');
  /** The event whose dates are time slots, once that is known. */
  let timed = $state('');
  let proposals: Proposal[] | undefined = $state.raw();
  let cursor: string | undefined = $state();
  let hasManyDates = $state(false);
  let problem: Problem | undefined = $state.raw();
  let chosen = $state('');
  let requests = 0;
  const holding = new Work();
  const monthOf = ({ starts_at, zone }: Proposal) => date(starts_at, zone, { month: 'long', year: 'numeric' });
  const months = $derived([...new Set(proposals?.map(monthOf))]);
  const from = $derived.by(() => {
    const midnight = Date.parse(firstDay);
    return midnight > 0 ? new Date(midnight - ahead(midnight, zone)).toISOString() : undefined;
  });

  const hasTimedEntry = async (event: string) =>
    (await given(client.GET('/api/v1/events/{event}', { params: { path: { event } } }))).timed_entry;

  async function load(after?: string): Promise<void> {
    const request = ++requests;
    const params = { path: { order: draft.order }, query: { tickets: ids, event, from, cursor: after } };
    const { headers, released } = draft;
    problem = undefined;
    try {
      const isTimed = event === showtime.event ? showtime.timed_entry : await hasTimedEntry(event);
      if (request !== requests) return;
      timed = isTimed ? event : '';
      if (isTimed) return;
      await released;
      const page = await given(client.GET('/api/v1/orders/{order}/exchanges/proposals', { params, headers }));
      if (request !== requests) return;
      proposals = [...((after && proposals) || []), ...page.items.filter(({ current }) => !current)];
      cursor = page.next_cursor ?? undefined;
      hasManyDates ||= !!cursor;
    } catch (error) {
      if (request === requests) problem = problemOf(error);
    }
  }
  $effect(() => {
    void [ids, event, from];
    proposals = cursor = undefined;
    void untrack(load);
  });

  onMount(async () => {
    if (!terms.any_event) return;
    const { id: own, organization } = booking.event;
    // The event's own dates can be chosen without this list.
    const found = await every((page) =>
      given(client.GET('/api/v1/search', { params: { query: { ...page, organization } } })),
    ).catch(() => []);
    otherEvents = found.filter(({ id }) => id !== own);
  });

  async function choose(to: string, find: () => Promise<Proposal['hold']>): Promise<void> {
    if (holding.busy) return;
    const [current, change, old] = [draft, showtime.id, tickets];
    const link = stepLink({ change, to });
    chosen = to;
    await holding.do(async () => {
      const hold = await find();
      if (hold) await current.holdPlaces(to, hold, old);
    });
    if (current.isClosed) return;
    if (!holding.problem) go(link);
    else if (holding.problem.code === 'queue-required') go(queueLink(change, to));
  }
  const reveal = (alert: HTMLElement) => alert.scrollIntoView({ block: 'nearest' });
</script>

<div class="stack">
  {#if otherEvents.length}
    <div class="field">
      <label for="change-event">{t('change.event')}</label>
      <select
        id="change-event"
        bind:value={() => event, (id) => go(stepLink({ change: showtime.id, event: id }), true)}
      >
        <option value={showtime.event}>{booking.event.title}</option>
        {#each otherEvents as { id, title } (id)}<option value={id}>
            {title.map(({ text }) => text).join('')}
          </option>{/each}
      </select>
    </div>
  {/if}
  {#if timed === event}
    {#key event}<ExchangeSlotPicker
        {booking}
        {event}
        busy={holding.busy ? chosen : undefined}
        onchoose={choose}
      />{/key}
    {#if holding.problem}<div {@attach reveal}><ProblemBox problem={explained(holding.problem, true)} /></div>{/if}
  {:else if hasManyDates || firstDay}
    <label class="field">
      <span>{t('change.from')}</span>
      <input type="date" value={untrack(() => firstDay)} onchange={(e) => keepDay(e.currentTarget.value)} />
    </label>
  {/if}
  {#each months as month (month)}
    <h2>{month}</h2>
    <ol class="plain">
      {#each proposals?.filter((one) => monthOf(one) === month) ?? [] as proposal (proposal.showtime)}
        {const isChosen = $derived(chosen === proposal.showtime)}
        <li data-date={proposal.showtime}>
          <ExchangeShowtimeRow
            {proposal}
            isCredit={terms.lower_price === 'credit'}
            isBusy={isChosen && holding.busy}
            isInSeason={booking.seasonDates.has(proposal.showtime)}
            needsSpace={booking.spaces > 0}
            onchoose={() => choose(proposal.showtime, () => Promise.resolve(proposal.hold))}
          />
          {#if isChosen && holding.problem}
            <ProblemBox problem={explained(holding.problem)} />
            <p>
              <a class="button small" href={stepLink({ change: showtime.id, to: chosen })}>{t('change.other')}</a>
            </p>
          {/if}
        </li>
      {/each}
    </ol>
  {:else}
    {#if !problem && !cursor && timed !== event}<p role="status">
        {proposals ? t('change.no_dates') : t('holding')}
      </p>{/if}
  {/each}
  {#if problem}<ProblemBox problem={explained(problem)} retry={() => load(cursor)} />
  {:else if cursor}<button class="button" type="button" onclick={() => load(cursor)}>{t('change.more')}</button>{/if}
  <p class="small dim" data-exchange-terms>
    {#if tickets.length > 1 && timed !== event}{t('change.amounts', { n: tickets.length })}{/if}
    <Filled text={t(terms.fee.amount ? 'change.fee' : 'change.free')} fee={money(terms.fee)} />
    {#if terms.lower_price === 'keep'}{t('change.how.kept')}{/if}
    {#if terms.until}<Filled text={t('change.until')} when={dayAndTime(terms.until, zone)} />{/if}
  </p>
</div>

<style>
  h2 {
    font-size: var(--t-l);
  }
  li {
    border-block-start: 1px solid var(--hair);
  }
</style>
