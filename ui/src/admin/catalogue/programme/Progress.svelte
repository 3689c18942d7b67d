<!-- How far copying several dates is, and how it went for each; what was refused comes first, with the way on. -->
<script lang="ts">
  import { dayShort, time } from '$lib/i18n/format';
  import { toldStaff } from '$lib/api/problem';
  import type { Listed } from '$admin/shared/showtimes/programme';
  import { type Row, run } from './run.svelte';
  import { word } from 'texts:admin-programme';

  const rows = $derived([...run.refused, ...run.rows.filter((row) => row.state !== 'refused')]);
  const when = (date: Pick<Listed, 'starts_at' | 'zone'>) => `${dayShort(date.starts_at, date.zone ?? 'UTC')}, ${time(date.starts_at, date.zone ?? 'UTC')}`;
  function says({ state, problem }: Row): string {
    return problem ? toldStaff(problem) : word(state === 'done' ? 'programme.row.done' : 'programme.row.waits');
  }
  const text = $derived(run.busy ? word('programme.progress', { done: run.over, n: run.rows.length }) : run.refused.length ? word('programme.refused', { n: run.refused.length }) : word('programme.done', { n: run.rows.length }));
</script>

<svelte:window onbeforeunload={(event) => { if (run.busy) event.preventDefault(); }} />

<section class="card" data-run={run.busy ? 'going' : run.refused.length ? 'refused' : 'done'}>
  <header>
    <h2>{word('programme.ask.copy')}</h2>
    <span role="status">{text}</span>
    {#if run.busy}<progress class="push" max={run.rows.length} value={run.over} aria-label={text}></progress>
    {:else}
      <span class="push row">
        {#if run.refused.length}<button class="button" type="button" onclick={() => run.again()}>{word('programme.again')}</button>{/if}
        <button class="button quiet" type="button" onclick={() => run.close()}>{word('programme.close')}</button>
      </span>
    {/if}
  </header>
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <ul class="plain todo" role="list" tabindex="0" aria-label={word('programme.dates')}>
    {#each rows as row (row.date.id)}
      <li data-row={row.state}><span class="sign" class:ok={row.state === 'done'} class:bad={row.state === 'refused'} aria-hidden="true">{{ done: '✓', refused: '!', waits: '·' }[row.state]}</span><span><b>{when(row.date)}</b> {row.date.title}</span><span class="push" class:dim={row.state !== 'refused'}>{says(row)}</span></li>
    {/each}
  </ul>
</section>

<style>
  section { margin-block-end: var(--gap); }
  ul { max-block-size: 16rem; overflow-y: auto; }
  li { flex-wrap: wrap; min-block-size: 2.25rem !important; }
  progress { accent-color: var(--accent); }
</style>
