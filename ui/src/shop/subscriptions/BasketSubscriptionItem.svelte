<!-- A subscription in the basket: its season tickets, the dates with other seats, and all dates, folded. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { money } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import { byNumber, seatNotes } from '$domain/showtimes/rows';
  import { placesLine, textFor, typeOf, whenOf } from './subscription-text';
  import { t } from 'texts:subscriptions';

  type Dates = NonNullable<Schemas['Hold']['package']>['dates'];
  let { hold, dates }: { hold: Schemas['Hold']; dates: Dates } = $props();
  const seats = $derived(hold.package?.seats ?? []);
  const changed = $derived(dates.filter(({ places }) => places.some(({ substitute }) => substitute)));
  const notesOf = (places: { attributes?: string[] }[]) =>
    seatNotes({ attributes: places.flatMap(({ attributes }) => attributes ?? []) });
</script>

<ul class="plain">
  {#each [...seats].sort((a, b) => byNumber(a.label, b.label)) as seat (seat.season_ticket)}
    <li class="seat">
      <span>
        <strong><Exact text={placesLine([seat])} /></strong><br />
        <span class="small">
          {[textFor(hold.package, 'season.ticket'), typeOf(seat), seatNotes(seat)].filter(Boolean).join(' · ')}
        </span>
      </span>
      <span class="num"><Exact text={money(seat.price, true)} /></span>
    </li>
  {/each}
</ul>
<p class="small dim">{textFor(hold.package, 'season.held.fees')}</p>
{#if changed.length}
  <div class="note warn small" data-substitutes>
    <strong>{t('season.held.other', { n: changed.length })}</strong>
    <ul class="plain">
      {#each changed as date (date.showtime)}
        <li>
          {date.title}, <Exact
            text={whenOf(date)}
          />{#if date.venue_name !== dates.find((one) => !changed.includes(one))?.venue_name}, {date.venue_name}{/if}:
          <strong><Exact text={placesLine(date.places)} /></strong>
          {#if notesOf(date.places)}({notesOf(date.places)}){/if}
        </li>
      {/each}
    </ul>
  </div>
{/if}
<details class="small">
  <summary>{t('season.held.all', { n: dates.length })}</summary>
  <ol class="plain">
    {#each dates as date (date.showtime)}
      <li>
        <strong>{date.title}</strong><br /><Exact text={whenOf(date)} /><br />
        <span class="dim"><Exact text={placesLine(date.places)} /></span>
      </li>
    {/each}
  </ol>
</details>

<style>
  li {
    margin-block-start: var(--s2);
    line-height: 1.35;
  }
  .seat {
    display: flex;
    flex-wrap: wrap;
    justify-content: space-between;
    gap: 0 var(--s3);
  }
  .seat > :first-child {
    flex: 1 1 8rem;
  }
  p,
  .note {
    margin: 0;
  }
</style>
