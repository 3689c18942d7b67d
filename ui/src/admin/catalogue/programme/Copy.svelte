<!-- Copies dates of any number of events to later weeks: a run that is extended, or next year's season. -->
<script lang="ts">
  import { date as shown } from '$lib/i18n/format';
  import Confirm from '$admin/kit/Confirm.svelte';
  import { clashesWith, slotOf, takesPlace } from '$admin/catalogue/showtimes/clashes';
  import { entriesOf } from '$admin/catalogue/showtimes/slot-days';
  import { moved, startAfter } from '$admin/catalogue/showtimes/patches';
  import { Query } from '$admin/kit/query.svelte';
  import { every, type Listed } from '$admin/shared/showtimes/programme';
  import { later } from '$admin/kit/time/wall';
  import { word } from 'texts:admin-programme';

  type Props = { weeks: number; dates: Listed[]; onyes: (dates: Listed[], days: number) => void; onno: () => void };
  let { weeks = $bindable(), dates, onyes, onno }: Props = $props();
  const MAX_WEEKS = 520;
  const ready = $derived(Number.isInteger(weeks) && weeks >= 1 && weeks <= MAX_WEEKS);
  const newStart = (date: Listed) => shown(startAfter(date, weeks * 7), date.zone ?? 'UTC', { weekday: 'short', day: 'numeric', month: 'short', year: 'numeric', hour: 'numeric', minute: '2-digit' });
  const WEEK_MINUTES = 7 * 24 * 60;
  const TYPING_PAUSE_MS = 250;
  // The list behind the dialog reloads now and then, which need not repeat the check.
  // svelte-ignore state_referenced_locally
  const originals = dates;
  /** What is in the way of each copy, by the id of its original. */
  const check = new Query(() => (ready ? weeks : undefined), async (weeks) => {
    const copies = originals.map((date) => ({ ...date, ...moved(date, startAfter(date, weeks * 7)) }) as Listed);
    const others = await every({ from: later(copies[0]?.starts_at ?? '', -WEEK_MINUTES), until: later(copies.at(-1)?.starts_at ?? '', WEEK_MINUTES) });
    const clash = clashesWith(others.filter(takesPlace).map(slotOf));
    return Object.fromEntries(copies.map((copy) => [copy.id, clash({ ...slotOf(copy), id: '' })]));
  }, { waitMs: TYPING_PAUSE_MS });
  const clashes = $derived(check.current ?? {});
  const count = $derived(Object.values(clashes).filter((hit) => hit?.isCertain).length);
</script>

<Confirm title={word('programme.ask.copy')} does={word('programme.yes.copy', { n: dates.length })} ready={ready && !check.isLoading} onyes={() => onyes(dates, weeks * 7)} {onno}>
  <label class="field"><span>{word('programme.copy.weeks')}</span><input type="number" min="1" max={MAX_WEEKS} required bind:value={weeks} /><span class="hint">{word('programme.copy.weeks.hint')}</span></label>
  <p>{word('programme.copy.more')}</p>
  {#if ready}
    <!-- svelte-ignore a11y_no_noninteractive_tabindex: a long list must scroll by keyboard -->
    <ul class="plain small" role="list" tabindex="0" aria-label={word('programme.dates')}>
      {#each entriesOf(dates, 0) as date (date.id)}{@const hit = (date.slots ?? [date]).map(({ id }) => clashes[id]).find(Boolean)}<li><strong translate="no">{newStart(date)}</strong> {date.title}{#if date.slots}, {word('programme.slots', { n: date.slots.length })}{/if} {#if hit}<span class="tag" class:bad={hit.isCertain}>{word(hit.isCertain ? 'programme.copy.clash' : 'programme.copy.beside', { title: hit.title })}</span>{/if}</li>{/each}
    </ul>
    {#if count || check.problem}<p class="note warn" role="status">{count ? word('programme.copy.clashes', { n: count }) : word('programme.copy.unchecked')}</p>{/if}
  {/if}
</Confirm>

<style>
  ul { max-block-size: 12rem; overflow-y: auto; }
  .tag { white-space: normal; }
  li { padding-block: 3px; }
</style>
