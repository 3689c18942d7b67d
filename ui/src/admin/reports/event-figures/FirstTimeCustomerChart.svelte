<!-- How many of an event's customers came for the first time, how many of them came back, and what is not known. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { date, percent } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import { count } from '$admin/kit/money/format';
  import { houseZone } from '$admin/kit/time/days';
  import Twin from '$admin/reports/sales/Twin.svelte';
  import StackedColumnChart from './StackedColumnChart.svelte';
  import { nightName } from './showtime-name';
  import { t } from 'texts:admin-event-figures+admin-sales';

  type Night = Schemas['ShowtimeVisitors'];
  type Visitors = Schemas['Visitors'];

  let { visitors }: { visitors: Schemas['FirstTimers'] } = $props();
  const COLUMNS = ['first_timers', 'came_back', 'booked_again', 'returning', 'unknown_tickets'] as const;
  const title = $derived(t('run.first'));
  const { came, booked, known_since: since, showtimes: nights } = $derived(visitors);
  const customers = ({ first_timers, returning }: Visitors) => first_timers + returning;

  const answer = $derived.by(() => {
    const kind = customers(came) ? 'came' : 'booked';
    const { first_timers: first, came_back: back, booked_again: again } = visitors[kind];
    const all = customers(visitors[kind]);
    const key = kind === 'came' && first && !back && !again ? 'came.once' : kind;
    return all
      ? t(`run.first.${key}`, { first, all, share: percent(first / all), back, again })
      : t('run.first.nobody');
  });
  const unknown = $derived(came.unknown_tickets + booked.unknown_tickets);
  const note = $derived(
    [
      t('run.first.counted'),
      unknown && t('run.first.unknown', { n: unknown }),
      since && t('run.first.since', { day: date(since, houseZone, { dateStyle: 'long' }) }),
    ]
      .filter(Boolean)
      .join(' '),
  );
  const reading = (night: Night) =>
    t('run.first.reading', {
      when: nightName(night),
      first: night.visitors.first_timers,
      returning: night.visitors.returning,
    });
</script>

{#snippet row(name: string, numbers: Visitors)}
  <tr>
    <th scope="row"><Exact text={name} /></th>
    {#each COLUMNS as column (column)}<td class="n">{count(numbers[column])}</td>{/each}
  </tr>
{/snippet}

<Twin {title} {answer} {note}>
  {#snippet chart()}
    <StackedColumnChart
      {title}
      {nights}
      parts={[
        { name: t('run.first.back'), tone: 'dark', value: (night) => night.visitors.came_back },
        {
          name: t(came.came_back ? 'run.first.once' : 'run.first.first_timers'),
          tone: 'full',
          value: (night) => night.visitors.first_timers - night.visitors.came_back,
        },
        { name: t('run.first.returning'), tone: 'light', value: (night) => night.visitors.returning },
      ]}
      first={nights.findIndex((night) => night.upcoming)}
      format={count}
      {reading}
    />
  {/snippet}
  {#snippet table()}
    <thead>
      <tr>
        <th scope="col">{t('sales.date')}</th>
        {#each COLUMNS as column (column)}<th scope="col" class="n">{t(`run.first.${column}`)}</th>{/each}
      </tr>
    </thead>
    <tbody>
      {#each nights as night (night.showtime)}{@render row(nightName(night), night.visitors)}{/each}
    </tbody>
    <tfoot>
      {#if nights.some((night) => !night.upcoming)}{@render row(t('run.first.total.came'), came)}{/if}
      {#if nights.some((night) => night.upcoming)}{@render row(t('run.first.total.booked'), booked)}{/if}
    </tfoot>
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
