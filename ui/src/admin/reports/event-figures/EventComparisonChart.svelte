<!-- An event's sales beside those of up to five others, by days before their opening. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { percent } from '$lib/i18n/format';
  import { count } from '$admin/kit/money/format';
  import Plot from '$admin/reports/sales/Plot.svelte';
  import Twin from '$admin/reports/sales/Twin.svelte';
  import { compare, type Curve, daysOf, type Measure, soldBy, stageOf } from './sales-curves';
  import { t } from 'texts:admin-event-figures';

  type Props = {
    own: Curve;
    others: Curve[];
    events: Schemas['Event'][];
    measure: Measure;
    onmeasure: (measure: Measure) => void;
    oncompare: (events: string[]) => void;
  };
  let { own, others, events, measure, onmeasure, oncompare }: Props = $props();
  /** One pattern for each event that can be compared, so that the lines differ without colour. */
  const DASHES = ['none', '7 4', '2 3', '10 3 2 3', '4 8'];
  const title = $derived(t('run.pace'));

  const curves = $derived([own, ...others]);
  const compared = $derived(others.map(({ event }) => event));
  const days = $derived(daysOf(own, others));
  const today = $derived(days.indexOf(stageOf(own)));
  const series = $derived(curves.map((curve) => days.map((day) => soldBy(curve, day, measure))));
  const addable = $derived(events.filter(({ id }) => id !== own.event && !compared.includes(id)));

  const format = (value: number | undefined) =>
    value === undefined ? '–' : measure === 'share' ? percent(value / 100) : count(value);
  const label = (before = 0) => (before > 0 ? '−' : before ? '+' : '') + count(Math.abs(before));
  const when = (before = 0) =>
    t(before > 0 ? 'run.pace.before' : before ? 'run.pace.after' : 'run.pace.opening', { n: Math.abs(before) });
  const reading = (i: number) =>
    `${when(days[i])}: ${curves.map((curve, n) => `${curve.title} ${format(series[n]?.[i])}`).join(', ')}`;

  const answer = $derived.by(() => {
    const { mine, theirs, reached } = compare(own, others, measure);
    const [first, second] = reached;
    const verdict = !first ? 'alone' : mine > theirs ? 'ahead' : mine < theirs ? 'behind' : 'level';
    return t(`run.pace.${verdict}`, {
      when: when(stageOf(own)),
      mine: measure === 'share' ? t('run.pace.share', { share: format(mine) }) : t('run.pace.tickets', { n: mine }),
      theirs: format(theirs),
      other: second ? t('run.pace.average', { n: reached.length }) : t('run.pace.one', { title: first?.title ?? '' }),
    });
  });

  function add(select: HTMLSelectElement): void {
    oncompare([...compared, select.value]);
    select.value = '';
  }
</script>

{#snippet line(nth: number, points: string)}
  <polyline class={{ own: !nth }} stroke-dasharray={DASHES[nth - 1]} {points} />
{/snippet}

<Twin {title} {answer}>
  <div class="row choices no-print">
    <span class="either" role="group" aria-label={t('run.pace.measure')}>
      {#each ['share', 'tickets'] as const as one (one)}
        <button type="button" aria-pressed={measure === one} onclick={() => onmeasure(one)}>
          {t(`run.pace.by.${one}`)}
        </button>
      {/each}
    </span>
    {#each others as other, nth (nth)}
      <button
        class="button small"
        type="button"
        aria-label={t('run.pace.remove', { title: other.title })}
        onclick={() => oncompare(compared.filter((id) => id !== other.event))}
      >
        {other.title} <span aria-hidden="true">×</span>
      </button>
    {/each}
    {#if addable.length && others.length < DASHES.length}
      <select class="input" aria-label={t('run.pace.add')} onchange={({ currentTarget }) => add(currentTarget)}>
        <option value="">{t('run.pace.add')}</option>
        {#each addable as event (event.id)}<option value={event.id}>{event.title}</option>{/each}
      </select>
    {/if}
  </div>
  {#snippet chart()}
    <Plot
      {title}
      count={days.length}
      values={series.flat().map((value) => value ?? 0)}
      {today}
      anchor={days.includes(0) ? days.indexOf(0) : undefined}
      {format}
      label={(i) => label(days[i])}
      {reading}
    >
      {#snippet marks({ x, y })}
        {#each [...series.entries()].reverse() as [nth, values] (nth)}
          {@render line(
            nth,
            values.flatMap((value, i) => (value === undefined ? [] : `${x(i)},${y(value)}`)).join(' '),
          )}
        {/each}
      {/snippet}
    </Plot>
    <footer class="legend">
      {#each curves as curve, nth (nth)}<span>
          <svg aria-hidden="true">{@render line(nth, '0,4 32,4')}</svg>{curve.title}
        </span>{/each}
      <span class="push">{t('run.pace.axis')}</span>
    </footer>
  {/snippet}
  {#snippet table()}
    <thead>
      <tr>
        <th scope="col">{t('run.pace.day')}</th>
        {#each curves as curve, nth (nth)}<th scope="col" class="n">{curve.title}</th>{/each}
      </tr>
    </thead>
    <tbody>
      {#each [...days.entries()].slice(0, today + 1).reverse() as [i, day] (day)}
        <tr>
          <th scope="row">{when(day)}</th>
          {#each series as values, nth (nth)}<td class="n">{format(values[i])}</td>{/each}
        </tr>
      {/each}
    </tbody>
  {/snippet}
</Twin>

<style>
  .choices {
    padding: var(--s2) var(--s4);
  }
  .choices .button {
    white-space: normal;
  }
  select {
    inline-size: auto;
    max-inline-size: min(100%, 14rem);
  }
  polyline {
    fill: none;
    stroke: var(--ink-2);
    stroke-width: 1.5;
    stroke-linejoin: round;
    vector-effect: non-scaling-stroke;
    shape-rendering: geometricPrecision;
  }
  .own {
    stroke: var(--accent);
    stroke-width: 3;
  }
  .legend span {
    display: inline-flex;
    align-items: center;
    gap: var(--s2);
  }
  .legend svg {
    flex: none;
    inline-size: 32px;
    block-size: 8px;
  }
  @media (forced-colors: active) {
    polyline {
      stroke: CanvasText;
    }
    .own {
      stroke: Highlight;
    }
  }
</style>
