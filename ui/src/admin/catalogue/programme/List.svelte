<!-- The dates as a table: the day stands at its first one only. -->
<script lang="ts">
  import { date as shown, dayShort, money } from '$lib/i18n/format';
  import { language } from '$lib/i18n/words.svelte';
  import Exact from '$lib/components/Exact.svelte';
  import { pending } from '$admin/catalogue/showtime-changes/pending.svelte';
  import PendingTag from '$admin/catalogue/showtime-changes/PendingChangeBadge.svelte';
  import { type Entry, idsOf, ticks, timesOf, toggled } from '$admin/catalogue/showtimes/slot-days';
  import type { Listed } from '$admin/shared/showtimes/programme';
  import { dayOf, playsToday } from './months';
  import { filled, seatsOf, standing, type Standing, ways } from './ways';
  import { word } from 'texts:admin-programme';

  type Props = { dates: Entry[]; chosen: ReadonlySet<string>; at: number; plans: Record<string, string[]>; onchoose: (ids: string[]) => void; onsale: (date: Listed) => void; onmore: (date: Listed, event: MouseEvent) => void };
  let { dates, chosen, at, plans, onchoose, onsale, onmore }: Props = $props();
  /** What is not as it should be has a colour besides its word. */
  const LOOKS: Partial<Record<Standing, string>> = { draft: 'plain', hidden: 'warn', full: 'ok', closed: 'plain', postponed: 'warn', cancelled: 'bad' };
  const n = (value: number) => new Intl.NumberFormat(language()).format(value);
  /** A house with one stage knows where. */
  const where = $derived(new Set(dates.map((date) => date.venue)).size > 1);
  const ids = $derived(dates.flatMap(idsOf));
  const toggle = (some: string[]) => onchoose([...toggled(chosen, some)]);
</script>

<div class="table-scroll">
  <table class="list-table cards">
    <thead><tr>
      <th><label class="hit"><input type="checkbox" aria-label={word('programme.choose.all')} {...ticks(chosen, ids)} onchange={() => toggle(ids)} /><span class="every" aria-hidden="true">{word('programme.choose.all')}</span></label></th>
      <th scope="col" aria-sort="ascending">{word('programme.date')}</th><th scope="col" class="n">{word('programme.time')}</th><th scope="col">{word('programme.event')}</th>
      <th scope="col" class="n">{word('programme.sold')}</th><td></td><th scope="col" class="n wide-only">{word('programme.takings')}</th><th scope="col">{word('programme.state')}</th><th scope="col"><span class="vh">{word('programme.goto')}</span></th>
    </tr></thead>
    <tbody>
      {#each dates as date, i (date.id)}
        {@const zone = date.zone ?? 'UTC'}
        {@const [day, is] = [dayShort(date.starts_at, zone), standing(date, at)]}
        {@const first = dayOf(date) !== (dates[i - 1] && dayOf(dates[i - 1] as Listed))}
        {@const when = `${day}, ${timesOf(date.slots ?? [date])}`}
        {@const all = ways(date, at, plans[date.plan ?? ''])}
        <!-- What there is to do takes the room of the others. -->
        {@const on = all[0]?.name === 'programme.sell' || all[0]?.name === 'programme.slots' || all[0]?.name === 'programme.house' ? all : all.slice(0, 1)}
        <tr class:first class:past={is === 'over'} data-date={date.id} data-state={is} aria-selected={chosen.has(date.id)}>
          <td><label class="hit"><input type="checkbox" aria-label={word('programme.choose', { title: date.title, when })} {...ticks(chosen, idsOf(date))} onchange={() => toggle(idsOf(date))} /></label></td>
          <td class="date"><span class:again={!first}>{#if playsToday(date, at)}<span class="today">{word('programme.today')}</span> {shown(date.starts_at, zone, { day: 'numeric', month: 'short' })}{:else}{day}{/if}</span></td>
          <td class="n"><Exact text={timesOf(date.slots ?? [date])} /></td>
          <th scope="row" class="grow"><a href="/admin/event/{date.event}" class={is === 'cancelled' ? 'gone' : undefined}>{date.title}</a>{#if where}{' '}<span class="small dim venue">{date.venue_name}</span>{/if}</th>
          <td class="n">{is === 'draft' ? '–' : n(date.places.sold)}</td>
          <td class="dim of"><span class="all">{word('programme.of', { n: seatsOf(date.places) })}</span>{#if is !== 'draft' && is !== 'cancelled'}<span class="fill" style:--part="{filled(date)}%" aria-hidden="true"></span>{/if}{#if date.reserved}<div class="small" data-reserved>{word('programme.reserved', { n: date.reserved })}</div>{/if}</td>
          <td class="n wide-only">{#if date.takings && is !== 'draft'}<Exact text={money(date.takings, true)} />{:else}–{/if}</td>
          <td class="state">{#if pending.showtimes[date.id]}<PendingTag id={date.id} />{:else if LOOKS[is]}<span class="tag {LOOKS[is]}">{word(`programme.is.${is}`)}</span>{:else}{word(`programme.is.${is}`, { day: date.on_sale_from ? dayShort(date.on_sale_from, zone) : '' })}{/if}</td>
          <td class="to"><span class="acts">
            {#if on[0]?.name === 'programme.house'}<span class="none" aria-hidden="true">{word('programme.sell')}</span>{/if}
            {#each on as way (way.name)}<a href={way.href} aria-label="{word(way.name, { n: way.n ?? 0 })}: {date.title}, {when}">{word(way.name, { n: way.n ?? 0 })}</a>{/each}
            {#if !all.length}<button type="button" aria-label="{word('programme.ask.on_sale')}: {date.title}, {when}" onclick={() => onsale(date)}>{word('programme.ask.on_sale')}</button>{/if}
            <button type="button" popovertarget="ways" aria-label="{word('programme.more')}: {date.title}, {when}" onclick={(e) => onmore(date, e)}>{word('programme.more')}</button>
          </span></td>
        </tr>
      {/each}
    </tbody>
  </table>
</div>

<style>
  .list-table tbody tr > * { border-block-end: 0; }
  .list-table tbody tr.first > * { border-block-start: 1px solid var(--hair); }
  .list-table tbody tr:first-child > * { border-block-start: 0; }
  .list-table tbody tr:focus-within { box-shadow: inset 3px 0 var(--accent); }
  .date { font-weight: 600; white-space: nowrap; }
  .today { color: var(--accent); }
  .of { white-space: nowrap; padding-inline-start: 0 !important; }
  .of .all { display: inline-block; min-inline-size: 4rem; }
  .venue { display: inline-block; font-weight: 400; }
  @media (min-width: 73.76em) { th.grow { inline-size: auto; min-inline-size: 14rem; } .state { min-inline-size: 7rem; } .to { min-inline-size: 17.5rem; } }
  @media (min-width: 87.01em) { th.grow { min-inline-size: 16rem; } }
  @media (max-width: 94em) { .acts { flex-wrap: wrap; } }
  th > a:not(.gone) { text-decoration: none; }
  th > a:hover { text-decoration: underline; }
  .none { visibility: hidden; padding-inline: var(--s2); font-weight: 550; }
  .past { color: var(--ink-2); }
  .tag.plain { background: var(--soft); color: var(--ink-2); }
  .hit { display: grid; place-items: center; inline-size: var(--item); block-size: var(--item); margin: -4px -6px; cursor: pointer; }
  input { inline-size: 1rem; block-size: 1rem; }
  .every { display: none; }
  @media (min-width: 73.76em) { .again { position: absolute; clip-path: inset(50%); } }
  /* Bars go below their numbers where there is no room beside them. */
  @media (max-width: 90em) { .list-table :is(td, th) { padding-inline: var(--s2); } .fill { display: block; inline-size: 3rem; block-size: 3px; } .of .all { min-inline-size: 0; } .acts :is(a, button), .none { padding-inline: 5px; } }
  /* On a tablet and a phone each date has two lines, or three. */
  @media (max-width: 73.75em) {
    table, tbody { display: block; }
    thead, thead tr { display: flex; position: static; clip-path: none; padding: 0; border: 0; }
    thead tr { padding-inline: var(--s4); border-block-end: 1px solid var(--hair); }
    thead tr > :not(:first-child), .none { display: none; }
    thead tr, thead th { inline-size: 100%; }
    thead th { padding: 0 !important; border: 0 !important; block-size: auto; }
    thead .hit { display: flex; align-items: center; gap: var(--s3); inline-size: auto; margin-block: 0; padding-inline-start: calc(var(--item) / 2 - 0.5rem); }
    .every { display: inline; }
    tbody tr { display: flex; flex-wrap: wrap; align-items: center; justify-content: start; gap: var(--s1) var(--s4); padding: var(--s2) var(--s4); border-block-end: 1px solid var(--hair); }
    tbody tr > * { display: block; block-size: auto; border: 0 !important; padding: 0 !important; }
    th.grow { flex: 1 1 19rem; inline-size: auto; }
    .to { flex-basis: 100%; }
    .acts { flex-wrap: wrap; margin-inline-start: calc(-1 * var(--s2)); }
  }
  @media (max-width: 40em) { th.grow { flex-basis: 100%; } }
</style>
