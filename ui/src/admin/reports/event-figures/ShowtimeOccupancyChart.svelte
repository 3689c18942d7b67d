<!-- How full each performance of an event is, and which are behind the others. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { percent } from '$lib/i18n/format';
  import { language } from '$lib/i18n/words.svelte';
  import Exact from '$lib/components/Exact.svelte';
  import { count } from '$admin/kit/money/format';
  import Twin from '$admin/reports/sales/Twin.svelte';
  import StackedColumnChart from './StackedColumnChart.svelte';
  import { nightName } from './showtime-name';
  import { t } from 'texts:admin+admin-event-figures+admin-sales';

  type Night = Schemas['ShowtimeOccupancy'];

  let { occupancy, postponed }: { occupancy: Schemas['EventOccupancy']; postponed: string[] } = $props();
  const NAMED = 3;
  /** With a lower median than this, not even an empty night counts as behind. */
  const BEHIND_FROM_PERMILLE = 100;
  const COLUMNS = ['sold', 'of_which', 'reserved', 'blocked', 'kept', 'capacity', 'share', 'behind_by'] as const;
  const title = $derived(t('run.nights'));
  const { showtimes: nights, median_permille: median } = $derived(occupancy);
  /** Rounded down like every other occupancy, so that only a full house reads 100%. */
  const shareOf = (permille: number) => percent(Math.floor(permille / 10) / 100);
  const part = (name: string, tone: 'dark' | 'full' | 'light' | 'gap', seats: (night: Night) => number) => ({
    name,
    tone,
    value: (night: Night) => (seats(night) / Math.max(1, night.capacity - night.blocked - night.kept)) * 100,
  });
  const parts = $derived([
    part(t('run.nights.subscribers'), 'dark', (night) => night.subscribers),
    part(t('run.nights.single'), 'full', (night) => night.sold - night.subscribers),
    part(t('run.nights.reserved'), 'light', (night) => night.reserved),
    part(t('run.nights.gap'), 'gap', (night) => night.behind_by ?? 0),
  ]);

  const answer = $derived.by(() => {
    if (typeof median !== 'number') return t('run.nights.few');
    if (median < BEHIND_FROM_PERMILLE) return t('run.nights.low', { median: shareOf(median) });
    const behind = nights.filter((night) => night.behind_by).sort((a, b) => a.permille - b.permille);
    if (!behind.length) return t('run.nights.even', { median: shareOf(median) });
    const named = behind
      .slice(0, NAMED)
      .map((night) => t('run.nights.short', { when: nightName(night), n: night.behind_by ?? 0 }));
    if (behind.length > NAMED) named.push(t('run.nights.others', { n: behind.length - NAMED }));
    return t('run.nights.behind', {
      n: behind.length,
      median: shareOf(median),
      nights: new Intl.ListFormat(language()).format(named),
    });
  });
  const seatsOf = ({ sold, subscribers, reserved, blocked, kept, capacity }: Night) => [
    sold,
    subscribers,
    reserved,
    blocked,
    kept,
    capacity,
  ];
  const markedName = (night: Night) =>
    nightName(night) + (postponed.includes(night.showtime) ? ` (${t('state.postponed')})` : '');
  const reading = (night: Night) =>
    t('run.nights.reading', {
      when: markedName(night),
      share: shareOf(night.permille),
      sold: night.sold,
      reserved: night.reserved,
    });
</script>

<Twin {title} {answer} note={t('run.nights.note')}>
  {#snippet chart()}
    <StackedColumnChart
      {title}
      {nights}
      {parts}
      first={nights.findIndex((night) => night.selling)}
      level={typeof median === 'number' ? { name: t('run.nights.median'), value: median / 10 } : undefined}
      format={(value) => percent(value / 100)}
      {reading}
    />
  {/snippet}
  {#snippet table()}
    <thead>
      <tr>
        <th scope="col">{t('sales.date')}</th>
        {#each COLUMNS as column (column)}
          <th scope="col" class="n">{t(`run.nights.${column}`)}</th>
        {/each}
      </tr>
    </thead>
    <tbody>
      {#each nights as night (night.showtime)}
        <tr>
          <th scope="row"><a href="/admin/house/{night.showtime}"><Exact text={markedName(night)} /></a></th>
          {#each seatsOf(night) as seats, nth (nth)}
            <td class="n">{count(seats)}</td>
          {/each}
          <td class="n">{shareOf(night.permille)}</td>
          <td class="n">
            {#if night.behind_by}<span class="tag warn">{count(night.behind_by)}</span>{:else}–{/if}
          </td>
        </tr>
      {/each}
    </tbody>
  {/snippet}
</Twin>

<style>
  tbody th {
    white-space: nowrap;
  }
  thead .n {
    white-space: normal;
  }
</style>
