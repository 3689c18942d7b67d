<!-- Says what staff are waiting for, unless it is over in a moment. -->
<script lang="ts">
  import { onMount, type Snippet } from 'svelte';

  const DELAY_MS = 1_000;
  let { text, children }: { text: string; children?: Snippet } = $props();
  let isShown = $state(false);
  onMount(() => {
    const timer = setTimeout(() => (isShown = true), DELAY_MS);
    return () => clearTimeout(timer);
  });
</script>

{#if isShown}
  <div class="note row no-print">
    <span aria-live="polite">{text}</span>
    <progress aria-label={text}></progress>
    {@render children?.()}
  </div>
{/if}
