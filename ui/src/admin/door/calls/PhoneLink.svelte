<script lang="ts">
  import { phoneParts } from './phones';

  let { typed }: { typed: string } = $props();
</script>

<span translate="no">
  {#each phoneParts(typed) as { text, href }, nth (nth)}{#if href}<a {href}>{text}</a>{:else}{text}{/if}{/each}
</span>

<style>
  a {
    display: inline-flex;
    align-items: center;
    min-block-size: 1.5rem;
  }
</style>
