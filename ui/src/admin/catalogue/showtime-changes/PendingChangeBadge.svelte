<!-- Replaces the state of a performance while a change to it is waiting. -->
<script lang="ts">
  import { time } from '$lib/i18n/format';
  import Filled from '$lib/components/Filled.svelte';
  import { kindOf, pending } from './pending.svelte';
  import { t } from 'texts:admin-changes';

  let { id }: { id: string } = $props();
  const waiting = $derived(pending.showtimes[id]);
</script>

{#if waiting}
  {const kind = $derived(kindOf(waiting))}
  <span class="tag {kind === 'cancelled' ? 'bad' : 'warn'}">
    <Filled text={t(`undo.at.${kind}`)} time={time(waiting.due_at, waiting.zone)} />
  </span>
{/if}
