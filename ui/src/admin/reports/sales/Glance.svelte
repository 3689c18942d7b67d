<!-- Today and this week at a glance, refreshed every few seconds. -->
<script lang="ts">
  import Exact from '$lib/components/Exact.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import { amountIn, count } from '$admin/kit/money/format';
  import { houseZone, today } from '$admin/kit/time/days';
  import { repeat } from '$admin/kit/repeat.svelte';
  import { mondayOf } from '$admin/shared/reports/periods';
  import { readReport } from '$admin/reports/takings/reading';
  import { addDays } from '$admin/kit/time/wall';
  import { type Sections, sumOf } from './glance';
  import { word } from 'texts:admin-sales';

  let { event, showtime }: { event: string; showtime: string } = $props();
  const REFRESH_MS = 5_000;

  let read = $state.raw<{ until: string; channels: Sections; weekChannels: Sections; days: Sections }>();
  let failed = $state(false);

  repeat(REFRESH_MS, async () => {
    const until = today();
    const query = { until, time_zone: houseZone, ...(showtime ? { showtime } : event ? { event } : {}) };
    const report = (by: 'channel' | 'day', from: string) => readReport({ ...query, by, from });
    try {
      const [channels, week, days] = await Promise.all([report('channel', until), report('channel', mondayOf(until)), report('day', addDays(mondayOf(until), -7))]);
      [read, failed] = [{ until, channels: channels.sections, weekChannels: week.sections, days: days.sections }, false];
    } catch {
      failed = true;
    }
  });

  const { until, channels, weekChannels, days } = $derived(read ?? { until: '', channels: [], weekChannels: [], days: [] });
  const day = $derived(sumOf(channels));
  const online = $derived(sumOf(channels, (key) => key === 'online'));
  const week = $derived(sumOf(weekChannels));
  const lastWeek = $derived(sumOf(days, (key) => key <= addDays(until, -7)));
  const suffix = (currency: string) => (days.length > 1 ? ` (${currency})` : '');
</script>

{#snippet imported(sections: Sections, currency: string)}
  {@const amount = sumOf(sections, (key) => key === 'elsewhere').takings(currency)}
  {#if amount}<dd><Filled text={word('sales.glance.elsewhere')} amount={amountIn(currency)(amount)} /></dd>{/if}
{/snippet}

<section aria-labelledby="glance">
  <div class="row"><h2 id="glance">{word('sales.glance')}</h2><span class="small push {failed ? 'bad' : 'dim'}" role="status">{word(failed ? 'sales.glance.stale' : 'sales.glance.live')}</span></div>
  <dl class="figures">
    <div>
      <dt>{word('sales.glance.today')}</dt>
      <dd data-glance><Exact text={read ? count(day.tickets) : '–'} /></dd>
      <dd>{word('sales.glance.channels', { online: online.tickets })}{day.returned ? `; ${word('sales.glance.returned', { n: day.returned })}` : ''}</dd>
    </div>
    {#each days as { currency } (currency)}
      <div>
        <dt>{word('sales.glance.today.takings')}{suffix(currency)}</dt>
        <dd data-glance><Exact text={amountIn(currency)(day.takings(currency))} /></dd>
        <dd><Filled text={word('sales.glance.online')} amount={amountIn(currency)(online.takings(currency))} /></dd>
        {@render imported(channels, currency)}
      </div>
    {/each}
    <div>
      <dt>{word('sales.glance.week')}</dt>
      <dd data-glance><Exact text={read ? count(week.tickets) : '–'} /></dd>
      <dd><Filled text={word('sales.glance.before')} value={count(lastWeek.tickets)} /></dd>
    </div>
    {#each days as { currency } (currency)}
      <div>
        <dt>{word('sales.glance.week.takings')}{suffix(currency)}</dt>
        <dd data-glance><Exact text={amountIn(currency)(week.takings(currency))} /></dd>
        {@render imported(weekChannels, currency)}
        <dd><Filled text={word('sales.glance.before')} value={amountIn(currency)(lastWeek.takings(currency))} /></dd>
      </div>
    {/each}
  </dl>
</section>

<style>
  .figures { display: flex; flex-wrap: wrap; margin-block: var(--s2) 0; }
  .figures > div { flex: 1 1 10rem; }
  [data-glance] { white-space: nowrap; }
</style>
