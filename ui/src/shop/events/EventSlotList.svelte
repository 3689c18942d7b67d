<!-- The times of entry on an event's page. Each leads to its tickets. -->
<script lang="ts">
  import { now } from '$lib/api/now.svelte';
  import { time } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import { weekdayMark } from '$domain/showtimes/night-slots';
  import { zone } from '$domain/showtimes/sale';
  import SlotDayPicker from '$shop/showtimes/SlotDayPicker.svelte';
  import { type Days, leftIn, pathOf, sells, type Slot } from '$domain/showtimes/slots';
  import { keepInAddress } from './url-state';

  let { event, loaded, onslots }: { event: string; loaded: Days; onslots: (slots: Slot[]) => void } = $props();
  const keepDay = (date: string) => keepInAddress(event, { date });
</script>

<SlotDayPicker {event} {loaded} onday={keepDay} {onslots}>
  {#snippet tile(slot, shownDay)}
    <a class={['slot', { bookable: sells(slot, now()) }]} href={pathOf(slot, now())} onclick={() => keepDay(shownDay)}>
      <strong><Exact text={weekdayMark(slot) + time(slot.starts_at, zone(slot))} /></strong>
      <span class="small">{leftIn(slot, now())}</span>
    </a>
  {/snippet}
</SlotDayPicker>
