<!-- Today and this week at a glance, refreshed every few seconds. -->
<script lang="ts">
  import { now } from '../../api/now.svelte';
  import { dayKey, localZone } from '../../i18n/format';
  import Exact from '../../parts/Exact.svelte';
  import Filled from '../../parts/Filled.svelte';
  import { amountIn, count } from '../books/format';
  import { repeat } from '../repeat.svelte';
  import { mondayOf } from '../reports/periods';
  import { readReport } from '../reports/reading';
  import { addDays } from '../wall';
  import { type Sections, sumOf } from './glance';
  import { word } from 'texts:admin-sales';

  let { event, showtime }: { event: string; showtime: string } = $props();
  const REFRESH_MS = 5_000;

  let read = $state.raw<{ today: string; channels: Sections; days: Sections }>();
  let failed = $state(false);

  repeat(REFRESH_MS, async () => {
    const today = dayKey(new Date(now()).toISOString(), localZone);
    const query = { until: today, time_zone: localZone, ...(showtime ? { showtime } : event ? { event } : {}) };
    const report = (by: 'channel' | 'day', from: string) => readReport({ ...query, by, from });
    try {
      const [channels, days] = await Promise.all([report('channel', today), report('day', addDays(mondayOf(today), -7))]);
      [read, failed] = [{ today, channels: channels.sections, days: days.sections }, false];
    } catch {
      failed = true;
    }
  });

  const { today, channels, days } = $derived(read ?? { today: '', channels: [], days: [] });
  const monday = $derived(today && mondayOf(today));
  const day = $derived(sumOf(channels));
  const online = $derived(sumOf(channels, (key) => key === 'online'));
  const desk = $derived(sumOf(channels, (key) => key === 'desk'));
  const week = $derived(sumOf(days, (key) => key >= monday));
  const lastWeek = $derived(sumOf(days, (key) => key <= addDays(today, -7)));
  const suffix = (currency: string) => (days.length > 1 ? ` (${currency})` : '');
</script>

<section aria-labelledby="glance">
  <div class="row"><h2 id="glance">{word('sales.glance')}</h2><span class="small push {failed ? 'bad' : 'dim'}" role="status">{word(failed ? 'sales.glance.stale' : 'sales.glance.live')}</span></div>
  <dl class="figures">
    <div>
      <dt>{word('sales.glance.today')}</dt>
      <dd data-glance><Exact text={read ? count(day.tickets) : '–'} /></dd>
      <dd>{word('sales.glance.channels', { online: online.tickets, desk: desk.tickets })}{day.returned ? `; ${word('sales.glance.returned', { n: day.returned })}` : ''}</dd>
    </div>
    {#each days as { currency } (currency)}
      <div>
        <dt>{word('sales.glance.today.takings')}{suffix(currency)}</dt>
        <dd data-glance><Exact text={amountIn(currency)(day.takings(currency))} /></dd>
        <dd><Filled text={word('sales.glance.online')} amount={amountIn(currency)(online.takings(currency))} /></dd>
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
