<!-- A text with what a browser's translation must leave as it is where its name stands: `Pay {price}`. -->
<script lang="ts">
  import Exact from './Exact.svelte';

  let { text, ...values }: { text: string; [name: string]: string } = $props();
</script>

{#each text.split(/\{(\w+)\}/) as part, n (n)}{#if n % 2}<Exact text={values[part] ?? ''} />{:else}{part}{/if}{/each}
