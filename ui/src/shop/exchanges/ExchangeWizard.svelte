<!-- Changing the date, seats or type of an order's tickets, for one of its performances at a time. -->
<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import type { Schemas } from '$lib/api/client';
  import { dayAndTime, lastDay } from '$lib/i18n/format';
  import { sayIf } from '$lib/i18n/words.svelte';
  import { t } from 'texts:order+exchange';
  import { inLanguage } from '$lib/components/brand.svelte';
  import Exact from '$lib/components/Exact.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import { seatNotes } from '$domain/showtimes/rows';
  import { packageOf } from '$domain/orders/items';
  import ExchangeBackLink from './ExchangeBackLink.svelte';
  import { announce, type Booking } from './booking';
  import ExchangeShowtimeList from './ExchangeShowtimeList.svelte';
  import { Draft } from './draft.svelte';
  import GroupLimitNotice from './GroupLimitNotice.svelte';
  import { mostAtOnce } from './limits';
  import { orderLink, queryValue, stepLink } from './step-links';
  import { isPublished } from '$shop/showtimes/records';
  import { describe } from './places';
  import ExchangeTicketTypeStep from './ExchangeTicketTypeStep.svelte';
  import { feeFor, otherDates } from '$domain/exchanges/season-showtimes';
  import { attributesOf, spacesAmong } from './wheelchair-spaces';
  import ExchangeTargetStep from './ExchangeTargetStep.svelte';

  type Props = Pick<Booking, 'order' | 'showtime' | 'event' | 'finish'> & {
    token: string;
    options: Record<string, Schemas['TicketOptions']>;
    seasonTickets: Schemas['SeasonTicket'][];
  };
  let { order, showtime, event, finish, token, options, seasonTickets }: Props = $props();

  const draft = untrack(() => new Draft(order.id, token));
  let isRestored = $state(false);
  let showsTickets = $state(false);
  const [to, view] = $derived([queryValue('to'), queryValue('view')]);
  const zone = $derived(showtime.zone ?? 'UTC');
  /** A subscription's tickets and single ones for the same date have different rules, and are changed separately. */
  const valid = $derived.by(() => {
    const all = order.tickets.filter((one) => one.showtime === showtime.id && one.state === 'valid');
    const wanted = all.filter((one) => packageOf(order, one) === queryValue('season'));
    return wanted.length ? wanted : all;
  });
  const tickets = $derived(
    valid.filter(({ id }) => options[id]?.exchange && (valid.length === 1 || !draft.unticked.includes(id))),
  );
  const terms = $derived([...tickets, ...valid].map(({ id }) => options[id]?.exchange).find(Boolean));
  const hasChoice = $derived(valid.some(({ id }) => options[id]?.choice));
  const seasons = $derived(seasonTickets.filter(({ id }) => tickets.some((one) => one.season_ticket === id)));
  const exchangesMax = $derived(hasChoice || seasons.length ? Infinity : (event.exchanges?.max ?? 1));
  const isLastOfSeason = $derived(
    !hasChoice && seasons.some(({ exchanges }) => exchanges && exchanges.used + 1 >= exchanges.max),
  );
  const booking = $derived(
    terms && tickets.length
      ? {
          order,
          showtime,
          event,
          tickets,
          spaces: spacesAmong(order, tickets),
          options,
          terms: {
            ...terms,
            fee: { ...terms.fee, amount: feeFor(tickets, (id) => options[id]?.exchange?.fee.amount) },
          },
          exchangesMax,
          isLastOfSeason,
          seasonDates: otherDates(seasons, showtime.id),
          draft,
          finish,
        }
      : undefined,
  );
  const hasTypes = $derived(
    !seasons.length &&
      showtime.prices.some(
        (prices) => prices.ticket_types.length > 1 && tickets.some(({ tier }) => tier === prices.tier),
      ),
  );
  const refusalOf = (ticket = '') =>
    sayIf(`problem.change.${options[ticket]?.exchange_refused}`) ?? t('problem.change.not-exchangeable');
  const typeOf = ({ tier, ticket_type }: Schemas['Ticket']) =>
    showtime.price_tiers.find(({ id }) => id === tier)?.ticket_types?.find(({ id }) => id === ticket_type)?.name;

  onMount(() => {
    void draft.restore().then(() => {
      // Somebody who has changed some tickets comes back for those that they had left out.
      if (!tickets.length) draft.unticked = [];
      showsTickets = tickets.length < valid.length;
      isRestored = true;
    });
    return () => draft.close();
  });
  // This runs before the dates are asked for again, so that they can propose the same seats.
  $effect.pre(() => {
    if (isRestored && to !== untrack(() => draft.hold?.showtime)) untrack(() => draft.release());
  });
</script>

{#if !isRestored}
  <div class="skeleton wrap" aria-hidden="true"><div></div></div>
{:else if booking && to}
  {#key `${to} ${tickets.length}`}<ExchangeTargetStep {booking} id={to} isChoosing={view === 'seats'} />{/key}
{:else if booking && view === 'types'}
  <ExchangeTicketTypeStep {booking} />
{:else}
  <div>
    <section class="paper">
      <div class="wrap head">
        <ExchangeBackLink href={orderLink()} text={t('back.order')} />
        <h1 tabindex="-1" {@attach announce}>{t('change.title')}</h1>
        <p class="small">
          <strong>{event.title}</strong><br />
          <Filled text={t('change.booked')} when={dayAndTime(showtime.starts_at, zone) + lastDay(showtime)} /><br />
          <Exact text={describe(valid)} /><br />
          <Filled text={t('order.reference')} reference={order.booking_reference} />
        </p>
      </div>
    </section>
    <div class="wrap columns">
      {#if terms}
        <div>
          <!-- Other dates usually have the same limit. The next step checks that of the chosen one. -->
          {#if booking && tickets.length > mostAtOnce(showtime)}<GroupLimitNotice {booking} {showtime} />{/if}
          {#if valid.length > 1}
            <details bind:open={showsTickets}>
              <summary class="small" id="change-some">
                {tickets.length < valid.length
                  ? t('change.ticked', { n: tickets.length, all: valid.length })
                  : t('change.some')}
              </summary>
              <fieldset>
                <legend class="vh">{t('change.which')}</legend>
                {#each valid as ticket (ticket.id)}
                  {const isRefused = $derived(!options[ticket.id]?.exchange)}
                  {const notes = $derived(seatNotes({ attributes: attributesOf(order, ticket) }))}
                  <label class="check small">
                    <input
                      type="checkbox"
                      disabled={isRefused}
                      bind:checked={() => tickets.includes(ticket), (is) => draft.tick(ticket.id, is)}
                    />
                    <span>
                      <Exact text={describe([ticket])} /><br />
                      {#if notes}<strong>{notes}</strong><br />{/if}
                      <span class="dim">{isRefused ? refusalOf(ticket.id) : inLanguage(typeOf(ticket) ?? '')}</span>
                    </span>
                  </label>
                {/each}
              </fieldset>
            </details>
          {/if}
          {#if booking && showtime.state === 'on_sale' && isPublished(showtime, event)}
            <div class="chips">
              {#if tickets.some(({ seat }) => seat) || showtime.prices.length > 1}
                <a class="chip" href={stepLink({ change: showtime.id, to: showtime.id })}>
                  {t(
                    showtime.timed_entry
                      ? 'change.seats.slot'
                      : showtime.unnumbered
                        ? 'change.seats.tickets'
                        : 'change.seats',
                  )}
                </a>
              {/if}
              {#if hasTypes}
                <a class="chip" href={stepLink({ change: showtime.id, view: 'types' })}>{t('change.types')}</a>
              {/if}
            </div>
          {/if}
        </div>
        {#if booking}<ExchangeShowtimeList {booking} />{:else}<p role="status">{t('change.none')}</p>{/if}
      {:else}<p class="note warn">{refusalOf(valid[0]?.id)}</p>{/if}
    </div>
  </div>
{/if}

<style>
  .head {
    padding-block-end: var(--s5);
  }
  .head p {
    margin-block: var(--s3) 0;
  }
  .columns {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--s4) var(--s8);
    padding-block: var(--s3) var(--s7);
  }
  .check {
    margin-block-end: var(--s2);
  }
  @media (min-width: 62rem) {
    .columns {
      grid-template-columns: 20rem minmax(0, 42rem);
      padding-block-start: var(--s6);
    }
  }
</style>
