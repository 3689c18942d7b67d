<!-- Shows a query's value, a skeleton until it has one, and a refusal with "Try again". -->
<script lang="ts" generics="T, Input">
  import type { Snippet } from 'svelte';
  import Refusal from './Refusal.svelte';
  import type { Query } from './query.svelte';

  /** A form leaves out `children`, because it shows its own copy of the value. */
  let { of, children }: { of: Query<T, Input>; children?: Snippet<[T]> } = $props();
  // Beside a refusal, the answer for an older input would be taken for the one that was asked for.
  const value = $derived(of.problem ? of.current : of.value);
</script>

{#if of.problem}<Refusal problem={of.problem} retry={of.reload} />{/if}
{#if value !== undefined}
  {@render children?.(value)}
{:else if !of.problem}
  <div class="skeleton" aria-hidden="true">
    <div></div>
    <div></div>
  </div>
{/if}
