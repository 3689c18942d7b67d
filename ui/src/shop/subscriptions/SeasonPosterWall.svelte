<!-- A season's posters side by side, as decoration. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import Poster from '$lib/components/Poster.svelte';

  let { posters, eager = false }: { posters: Schemas['EventImage'][]; eager?: boolean } = $props();
  /** Only whole rows. */
  const shown = $derived(posters.slice(0, posters.length >= 8 ? 8 : posters.length >= 6 ? 6 : 4));
</script>

{#if shown.length}
  <div aria-hidden="true" style:--columns={shown.length === 6 ? 3 : Math.max(2, Math.min(4, shown.length))}>
    {#each shown as image, n (n)}<Poster {image} {eager} sizes="(min-width: 44rem) 16vw, 33vw" />{/each}
  </div>
{/if}

<style>
  div {
    display: grid;
    grid-template-columns: repeat(var(--columns), minmax(0, 1fr));
    gap: clamp(var(--s2), 1.2vw, var(--s4));
    transform: rotate(-4deg);
  }
  div :global(.poster) {
    inline-size: 100%;
    aspect-ratio: 4 / 5;
    object-fit: cover;
    border-radius: var(--r-paper);
    box-shadow: var(--float);
  }
</style>
