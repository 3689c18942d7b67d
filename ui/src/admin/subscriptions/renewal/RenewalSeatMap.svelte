<!-- The plan of a renewal, on which each subscriber's seat shows their answer. -->
<script lang="ts">
  import { locale } from '$lib/i18n/format';
  import type { House } from '$domain/seat-map/house';
  import { stateOf } from './seat-right-text';
  import { GROUPS } from './renewal-figures';
  import { MARKS, pointsOf, seatsByMark } from './plan-outlines';
  import ZoomableSeatingPlan from './ZoomableSeatingPlan.svelte';
  import SeatingPlanMarks from './SeatingPlanMarks.svelte';
  import type { Right } from './renewal';
  import { t } from 'texts:admin-renewal';

  let { house, map, rights, onopen }: { house: House; map: string; rights: Right[]; onopen: (right: Right) => void } =
    $props();
  const marks = Object.values(MARKS);
  const seats = $derived(seatsByMark(map, house.count));
  /** A seat that somebody has given up may have a new subscriber, who comes last and so replaces them here. */
  const owners = $derived.by(() => {
    const hasLeft = ({ state }: Right) =>
      [...GROUPS.ended, ...GROUPS.paused, ...GROUPS.impossible].some((one) => one === state);
    const ordered = [...rights.filter(hasLeft), ...rights.filter((right) => !hasLeft(right))];
    return new Map(ordered.flatMap((right) => right.seats.map(({ place }) => [place, right] as const)));
  });
  const ownerOf = (seat: number) => owners.get(house.ids[seat]);

  function nameOf(seat: number): string {
    const right = ownerOf(seat);
    return [house.labels[seat], right?.name, right && stateOf(right)].filter(Boolean).join(' · ');
  }
  function open(seat: number): void {
    const right = ownerOf(seat);
    if (right) onopen(right);
  }
</script>

<ZoomableSeatingPlan {house} {nameOf} onseat={open}>
  {#each marks as mark (mark)}<SeatingPlanMarks {mark} points={pointsOf(house, seats[mark])} size={house.seat} />{/each}
</ZoomableSeatingPlan>
<footer>
  <ul class="plain legend">
    {#each marks.filter((mark) => seats[mark].length) as mark (mark)}
      <li data-mark={mark}>
        <svg viewBox="-5.5 -5.5 11 11" aria-hidden="true"><SeatingPlanMarks {mark} points={[[0, 0]]} size={10} /></svg>
        {t(`renew.group.${mark}`)} <strong>{seats[mark].length.toLocaleString(locale())}</strong>
      </li>
    {/each}
  </ul>
</footer>

<style>
  ul {
    justify-content: center;
  }
  li {
    display: flex;
    align-items: center;
    gap: var(--s1);
  }
  svg {
    inline-size: 1rem;
    block-size: 1rem;
  }
  strong {
    color: var(--ink);
  }
</style>
