<!-- When a block goes back on sale. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { dayShort, time } from '$lib/i18n/format';
  import Filled from '$lib/components/Filled.svelte';
  import { t } from 'texts:admin-house';

  let { block, zone }: { block: Schemas['Block']; zone: string } = $props();
  const at = $derived(block.releases_at);
</script>

{#if at}
  <Filled text={t('blocking.goes')} when="{dayShort(at, zone)}, {time(at, zone)}" />
{:else}
  {t(typeof block.release_minutes_before === 'number' ? 'blocking.goes.paused' : 'blocking.stays')}
{/if}
