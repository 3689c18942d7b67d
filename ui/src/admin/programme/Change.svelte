<!-- Asks about a change of several dates: what is to be set, how many tickets and how much money it concerns, and who is told. -->
<script lang="ts">
  import { client, given } from '../../api/client';
  import { type Problem, problemOf } from '../../api/problem';
  import { dayShort, money, sum, time } from '../../i18n/format';
  import { language } from '../../i18n/words.svelte';
  import Exact from '../../parts/Exact.svelte';
  import Confirm from '../Confirm.svelte';
  import type { Listed } from '../programme';
  import Refusal from '../Refusal.svelte';
  import { patchOf, tells, type Wish } from './changes';
  import { word } from './words';

  type Props = { wish: Wish; dates: Listed[]; onyes: (dates: Listed[], wish: Wish) => void; onno: () => void };
  let { wish = $bindable(), dates, onyes, onno }: Props = $props();
  /** Dates whose people are counted at a time. */
  const BESIDE = 6;

  const concerned = $derived(isWhole(wish) ? dates.filter((date) => patchOf(date, wish)) : []);
  const told = $derived(concerned.filter((date) => date.places.sold && tells(date, wish, Date.now())));
  const tickets = $derived(concerned.reduce((n, date) => n + date.places.sold, 0));
  const takings = $derived([...new Set(concerned.flatMap((date) => date.takings?.currency ?? []))].map((currency) => sum(concerned.flatMap((date) => (date.takings?.currency === currency ? date.takings : [])), currency)));
  const paid = $derived(takings.filter(({ amount }) => amount).map((of) => money(of)).join(' + '));
  const does = $derived(word(`programme.yes.${wish.kind === 'on_sale' || wish.kind === 'closed' ? wish.kind : 'change'}`, { n: concerned.length }));
  const n = (value: number) => new Intl.NumberFormat(language()).format(value);

  /** People with an e-mail address, by date. */
  let people: Record<string, number> = $state({});
  let problem: Problem | undefined = $state.raw();
  const counted = $derived(told.every((date) => date.id in people));
  const mailed = $derived(told.reduce((all, date) => all + (people[date.id] ?? 0), 0));

  function isWhole(of: Wish): boolean {
    if (of.kind === 'time') return !!of.clock;
    return of.kind !== 'opening' || of.opens === 'now' || (of.opens === 'at' ? !!of.at : !!of.clock && of.days >= 0);
  }
  async function count(): Promise<void> {
    problem = undefined;
    const left = told.filter((date) => !(date.id in people));
    try {
      await Promise.all(Array.from({ length: BESIDE }, async () => {
        for (let date = left.shift(); date; date = left.shift()) people[date.id] = (await given(client.GET('/api/v1/showtimes/{showtime}/audience', { params: { path: { showtime: date.id } } }))).people;
      }));
    } catch (error) {
      problem = problemOf(error);
    }
  }
  $effect(() => {
    if (!counted) void count();
  });
</script>

<Confirm title={word(`programme.ask.${wish.kind}`)} {does} ready={concerned.length > 0 && counted} onyes={() => onyes(concerned, { ...wish })} {onno}>
  {#if wish.kind === 'time'}
    <label class="field"><span>{word('programme.clock')}</span><input type="time" required bind:value={wish.clock} /><span class="hint">{word('programme.clock.hint')}</span></label>
  {:else if wish.kind === 'opening'}
    <label class="field"><span>{word('programme.opens')}</span><select bind:value={wish.opens}>{#each ['at', 'before', 'now'] as const as one (one)}<option value={one}>{word(`programme.opens.${one}`)}</option>{/each}</select></label>
    {#if wish.opens === 'at'}<label class="field"><span>{word('programme.opens.when')}</span><input type="datetime-local" required bind:value={wish.at} /></label>
    {:else if wish.opens === 'before'}
      <div class="fields"><label class="field"><span>{word('programme.opens.days')}</span><input type="number" min="0" max="999" step="1" required bind:value={wish.days} /></label>
        <label class="field"><span>{word('programme.opens.clock')}</span><input type="time" required bind:value={wish.clock} /></label></div>
    {/if}
  {/if}
  {#if problem}<Refusal {problem} retry={count} />{/if}
  {#if concerned.length}
    <dl class="figures" data-concerned={counted ? concerned.length : undefined}>
      <div><dt>{word('programme.dates')}</dt><dd>{n(concerned.length)}</dd></div>
      <div><dt>{word('programme.tickets')}</dt><dd data-tickets>{n(tickets)}</dd></div>
      {#if paid}<div><dt>{word('programme.takings')}</dt><dd data-takings><Exact text={paid} /></dd></div>{/if}
      {#if told.length}<div><dt>{word('programme.people')}</dt><dd data-people>{counted ? n(mailed) : word('programme.counting')}</dd></div>{/if}
    </dl>
    {#if mailed}<p>{word('programme.mail.time')}</p>{/if}
    <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
    <ul class="plain small" role="list" tabindex="0" aria-label={word('programme.dates')}>
      {#each concerned as date (date.id)}
        {@const [zone, patch] = [date.zone ?? 'UTC', patchOf(date, wish)]}
        <li><strong>{dayShort(date.starts_at, zone)}, <Exact text={time(date.starts_at, zone)} />{#if patch?.starts_at}&nbsp;→ <Exact text={time(patch.starts_at, zone)} />{/if}</strong> {date.title}{#if patch?.on_sale_from}<span class="dim">, {dayShort(patch.on_sale_from, zone)}, <Exact text={time(patch.on_sale_from, zone)} /></span>{/if}</li>
      {/each}
    </ul>
  {:else if isWhole(wish)}<p role="status">{word('programme.nothing')}</p>{/if}
  {#if concerned.length && concerned.length < dates.length}<p class="dim">{word('programme.same', { n: dates.length - concerned.length })}</p>{/if}
</Confirm>

<style>
  .figures { margin: 0; }
  .figures dd { font-size: var(--t-l); overflow-wrap: anywhere; }
  ul { max-block-size: 12rem; overflow-y: auto; }
  li { padding-block: 3px; }
</style>
