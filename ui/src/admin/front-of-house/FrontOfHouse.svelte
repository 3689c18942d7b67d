<!-- One sheet with what staff need to know on the evening of a performance. -->
<script lang="ts">
  import { flushSync } from 'svelte';
  import { client, given, type Schemas } from '../../api/client';
  import { time } from '../../i18n/format';
  import Exact from '../../parts/Exact.svelte';
  import Filled from '../../parts/Filled.svelte';
  import Head from '../frame/Head.svelte';
  import { whenOf } from '../house/run';
  import { Query } from '../kit/query.svelte';
  import { shown as readShown, type Shown } from '../programme';
  import Refusal from '../Refusal.svelte';
  import { may } from '../session.svelte';
  import { tell } from 'texts:admin';
  import { printSheet } from './print';
  import Sheet from './Sheet.svelte';
  import { word } from 'texts:admin-front-of-house';

  let { id }: { id: string } = $props();
  const EVERY_MS = 15_000;
  let search = $state('');

  async function read(showtime: string): Promise<{ shown: Shown; sheet: Schemas['FrontOfHouse'] }> {
    const reading = given(
      client.GET('/api/v1/showtimes/{showtime}/front-of-house', { params: { path: { showtime } } }),
    );
    const [shown, sheet] = await Promise.all([readShown(showtime), reading]);
    return { shown, sheet };
  }
  const evening = new Query(() => id, read, { everyMs: EVERY_MS });
  const { value: page, problem, reload: load } = $derived(evening);
</script>

<!-- A printout does not show the search, so it must not be narrowed by one. -->
<svelte:window onbeforeprint={() => flushSync(() => (search = ''))} />
{#if page}
  {@const { shown, sheet } = page}
  {@const { event, showtime, zone } = shown}
  {#snippet warning()}
    {#if showtime.state === 'cancelled' || showtime.state === 'postponed'}
      <p class="note bad"><strong>{tell(`state.${showtime.state}`)}</strong></p>
    {/if}
  {/snippet}
  {#snippet paper()}{@render warning()}<Sheet {sheet} {shown} onchange={load} />{/snippet}
  <Head title={event.title} window="{tell('front_of_house')}: {event.title}">
    {#snippet sub()}
      {tell('front_of_house')} · <Exact text={whenOf(showtime)} />
      {#if showtime.doors_at}· <Filled text={word('foh.doors')} time={time(showtime.doors_at, zone)} />{/if}
    {/snippet}
    {#if may('orders')}<a class="button" href="/admin/house/{id}">{tell('today.house')}</a>{/if}
    <a class="button" href="/admin/door/{id}">{tell('today.door')}</a>
    <button class="button main" type="button" onclick={() => printSheet(tell('front_of_house'), shown, paper)}>
      {word('foh.print')}
    </button>
  </Head>
  <div class="lists">
    {#if problem}<Refusal {problem} retry={load} />{/if}
    {@render warning()}
    <input
      class="input no-print"
      type="search"
      autocomplete="off"
      aria-label={word('foh.find')}
      placeholder={word('foh.find')}
      bind:value={search}
    />
    <Sheet {sheet} {shown} search={search.trim()} onchange={load} />
  </div>
{:else if problem}
  <Head title={tell('front_of_house')} />
  <Refusal {problem} retry={load} />
{:else}<div class="skeleton" aria-hidden="true"><div></div></div>{/if}

<style>
  .lists {
    max-inline-size: 64rem;
  }
  input {
    margin-block-end: var(--gap);
  }
</style>
