<!-- The four questions about an event: its pace, its slow nights, its first-timers and its campaigns. -->
<script lang="ts">
  import { client, given, type Schemas } from '../../api/client';
  import { go } from '../../router.svelte';
  import { houseZone } from '../days';
  import Loaded from '../kit/Loaded.svelte';
  import { Query } from '../kit/query.svelte';
  import { readReport } from '../reports/reading';
  import { type Filter, urlOf } from '../sales/report';
  import AgainstEarlier from './AgainstEarlier.svelte';
  import Campaigns from './Campaigns.svelte';
  import FirstTimers from './FirstTimers.svelte';
  import Nights from './Nights.svelte';
  import { word } from 'texts:admin-event-figures';

  let { filter, events, postponed }: { filter: Filter; events: Schemas['Event'][]; postponed: string[] } = $props();
  const { event, compare, measure } = $derived(filter);
  const params = $derived({ path: { event } });

  const pace = new Query(
    () => ({ ...params, query: compare ? { compare: compare === 'none' ? '' : compare } : {} }),
    (params) => given(client.GET('/api/v1/events/{event}/pace', { params })),
  );
  const ofEvent = <T,>(read: () => Promise<T>) => new Query(() => event, read);
  const nights = ofEvent(() => given(client.GET('/api/v1/events/{event}/occupancy', { params })));
  const firstTimers = ofEvent(() => given(client.GET('/api/v1/events/{event}/first-timers', { params })));
  const campaigns = ofEvent(() => readReport({ by: 'campaign', event, time_zone: houseZone }));
  const change = (to: Partial<Filter>) => go(urlOf({ ...filter, ...to }), true);
</script>

<div class="stack">
  <p class="small dim">{word('run.whole')}</p>
  <Loaded of={pace}>
    {#snippet children({ own, others })}
      {#if own}
        <AgainstEarlier
          {own}
          {others}
          {events}
          measure={measure === 'tickets' ? measure : 'share'}
          onmeasure={(chosen) => change({ measure: chosen === 'tickets' ? chosen : '' })}
          oncompare={(ids) => change({ compare: ids.join() || 'none' })}
        />
      {:else}<p class="dim">{word('run.none')}</p>{/if}
    {/snippet}
  </Loaded>
  <Loaded of={nights}>
    {#snippet children(occupancy)}{#if occupancy.showtimes.length}<Nights {occupancy} {postponed} />{/if}{/snippet}
  </Loaded>
  <Loaded of={firstTimers}>
    {#snippet children(visitors)}{#if visitors.showtimes.length}<FirstTimers {visitors} />{/if}{/snippet}
  </Loaded>
  <Loaded of={campaigns}>
    {#snippet children({ sections })}<Campaigns {event} {sections} />{/snippet}
  </Loaded>
</div>

<style>
  p {
    max-inline-size: none;
  }
  .stack {
    margin-block-end: var(--gap);
  }
</style>
