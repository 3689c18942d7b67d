<!-- Warns if customers cannot pay online for these performances, all of which cost money. -->
<script lang="ts">
  import type { Schemas } from '../../api/client';
  import { now } from '../../api/now.svelte';
  import { Query } from '../kit/query.svelte';
  import { countTooSoon, readCutOff } from '../payments/cut-off';
  import { method } from '../payments/method';
  import { word } from 'texts:admin-event';

  let { dates }: { dates: Schemas['Showtime'][] } = $props();
  const cutOff = new Query(() => !method.name || undefined, readCutOff);
  const days = $derived(cutOff.value ?? 0);
  const n = $derived(countTooSoon(dates, days, now()));
</script>

{#if method.isMissing && dates.length}<p class="note warn" data-no-payment>{word('event.publish.no_payment')}</p>
{:else if n}<p class="note warn" data-too-soon>{word('event.publish.too_soon', { n, days })}</p>{/if}
