<!-- What is left to do, each with the way there. -->
<script lang="ts">
  import { dayShort } from '$lib/i18n/format';
  import { Query } from '$admin/kit/query.svelte';
  import type { Listed } from '$admin/shared/showtimes/programme';
  import { may } from '$admin/shared/session/session.svelte';
  import type { Chores } from '$admin/shell/to-do/to-do.svelte';
  import { word as todo } from 'texts:admin-todo';
  import { isUnsettled, needsOf } from './needs';
  import { word } from 'texts:admin-programme';

  let { dates, at, chores, datesAre }: { dates: Listed[]; at: number; chores: Chores; datesAre: 'loading' | 'known' | 'failed' } = $props();
  const MOST = 8;
  let every = $state(false);
  const needs = $derived(may('manage') ? needsOf(dates, at) : []);
  const unsettled = $derived(may('sell') ? dates.filter((date) => isUnsettled(date, at)) : []);
  /** Changes with those performances, and once a minute while there are any. */
  const round = $derived(unsettled.map(({ id }) => id + Math.floor(at / 60_000)).join());
  const noticed = new Query(() => round || undefined, async () => (await import('./notices')).readNotices(unsettled, at));
  const notices = $derived(noticed.value ?? []);
  const count = $derived(needs.length + notices.length + chores.all.length);
</script>

<section class="card">
  <header><h2>{word('programme.needs')}</h2>{#if count}<span class="dim push">{count}</span>{/if}</header>
  {#if count}
    <ul class="plain todo">
      {#each chores.all as { kind, href, values, isUrgent }, i (kind + href)}
        <li data-need={kind}><span class="sign {isUrgent ? 'bad' : 'warn'}" aria-hidden="true">!</span>
          <b class="what" id="chore-{i}">{todo(`todo.${kind}`, values)}</b>
          {#if href}<a class="button" {href} aria-describedby="chore-{i}">{todo('todo.review')}</a>{/if}</li>
      {/each}
      {#each every ? notices : notices.slice(0, MOST) as { kind, date, text, more, does } (kind + date.id)}
        <li data-need={kind}><span class="sign" class:warn={kind === 'ring'} aria-hidden="true">{kind === 'ring' ? '!' : 'i'}</span>
          <span class="what"><b>{text}</b>{#each more as line (line)}<br /><span class="dim small">{line}</span>{/each}</span>
          <a class="button" href="/admin/house/{date.id}">{does}<span class="vh">: {date.title}</span></a></li>
      {/each}
      {#each every ? needs : needs.slice(0, MOST) as need (need.kind + need.date.id)}
        <li data-need={need.kind}><span class="sign {need.kind === 'refund' ? 'bad' : 'warn'}" aria-hidden="true">!</span>
          <span class="what"><b>{word(`programme.needs.${need.kind}`, { n: need.n })}</b><br /><span class="dim small">{word(`programme.needs.${need.kind}.more`, { title: need.date.title, when: dayShort(need.date.starts_at, need.date.zone ?? 'UTC') })}</span></span>
          <a class="button" href={need.href}>{word(`programme.needs.${need.kind}.do`)}<span class="vh">: {need.date.title}</span></a></li>
      {/each}
    </ul>
    {#if Math.max(needs.length, notices.length) > MOST && !every}<footer><button class="button quiet" type="button" onclick={() => (every = true)}>{word('programme.needs.all', { n: needs.length + notices.length })}</button></footer>{/if}
  {/if}
  {#if chores.hasFailed || datesAre === 'failed' || noticed.problem}<p class="in dim">{todo('todo.incomplete')}</p>
  {:else if chores.isLoading || datesAre === 'loading' || (noticed.isLoading && !count)}<p class="in dim">{todo('todo.checking')}</p>
  {:else if !count}<p class="in dim">{word('programme.needs.none')}</p>{/if}
</section>

<style>
  .what { flex: 1; min-inline-size: 0; overflow-wrap: anywhere; }
  p { margin: 0; }
</style>
