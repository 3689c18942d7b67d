<!-- Says what happens to a customer's links when their e-mail address is changed or removed. -->
<script lang="ts">
  import { word } from 'texts:admin-links';

  let { before, now }: { before?: string | null; now?: string } = $props();
  const isChanged = $derived(before?.toLowerCase() !== now?.trim().toLowerCase());
</script>

<div aria-live="polite" class:vh={!before || !isChanged}>
  {#if before && isChanged}
    <p class="small">
      {word('links.moved', { email: before })}
      {#if now}{word('links.moved.sent')}{/if}
    </p>
  {/if}
</div>

<style>
  p {
    margin: 0;
    overflow-wrap: anywhere;
  }
</style>
