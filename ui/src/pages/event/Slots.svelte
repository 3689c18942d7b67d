<!-- The times of entry on an event's page. Each leads to its tickets. -->
<script lang="ts">
  import { now } from '../../api/now.svelte';
  import { time } from '../../i18n/format';
  import Exact from '../../parts/Exact.svelte';
  import { weekdayMark } from '../../show/nights';
  import { zone } from '../../show/sale';
  import SlotDays from '../../show/SlotDays.svelte';
  import { type Days, leftIn, pathOf, sells, type Slot } from '../../show/slots';
  import { keepInAddress } from './address';

  let { event, loaded, onslots }: { event: string; loaded: Days; onslots: (slots: Slot[]) => void } = $props();
  const keepDay = (date: string) => keepInAddress(event, { date });
</script>

<SlotDays {event} {loaded} onday={keepDay} {onslots}>
  {#snippet tile(slot, shownDay)}
    <a class="slot" class:bookable={sells(slot, now())} href={pathOf(slot, now())} onclick={() => keepDay(shownDay)}>
      <strong><Exact text={weekdayMark(slot) + time(slot.starts_at, zone(slot))} /></strong>
      <span class="small">{leftIn(slot, now())}</span>
    </a>
  {/snippet}
</SlotDays>
