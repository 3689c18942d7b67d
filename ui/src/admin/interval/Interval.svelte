<!-- The extras of one performance: the list for the interval, and handing them out. Door staff can only scan. -->
<script lang="ts">
  import '../books/print.css';
  import { client, given, type Schemas } from '../../api/client';
  import { dayShort, time } from '../../i18n/format';
  import Head from '../frame/Head.svelte';
  import { Query } from '../kit/query.svelte';
  import { type Shown, shown } from '../programme';
  import Refusal from '../Refusal.svelte';
  import { may } from '../session.svelte';
  import { tell } from 'texts:admin';
  import List from './List.svelte';
  import Scanner from './Scanner.svelte';
  import { word } from 'texts:admin-interval';

  let { id }: { id: string } = $props();
  const READ_EVERY_MS = 10_000;
  let one: Shown | undefined = $state.raw();
  const ordered = new Query(() => id, read, { everyMs: READ_EVERY_MS });
  const { value: list, problem, reload: load } = $derived(ordered);
  const when = $derived(
    one && `${dayShort(one.showtime.starts_at, one.zone)}, ${time(one.showtime.starts_at, one.zone)}`,
  );

  async function read(showtime: string): Promise<Schemas['OrderedExtras'] | undefined> {
    one ??= await shown(showtime);
    if (!may('orders')) return undefined;
    return given(client.GET('/api/v1/showtimes/{showtime}/ordered-extras', { params: { path: { showtime } } }));
  }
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
