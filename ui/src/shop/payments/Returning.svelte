<!-- Money that came by transfer too late, twice or too much, and goes back. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { money } from '$lib/i18n/format';
  import Filled from '$lib/components/Filled.svelte';
  import { tell } from './words';

  let { order }: { order: Schemas['Order'] } = $props();
</script>

{#if order.to_return?.amount}<div class="note no-print"><h2><Filled text={tell('returning')} sum={money(order.to_return)} /></h2><p>{tell('returning.more')}</p></div>{/if}
