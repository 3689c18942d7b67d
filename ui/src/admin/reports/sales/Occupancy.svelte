<!-- How full each date is: a table with a bar in every row. -->
<script lang="ts">
  import { dayShort, percent } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import { type Entry, timesOf } from '$admin/catalogue/showtimes/slot-days';
  import type { Listed } from '$admin/shared/showtimes/programme';
  import { filled, seatsOf } from '$admin/catalogue/programme/ways';
  import { may } from '$admin/shared/session/session.svelte';
  import { word } from 'texts:admin-sales';

  let { title, dates, link }: { title: string; dates: Entry[]; link: (date: Listed) => string } = $props();
  const AT_FIRST = 6;
  let all = $state(false);
</script>

<section class="card" aria-labelledby="occupancy">
  <header><h2 id="occupancy">{title}</h2></header>
  {#if dates.length}
    <div class="table-scroll">
      <table class="list-table cards">
        <thead><tr><th scope="col">{word('sales.date')}</th><th scope="col">{word('sales.event')}</th><th scope="col" class="n">{word('sales.sold')}</th><th scope="col">{word('sales.occupancy')}</th></tr></thead>
        <tbody>
          {#each all ? dates : dates.slice(0, AT_FIRST) as date (date.id)}
            {@const [zone, share] = [date.zone ?? 'UTC', filled(date)]}
            <tr data-date={date.id}>
              <th scope="row" class="whole"><a href={link(date)}>{dayShort(date.starts_at, zone)}, <Exact text={timesOf(date.slots ?? [date])} /></a></th>
              <td>{date.title}</td>
              <td class="n">{word('sales.of', { sold: date.places.sold, all: seatsOf(date.places) })}{#if date.reserved}<span class="dim" data-reserved>, {word('sales.reserved', { n: date.reserved })}</span>{/if}</td>
              <td class="whole share"><div><svg aria-hidden="true"><rect width="{share}%" height="100%" /></svg><span class="n">{percent(share / 100)}</span></div></td>
            </tr>
          {/each}
        </tbody>
      </table>
    </div>
    {#if dates.length > AT_FIRST}<footer><button class="button quiet" type="button" aria-expanded={all} onclick={() => (all = !all)}>{word(all ? 'sales.fewer' : 'sales.more', { n: dates.length })}</button></footer>{/if}
  {:else}
    <div class="empty"><p>{word('sales.upcoming.none')}</p>{#if may('manage')}<a class="button" href="/admin/programme">{word('sales.programme')}</a>{/if}</div>
  {/if}
</section>

<style>
  table { inline-size: 100%; }
  th { white-space: nowrap; }
  @media (min-width: 73.76em) { .share { inline-size: 35%; } }
  .share div { display: grid; grid-template-columns: minmax(3rem, 1fr) 5ch; align-items: center; gap: var(--s2); }
  svg { inline-size: 100%; block-size: 0.625rem; border-radius: 1px; background: var(--hair); fill: var(--accent); }
</style>
