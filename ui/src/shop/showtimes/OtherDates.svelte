<!-- For a sold-out date: the next dates of the same event that still have tickets. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import type { Schemas } from '$lib/api/client';
  import { now } from '$lib/api/now.svelte';
  import { dayShort, lastDay, time } from '$lib/i18n/format';
  import { say } from '$lib/i18n/words.svelte';
  import Exact from '$lib/components/Exact.svelte';
  import { isOpen } from '$domain/showtimes/sale-status';
  import { dayOf, readDates } from '$domain/showtimes/slots';

  type Showtime = Schemas['Showtime'];
  let { showtime }: { showtime: Showtime } = $props();
  const SHOWN = 3;
  let others: Showtime[] = $state.raw([]);

  async function load(): Promise<void> {
    const { dates: items } = await readDates({ id: showtime.event, timed_entry: showtime.timed_entry }, dayOf(showtime));
    others = items.filter((s) => s.id !== showtime.id && isOpen(s, now())).sort((a, b) => a.starts_at.localeCompare(b.starts_at)).slice(0, SHOWN);
  }
  onMount(() => void load().catch(() => undefined));
</script>

{#if others.length}
  <p class="row small" data-other-dates>{say('other.dates')}{#each others as s (s.id)}<a href="/s/{s.id}">{dayShort(s.starts_at, s.zone ?? 'UTC')}, <Exact text={time(s.starts_at, s.zone ?? 'UTC')} />{lastDay(s)}</a>{/each}</p>
{/if}
