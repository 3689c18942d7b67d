<!-- Where tickets have run out: the way to the waitlist, if there is one, and with `others` to dates that still have tickets. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { waitingFor } from '$lib/api/waitlist';
  import { day } from '$lib/i18n/format';
  import { say } from '$lib/i18n/words.svelte';

  let { showtime, quiet = false, others = false }: { showtime: Schemas['Showtime']; quiet?: boolean; others?: boolean } = $props();
</script>

{#if others}{#await import('$shop/showtimes/OtherDates.svelte') then { default: OtherDates }}<OtherDates {showtime} />{:catch}{/await}{/if}
{#if waitingFor(showtime).open}<a class="button small" class:quiet href="/w/{showtime.id}" aria-label="{say('waitlist')}, {day(showtime.starts_at, showtime.zone ?? 'UTC')}">{say('waitlist')}</a>{/if}
