<!-- Says what staff are waiting for, unless it is over in a moment. -->
<script lang="ts">
  import { onMount, type Snippet } from 'svelte';
  import type { Progress } from '$lib/components/downloads.svelte';

  const DELAY_MS = 1_000;
  let { text, progress, children }: { text: string; progress?: Progress; children?: Snippet } = $props();
  let isShown = $state(false);
  onMount(() => {
    const timer = setTimeout(() => (isShown = true), DELAY_MS);
    return () => clearTimeout(timer);
  });
</script>

{#if isShown}
  <div class="note row no-print">
    <span aria-live="polite">{text}</span>
    {#if progress}<progress aria-label={text} max={progress.total} value={progress.done}></progress>
    {:else}<progress aria-label={text}></progress>{/if}
    {@render children?.()}
  </div>
{/if}
