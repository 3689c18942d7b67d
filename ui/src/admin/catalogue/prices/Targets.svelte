<!-- Which dates the prices above are for, and which have others. -->
<script lang="ts">
  import { date, money } from '$lib/i18n/format';
  import Filled from '$lib/components/Filled.svelte';
  import Exact from '$lib/components/Exact.svelte';
  import { grouped } from '$lib/components/group-by';
  import { byEntry, ticks, timesOf, toggled } from '$admin/catalogue/showtimes/slot-days';
  import type { Showtime } from '$admin/catalogue/showtimes/series';
  import { keyOf } from './sheet';
  import { word } from 'texts:admin-prices';

  /** `of` is the date whose prices are shown; others can be chosen if they are on the same plan. `titles` names their events, if there are several. */
  type Props = { titles: Map<string, string>; dates: Showtime[]; of: Showtime; isAlike: (date: Showtime) => boolean; some: boolean; chosen: ReadonlySet<string>; busy: boolean; onshow: (date: Showtime) => void };
  let { titles, dates, of, isAlike, some = $bindable(), chosen = $bindable(), busy, onshow }: Props = $props();
  const alike = $derived(dates.filter(isAlike).length);
  const shown = $derived(keyOf(of));

  const rows = $derived(byEntry(dates).flatMap((slots) => [...grouped(slots, (one) => keyOf(one) + isAlike(one)).values()]));
  const named = ([one, ...more]: [Showtime, ...Showtime[]]) => `${date(one.starts_at, one.zone ?? 'UTC', { weekday: 'short', day: 'numeric', month: 'short', year: 'numeric' })}, ${timesOf([one, ...more])}`;
  const lowest = (one: Showtime) => one.prices.filter((price) => one.price_tiers.some((tier) => tier.id === price.tier && tier.categories.length)).flatMap((price) => price.from ?? []).sort((a, b) => a.amount - b.amount)[0];
</script>

<section class="card" aria-labelledby="for">
  <header><h2 id="for">{word('prices.dates')}</h2><span class="dim">{word('prices.keep')}</span></header>
  <fieldset class="filters"><legend class="vh">{word('prices.dates')}</legend>
    <label class="check"><input type="radio" name="for" checked={!some} onchange={() => (some = false)} />{word('prices.all', { n: alike })}</label>
    <label class="check"><input type="radio" name="for" checked={some} onchange={() => (some = true)} />{word('prices.some')}</label></fieldset>
  <!-- svelte-ignore a11y_no_noninteractive_tabindex: whoever has a keyboard alone scrolls it -->
  <div class="table-scroll" tabindex="0" role="group" aria-labelledby="for">
    <table class="list-table cards">
      <thead><tr>{#if some}<td></td>{/if}<th scope="col">{word('prices.date')}</th><th scope="col">{word('prices.now')}</th><td></td></tr></thead>
      <tbody>
        {#each rows as row (row[0].id)}
          {@const [one, ids] = [row[0], row.map(({ id }) => id)]}
          {@const same = isAlike(one) && keyOf(one) === shown}
          {@const from = lowest(one)}
          <tr aria-selected={some && chosen.has(one.id)} data-date={one.id}>
            {#if some}<td><input type="checkbox" aria-label={word('prices.choose', { date: named(row) })} disabled={!isAlike(one)} {...ticks(isAlike(one) ? chosen : new Set(), ids)} onchange={() => (chosen = toggled(chosen, ids))} /></td>{/if}
            <th scope="row"><Exact text={named(row)} />{#if titles.size}<span class="small dim title">{titles.get(one.event)}</span>{/if}</th>
            <td class="grow" data-same={same}>{#if same}{word(from ? 'prices.same' : 'prices.not-yet')}{:else}<span class="tag warn">{word(isAlike(one) ? 'prices.other' : one.unnumbered ? 'prices.other.room' : 'prices.other.plan')}</span>{/if}{#if from}{' '}<span class="dim"><Filled text={word('prices.from')} price={money(from, true)} /></span>{/if}</td>
            <td>{#if !same}<span class="acts"><button type="button" disabled={busy} aria-label={word('prices.show.of', { date: named(row) })} onclick={() => onshow(one)}>{word('prices.show')}</button></span>{/if}</td>
          </tr>
        {/each}
      </tbody>
    </table>
  </div>
</section>

<style>
  .list-table { inline-size: 100%; }
  th[scope='row'] { white-space: nowrap; }
  .title { display: block; font-weight: 400; white-space: normal; }
  .filters { border: 0; border-block-end: 1px solid var(--hair); margin: 0; }
</style>
