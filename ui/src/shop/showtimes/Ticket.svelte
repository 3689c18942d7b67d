<!-- The ticket: two pieces of paper that meet at a perforation. Only where somebody has, is offered or waits for tickets. -->
<script lang="ts">
  import type { Snippet } from 'svelte';

  let { across = false, children, stub }: { across?: boolean; children: Snippet; stub: Snippet } = $props();
</script>

<div class="torn" class:across><div>{@render children()}</div><div>{@render stub()}</div></div>
