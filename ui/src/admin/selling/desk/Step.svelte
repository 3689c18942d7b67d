<!-- The heading of one of the desk's three columns. -->
<script lang="ts">
  import type { Snippet } from 'svelte';

  let { number, at, title, children }: { number: number; at: number; title: string; children?: Snippet } = $props();
</script>

<header>
  <span class="number" class:now={number === at} aria-hidden="true">{number < at ? '✓' : number}</span>
  <h2>{title}</h2>
  {#if children}<span class="push dim small">{@render children()}</span>{/if}
</header>

<style>
  header { display: flex; align-items: center; gap: var(--s2); }
  .number { display: grid; place-items: center; flex: none; inline-size: 1.375rem; block-size: 1.375rem; border: 1px solid var(--accent); border-radius: 50%; color: var(--accent); font-size: 0.75rem; font-weight: 600; }
  header :global(.button) { padding: 0 var(--s1); }
  @media (pointer: fine) { header :global(.button) { min-block-size: 1.5rem; } }
  /* On a phone, the payment comes before the seats. */
  @media (width <= 50em) { .number { display: none; } }
  .now { background: var(--accent); color: var(--on-accent); }
</style>
