<!-- Money that came by transfer too late, twice or too much, and goes back. -->
<script lang="ts">
  import type { Schemas } from '../api/client';
  import { money } from '../i18n/format';
  import Filled from '../parts/Filled.svelte';
  import { tell } from './words';

  let { order }: { order: Schemas['Order'] } = $props();
</script>

{#if order.to_return?.amount}<div class="note no-print"><h2><Filled text={tell('returning')} sum={money(order.to_return)} /></h2><p>{tell('returning.more')}</p></div>{/if}
