<!-- The four questions about an event: its pace, its slow nights, its first-timers and its campaigns. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import { go } from '$lib/navigation/router.svelte';
  import { houseZone } from '$admin/kit/time/days';
  import Loaded from '$admin/kit/Loaded.svelte';
  import { Query } from '$admin/kit/query.svelte';
  import { readReport } from '$admin/reports/takings/reading';
  import { type Filter, urlOf } from '$admin/reports/sales/report';
  import EventComparisonChart from './EventComparisonChart.svelte';
  import CampaignSalesChart from './CampaignSalesChart.svelte';
  import FirstTimeCustomerChart from './FirstTimeCustomerChart.svelte';
  import ShowtimeOccupancyChart from './ShowtimeOccupancyChart.svelte';
  import { t } from 'texts:admin-event-figures';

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
  <p class="small dim">{t('run.whole')}</p>
  <Loaded of={pace}>
    {#snippet children({ own, others })}
      {#if own}
        <EventComparisonChart
          {own}
          {others}
          {events}
          measure={measure === 'tickets' ? measure : 'share'}
          onmeasure={(chosen) => change({ measure: chosen === 'tickets' ? chosen : '' })}
          oncompare={(ids) => change({ compare: ids.join() || 'none' })}
        />
      {:else}<p class="dim">{t('run.none')}</p>{/if}
    {/snippet}
  </Loaded>
  <Loaded of={nights}>
    {#snippet children(occupancy)}{#if occupancy.showtimes.length}<ShowtimeOccupancyChart
          {occupancy}
          {postponed}
        />{/if}{/snippet}
  </Loaded>
  <Loaded of={firstTimers}>
    {#snippet children(visitors)}{#if visitors.showtimes.length}<FirstTimeCustomerChart {visitors} />{/if}{/snippet}
  </Loaded>
  <Loaded of={campaigns}>
    {#snippet children({ sections })}<CampaignSalesChart {event} {sections} />{/snippet}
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
