<!-- The four questions about an event: its pace, its slow nights, its first-timers and its campaigns. -->
<script lang="ts">
  import { client, given, type Schemas } from '../../api/client';
  import { localZone } from '../../i18n/format';
  import { go } from '../../router.svelte';
  import { readReport } from '../reports/reading';
  import { type Filter, urlOf } from '../sales/report';
  import AgainstEarlier from './AgainstEarlier.svelte';
  import Answer from './Answer.svelte';
  import Campaigns from './Campaigns.svelte';
  import FirstTimers from './FirstTimers.svelte';
  import Nights from './Nights.svelte';
  import { word } from 'texts:admin-event-figures';

  let { filter, events }: { filter: Filter; events: Schemas['Event'][] } = $props();
  const { event, compare, measure } = $derived(filter);
  const path = $derived({ event });

  function readPace(): Promise<Schemas['Pace']> {
    const query = compare ? { compare: compare === 'none' ? '' : compare } : {};
    return given(client.GET('/api/v1/events/{event}/pace', { params: { path, query } }));
  }
  const readNights = () => given(client.GET('/api/v1/events/{event}/occupancy', { params: { path } }));
  const readVisitors = () => given(client.GET('/api/v1/events/{event}/first-timers', { params: { path } }));
  const readCampaigns = () => readReport({ by: 'campaign', event, time_zone: localZone });
  const change = (to: Partial<Filter>) => go(urlOf({ ...filter, ...to }), true);
</script>

<div class="stack">
  <p class="small dim">{word('run.whole')}</p>
  <Answer read={readPace}>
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
  </Answer>
  <Answer read={readNights}>
    {#snippet children(occupancy)}{#if occupancy.showtimes.length}<Nights {occupancy} />{/if}{/snippet}
  </Answer>
  <Answer read={readVisitors}>
    {#snippet children(visitors)}{#if visitors.showtimes.length}<FirstTimers {visitors} />{/if}{/snippet}
  </Answer>
  <Answer read={readCampaigns}>
    {#snippet children({ sections })}<Campaigns {event} {sections} />{/snippet}
  </Answer>
</div>

<style>
  p {
    max-inline-size: none;
  }
  .stack {
    margin-block-end: var(--gap);
  }
</style>
