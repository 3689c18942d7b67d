<!-- A seat's label that breaks only between words, so that "B-203" stays on one line. -->
<script lang="ts">
  let { label }: { label: string } = $props();
</script>

{#each label.split(/( )/) as part, n (n)}{#if n % 2}{part}{:else}<span translate="no">{part}</span>{/if}{/each}

<style>
  span {
    display: inline-block;
  }
</style>
