<!-- The moves of a swap round, drawn on the plan as arrows from the old seats to the new. -->
<script lang="ts">
  import type { House } from '$domain/seat-map/house';
  import { arrowOf, middleOf, pointsOf } from './plan-outlines';
  import ZoomableSeatingPlan from './ZoomableSeatingPlan.svelte';
  import SeatingPlanMarks from './SeatingPlanMarks.svelte';
  import type { Right } from './renewal';
  import type { Numbered } from './swaps';
  import { t } from 'texts:admin-renewal';

  /** With `picked`, the other subscribers' arrows fade. */
  let { house, round, picked }: { house: House; round: Numbered; picked: string[] } = $props();
  const seatOf = $derived(new Map(house.ids.map((id, seat) => [id, seat])));
  const pointsAt = (seats: Right['seats']) =>
    pointsOf(
      house,
      seats.flatMap(({ place }) => seatOf.get(place ?? '') ?? []),
    );
  const parties = $derived([
    ...round.moves.map((move) => ({ ...move, kind: 'moves', seats: move.from })),
    ...round.stays.map((one) => ({ ...one, kind: 'stays' })),
  ]);
  const vacated = $derived(new Set(round.moves.flatMap(({ from }) => from.map(({ place }) => place))));
  const isFaded = (right: string) => picked.length > 0 && !picked.includes(right);
  const nameOf = (seat: number) =>
    [house.labels[seat], parties.find(({ seats }) => seats.some(({ place }) => place === house.ids[seat]))?.name]
      .filter(Boolean)
      .join(' · ');
</script>

{#snippet pill(kind: string, points: [number, number][], size: number)}
  <g class={kind}>
    <path class="edge" d="M{points.join('L')}h0" stroke-width={size * 1.2} />
    <path class="inside" d="M{points.join('L')}h0" stroke-width={size} />
  </g>
{/snippet}

<ZoomableSeatingPlan
  {house}
  {nameOf}
  start={pointsAt([...parties.flatMap(({ seats }) => seats), ...round.moves.flatMap(({ to }) => to)])}
>
  <marker id="swap-arrow" viewBox="0 0 10 10" refX="7" refY="5" markerWidth="4.5" markerHeight="4.5" orient="auto">
    <path d="M0 0L10 5L0 10z" />
  </marker>
  <SeatingPlanMarks mark="none" points={pointsOf(house, [...house.ids.keys()])} size={house.seat} />
  {#each round.moves as { right, to } (right)}
    {const points = $derived(pointsAt(to.filter(({ place }) => !vacated.has(place))))}
    {#if points.length}<g class={{ faded: isFaded(right) }}>{@render pill('free', points, house.seat)}</g>{/if}
  {/each}
  {#each parties as { right, number, kind, seats } (number)}
    {const points = $derived(pointsAt(seats))}
    {#if points.length}
      {const [x, y] = $derived(middleOf(points))}
      <g class={{ faded: isFaded(right) }}>
        {@render pill(kind, points, house.seat)}
        <text class={kind} {x} {y} font-size={house.seat * 0.8}>{number}</text>
      </g>
    {/if}
  {/each}
  {#each round.moves as move (move.right)}
    {const [from, to] = $derived([pointsAt(move.from), pointsAt(move.to)])}
    {#if from.length && to.length}<path
        class={['arrow', { faded: isFaded(move.right) }]}
        d={arrowOf(middleOf(from), middleOf(to), house.seat * 0.8)}
        stroke-width={house.seat * 0.12}
        marker-end="url(#swap-arrow)"
      />{/if}
  {/each}
</ZoomableSeatingPlan>
<footer>
  <ul class="plain legend" aria-hidden="true">
    {#each ['moves', 'free', 'stays'] as const as kind (kind)}
      <li>
        <svg viewBox="-7 -7 24 14">
          {@render pill(
            kind,
            [
              [0, 0],
              [10, 0],
            ],
            10,
          )}
        </svg>{t(`renew.swaps.legend.${kind}`)}
      </li>
    {/each}
  </ul>
</footer>

<style>
  path {
    forced-color-adjust: none;
  }
  .edge,
  .inside,
  .arrow {
    fill: none;
    stroke: var(--tier-0);
    stroke-linecap: round;
    stroke-linejoin: round;
  }
  .stays .edge {
    stroke: var(--line);
  }
  .free .inside {
    stroke: var(--card);
  }
  .stays .inside {
    stroke: var(--soft);
  }
  .arrow {
    stroke: var(--ink);
  }
  marker {
    fill: var(--ink);
  }
  text {
    fill: var(--ink);
    font-weight: 650;
    text-anchor: middle;
    dominant-baseline: central;
  }
  text.moves {
    fill: var(--tier-ink-0);
  }
  .faded {
    opacity: 0.2;
  }
  ul {
    justify-content: center;
  }
  li {
    display: flex;
    align-items: center;
    gap: var(--s1);
  }
  li svg {
    inline-size: 1.5rem;
  }
</style>
