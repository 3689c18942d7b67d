<!-- All events of the house with what they sell from now on: also those without dates, which are in no month. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import { type Problem, problemOf } from '$lib/api/problem';
  import { date as shown, dayShort, time } from '$lib/i18n/format';
  import { language, say } from '$lib/i18n/words.svelte';
  import Exact from '$lib/components/Exact.svelte';
  import { type Listed, upcoming } from '$admin/shared/showtimes/programme';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { repeat } from '$admin/kit/repeat.svelte';
  import { organization } from '$admin/shared/session/session.svelte';
  import { finds, seasons, seats, sold, taken, takings } from './events';
  import { word } from 'texts:admin-programme';

  let { q, at }: { q: string; at: number } = $props();
  const READ_EVERY_MS = 60_000;
  const PAGE = 100;
  /** From here on a day says its year. */
  const FAR_MS = 300 * 86_400_000;

  let events: Schemas['Event'][] = $state.raw([]);
  let dates: Listed[] = $state.raw([]);
  let whole = $state(false);
  let problem: Problem | undefined = $state.raw();
  const all = $derived(seasons(events, dates, at));
  const found = $derived(all.filter((one) => finds(one, q)));
  const n = (value: number) => new Intl.NumberFormat(language()).format(value);

  const day = ({ starts_at: starts, zone }: Listed) => (Date.parse(starts) - at < FAR_MS ? dayShort(starts, zone ?? 'UTC') : shown(starts, zone ?? 'UTC', { day: 'numeric', month: 'short', year: 'numeric' }));

  async function load(): Promise<void> {
    const of = organization();
    try {
      const read: Schemas['Event'][] = [];
      for (let cursor: string | undefined, more = true; more; more = !!cursor) {
        const page = await given(client.GET('/api/v1/events', { params: { query: { limit: PAGE, ...(of ? { organization: of } : {}), ...(cursor ? { cursor } : {}) } } }));
        read.push(...page.items);
        cursor = page.next_cursor ?? undefined;
        if (!whole) events = [...read];
      }
      dates = await upcoming();
      [events, whole, problem] = [read, true, undefined];
    } catch (error) {
      problem = problemOf(error);
    }
  }
  repeat(READ_EVERY_MS, load);
</script>

{#if problem}<div class="in"><Refusal {problem} retry={load} /></div>{/if}
{#if found.length}
  <div class="table-scroll" aria-busy={!whole}>
    <table class="list-table cards stacked">
      <thead><tr><th scope="col">{word('programme.event')}</th><th scope="col">{word('programme.state')}</th><th scope="col">{word('programme.next.date')}</th><th scope="col" class="n wide-only">{word('programme.ahead')}</th><th scope="col" class="n">{word('programme.sold')}</th><td></td><th scope="col" class="n wide-only">{word('programme.takings')}</th><th scope="col"><span class="vh">{word('programme.goto')}</span></th></tr></thead>
      <tbody>
        {#each found as { event, dates } (event.id)}
          {@const [next, all] = [dates[0], seats(dates)]}
          <tr data-event={event.id}>
            <th scope="row" class="grow"><a href="/admin/event/{event.id}">{event.title}</a></th>
            <td>{#if event.state === 'published'}{word('programme.event.published')}{:else}<span class="tag plain">{word(event.state === 'archived' ? 'programme.event.archived' : 'programme.is.draft')}</span>{/if}</td>
            <td class="next">{#if next?.state === 'postponed'}{say('state.postponed')}{:else if next}{day(next)}, <Exact text={time(next.starts_at, next.zone ?? 'UTC')} />{:else if whole}<span class="dim">{word('programme.ahead.none')}</span>{/if}</td>
            <td class="n wide-only">{n(dates.length)}</td>
            <td class="n" data-name={word('programme.sold')}>{dates.length ? n(sold(dates)) : '–'}</td>
            <td class="dim of">{#if all}{word('programme.of', { n: all })}&nbsp;<span class="fill" style:--part="{Math.floor((taken(dates) / all) * 100)}%" aria-hidden="true"></span>{/if}</td>
            <td class="n wide-only"><Exact text={takings(dates, true) || '–'} /></td>
            <td><span class="acts">
              <a href="/admin/dates/{event.id}" aria-label="{word(next ? 'programme.dates' : 'programme.dates.add')}: {event.title}">{word(next ? 'programme.dates' : 'programme.dates.add')}</a>
              <a href="/admin/prices/{event.id}" aria-label="{word('programme.prices')}: {event.title}">{word('programme.prices')}</a>
              <a href="/admin/sales?event={event.id}" aria-label="{word('programme.sales')}: {event.title}">{word('programme.sales')}</a>
            </span></td>
          </tr>
        {/each}
      </tbody>
    </table>
  </div>
{:else if !whole}{#if !problem}<div class="in"><div class="skeleton" aria-hidden="true"><div></div><div></div></div></div>{/if}
{:else if all.length}<div class="empty"><h2>{word('programme.events.fits')}</h2><a class="button quiet" href="/admin/programme?view=events">{word('programme.events.all')}</a></div>
{:else}<div class="empty"><p>{word('programme.empty.first')}</p><a class="button main" href="/admin">{word('programme.first.start')}</a></div>{/if}

<style>
  th > a { text-decoration: none; }
  th > a:hover { text-decoration: underline; }
  .next, .of { white-space: nowrap; }
  .of { padding-inline-start: 0 !important; }
  .tag.plain { background: var(--soft); color: var(--ink-2); }
  @media (max-width: 73.75em) { .fill { display: none; } .next { white-space: normal; min-inline-size: 7rem; } }
  @media (40em < width <= 62em) { .of { font-size: var(--t-xs); } tr > :not(:first-child) { padding-inline: var(--s1); } .acts a { padding-inline: var(--s1); } }
  @media (min-width: 73.76em) { .grow { min-inline-size: 13rem; } thead th { white-space: normal; } .fill { display: block; } }
  @media (max-width: 73.75em) { .grow { flex-basis: 100%; } }
  @media (max-width: 40em) { tr { justify-content: start !important; } }
</style>
