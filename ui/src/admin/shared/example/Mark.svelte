<!-- Marks what is part of the example, with the way to where it is removed. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { example, isExample, look } from './example.svelte';
  import { word } from 'texts:admin-example';

  let { id }: { id: string } = $props();
  onMount(() => void (example() ?? look()));
</script>

{#if isExample(id)}<a class="tag warn" href="/admin" title={word('example.part')} data-example>{word('example')}</a>{/if}
