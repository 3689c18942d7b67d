<!-- The extras of one performance: the list for the interval, and handing them out. Door staff can only scan. -->
<script lang="ts">
  import '../books/print.css';
  import { client, given, type Schemas } from '../../api/client';
  import { type Problem, problemOf } from '../../api/problem';
  import { dayShort, time } from '../../i18n/format';
  import Head from '../frame/Head.svelte';
  import { type Shown, shown } from '../programme';
  import Refusal from '../Refusal.svelte';
  import { repeat } from '../repeat.svelte';
  import { may } from '../session.svelte';
  import { tell } from 'texts:admin';
  import List from './List.svelte';
  import Scanner from './Scanner.svelte';
  import { word } from 'texts:admin-interval';

  let { id }: { id: string } = $props();
  const READ_EVERY_MS = 10_000;
  let one: Shown | undefined = $state.raw();
  let list: Schemas['OrderedExtras'] | undefined = $state.raw();
  let problem: Problem | undefined = $state.raw();
  let latest = 0;
  const when = $derived(
    one && `${dayShort(one.showtime.starts_at, one.zone)}, ${time(one.showtime.starts_at, one.zone)}`,
  );

  async function load(): Promise<void> {
    const [own, params] = [++latest, { path: { showtime: id } }];
    try {
      one ??= await shown(id);
      const read =
        may('orders') && (await given(client.GET('/api/v1/showtimes/{showtime}/ordered-extras', { params })));
      if (own === latest) [list, problem] = [read || undefined, undefined];
    } catch (error) {
      if (own === latest) problem = problemOf(error);
    }
  }
  repeat(READ_EVERY_MS, load);
</script>

<Head title={one ? `${tell('interval')}: ${one.event.title}` : tell('interval')} sub={when}>
  {#if may('door')}<a class="button" href="/admin/door/{id}">{tell('door')}</a>{/if}
  {#if list?.items.length}<button class="button" type="button" onclick={() => print()}>
      {word('interval.print')}
    </button>{/if}
</Head>
{#if problem}<Refusal {problem} retry={load} />{/if}
{#if one}
  <div class="cols for-paper" class:single={!may('door') || !may('orders')}>
    {#if may('door')}<div class="no-print"><Scanner showtime={id} zone={one.zone} onchange={load} /></div>{/if}
    {#if list?.items.length}
      <div class="stack"><List showtime={id} zone={one.zone} {list} onchange={load} /></div>
    {:else if list}<div class="card empty"><p>{word('interval.none')}</p></div>{/if}
  </div>
{:else if !problem}<div class="skeleton" aria-hidden="true"><div></div></div>{/if}

<style>
  @media (min-width: 62em) {
    .cols {
      grid-template-columns: minmax(0, 2fr) minmax(0, 3fr);
    }
  }
  .cols.single {
    grid-template-columns: minmax(0, 50rem);
  }
  @media print {
    .cols {
      display: block;
    }
  }
</style>
