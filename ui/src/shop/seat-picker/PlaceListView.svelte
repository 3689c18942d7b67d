<!-- The plan as a list: standing areas and every single seat. Screen readers hear when others take seats nearby. -->
<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import { store, stored, visit } from '$lib/api/storage';
  import type { Shows } from '$domain/seat-map/house';
  import SeatList from '$domain/seat-map/SeatList.svelte';
  import StandingAreaPicker from './StandingAreaPicker.svelte';
  import { toggleSeat } from './find-places';
  import type { Selection } from './selection.svelte';
  import { t } from 'texts:seats';

  /** Somebody in the list hears of others' purchases at most so often. */
  const TELL_EVERY_MS = 15_000;

  type Props = { selection: Selection; canChoose: boolean; section: number };
  let { selection, canChoose, section = $bindable() }: Props = $props();
  const { house, mine, shows, live, knowsAvailability } = $derived(selection);
  let list: ReturnType<typeof SeatList> | undefined = $state();
  let spoken = $state('');
  let [taken, toldAt] = [0, 0];
  /** The filter that was on when the visitor last picked a section. Their choice stands until the filter changes. */
  let pickedWith: Shows | undefined;

  /** A section that was picked by hand, with the filter and the seats that were chosen then. */
  type Picked = { section: number; part: number; basis: string };
  const key = $derived(`usher.list.${selection.showtime.id}`);
  const basis = () => `${selection.filter} ${[...mine].join()}`;
  function keepPicked(section: number, part: number): void {
    pickedWith = shows;
    store(key, { section, part, basis: basis() } satisfies Picked, visit);
  }
  onMount(() => {
    const picked = stored<Picked | undefined>(key, undefined, visit);
    const stands = picked?.basis === basis();
    if (stands) list?.open(picked.section, picked.part);
    if (stands || mine.size) pickedWith = shows;
  });

  // Opens a part of the list that has some of what the filter shows.
  $effect(() => {
    if (shows !== pickedWith && list && knowsAvailability) untrack(() => (section = list?.seek() ?? section));
  });

  export function changed(seat: number): void {
    if (house.section[seat] === section && !house.isFree(seat)) taken += 1;
    if (taken && list?.inUse() && performance.now() - toldAt > TELL_EVERY_MS) {
      spoken = t('told.taken', { n: taken, section: house.sections[section]?.name ?? '' });
      [taken, toldAt] = [0, performance.now()];
    }
    list?.changed(seat);
  }
</script>

{#if house.areas.length}<StandingAreaPicker {selection} {canChoose} />{/if}
<SeatList
  bind:this={list}
  {house}
  {section}
  {mine}
  {shows}
  follows
  version={live.version}
  ontoggle={(seat) => canChoose && toggleSeat(selection, seat)}
  onfocus={() => undefined}
  onsection={(to) => (section = to)}
  onpick={keepPicked}
  ontell={(text) => (spoken = text)}
/>
<p class="vh" role="status">{spoken}</p>
