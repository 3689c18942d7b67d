<!-- One sheet with what staff need to know on the evening of a performance. -->
<script lang="ts">
  import { flushSync } from 'svelte';
  import { client, given, type Schemas } from '$lib/api/client';
  import { time } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import Head from '$admin/shared/navigation/Head.svelte';
  import { whenOf } from '$admin/catalogue/blocks/showtime-scope';
  import Loaded from '$admin/kit/Loaded.svelte';
  import { Query } from '$admin/kit/query.svelte';
  import { shown as readShown, type Shown } from '$admin/shared/showtimes/programme';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { may } from '$admin/shared/session/session.svelte';
  import FrontOfHouseExtras from './FrontOfHouseExtras.svelte';
  import { printSheet } from './print-sheet';
  import ExtraScanner from './ExtraScanner.svelte';
  import FrontOfHouseSheet from './FrontOfHouseSheet.svelte';
  import { t } from 'texts:admin+admin-front-of-house';

  type Lists = { sheet?: Schemas['FrontOfHouse']; extras: Schemas['OrderedExtras'] };

  let { id }: { id: string } = $props();
  const EVERY_MS = 10_000;
  let search = $state('');
  let isScanning = $state(false);

  /** An accountant may read the extras, but not the rest of the sheet. */
  async function readLists(showtime: string): Promise<Lists> {
    const params = { path: { showtime } };
    if (!may('door')) {
      return { extras: await given(client.GET('/api/v1/showtimes/{showtime}/ordered-extras', { params })) };
    }
    const sheet = await given(client.GET('/api/v1/showtimes/{showtime}/front-of-house', { params }));
    return { sheet, extras: sheet.extras };
  }
  async function read(showtime: string): Promise<Lists & { shown: Shown }> {
    const [shown, lists] = await Promise.all([readShown(showtime), readLists(showtime)]);
    return { shown, ...lists };
  }
  const evening = new Query(() => id, read, { everyMs: EVERY_MS });
  const { value: page, problem, reload: load } = $derived(evening);
</script>

<!-- A printout does not show the search, so it must not be narrowed by one. -->
<svelte:window onbeforeprint={() => flushSync(() => (search = ''))} />
{#if page}
  {const { shown, sheet, extras } = $derived(page)}
  {const { event, showtime, zone } = $derived(shown)}
  {const find = $derived(t(showtime.unnumbered ? 'foh.find.standing' : 'foh.find'))}
  {#snippet warning()}
    {#if showtime.state === 'cancelled' || showtime.state === 'postponed'}
      <p class="note bad"><strong>{t(`state.${showtime.state}`)}</strong></p>
    {/if}
  {/snippet}
  {#snippet lists(search: string)}
    {#if sheet}<FrontOfHouseSheet {sheet} {shown} {search} onchange={load} />
    {:else if extras.items.length}<FrontOfHouseExtras list={extras} {shown} {search} onchange={load} />
    {:else}<p class="dim">{t('interval.none')}</p>{/if}
  {/snippet}
  {#snippet paper()}{@render warning()}{@render lists('')}{/snippet}
  <Head title={event.title} window="{t('front_of_house')}: {event.title}">
    {#snippet sub()}
      {t('front_of_house')} · <Exact text={whenOf(showtime)} />
      {#if showtime.doors_at}· <Filled text={t('foh.doors')} time={time(showtime.doors_at, zone)} />{/if}
    {/snippet}
    {#if may('orders')}<a class="button" href="/admin/house/{id}">{t('today.house')}</a>{/if}
    {#if may('sell')}<a class="button" href="/admin/attendees/{id}">{t('attendees')}</a>{/if}
    {#if may('door')}<a class="button" href="/admin/door/{id}">{t('today.door')}</a>{/if}
    <button class="button main" type="button" onclick={() => printSheet(t('front_of_house'), shown, paper)}>
      {t('foh.print')}
    </button>
  </Head>
  <div class="lists">
    {#if problem}<Refusal {problem} retry={load} />{/if}
    {@render warning()}
    <div class="row find no-print">
      <input class="input" type="search" autocomplete="off" aria-label={find} placeholder={find} bind:value={search} />
      {#if may('door') && (extras.items.length || isScanning)}
        <button class="button" type="button" aria-expanded={isScanning} onclick={() => (isScanning = !isScanning)}>
          {t('foh.scan')}
        </button>
      {/if}
    </div>
    {#if isScanning}
      <div class="find no-print">
        {#key id}<ExtraScanner showtime={id} {zone} parties={extras.items} onchange={load} />{/key}
      </div>
    {/if}
    {@render lists(search.trim())}
  </div>
{:else}
  {#if problem}<Head title={t('front_of_house')} />{/if}
  <Loaded of={evening} />
{/if}

<style>
  .lists {
    max-inline-size: 64rem;
  }
  input {
    flex: 1 1 16rem;
    inline-size: auto;
  }
  .find {
    margin-block-end: var(--gap);
  }
</style>
