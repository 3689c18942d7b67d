<!-- The places of a hold, with what the buyer should be told about them. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { say } from '$lib/i18n/words.svelte';
  import Exact from '$lib/components/Exact.svelte';
  import { placesIn } from '$admin/shared/desk/places';
  import { word } from 'texts:admin-desk';

  let { hold }: { hold: Schemas['Hold'] } = $props();
  const ROWS_NAMED = 6;
  const notes = $derived((['wheelchair', 'companion', 'restricted_view'] as const).filter((one) => hold.places.some((place) => place.attributes?.includes(one))));
</script>

<strong><Exact text={placesIn([hold], ROWS_NAMED)} /></strong>
{#if hold.places.length > 1}<span class="tag {hold.together ? 'ok' : 'warn'}">{word(hold.together ? 'desk.together' : 'desk.apart')}</span>{/if}
{#each notes as note (note)}<span class="tag warn">{say(`seat.${note === 'restricted_view' ? 'restricted' : note}`)}</span>{/each}
