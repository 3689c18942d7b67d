<!-- The title of the window; a page's own words, then the house's. -->
<script lang="ts">
  import { houseName } from './brand.svelte';

  let { text }: { text: string } = $props();
</script>

<svelte:head><title>{text ? `${text} · ${houseName()}` : houseName()}</title></svelte:head>
