<!-- Gives the tests a component in which a query can live. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import Loaded from './Loaded.svelte';
  import type { Query } from './query.svelte';

  let { create }: { create: () => Query<string, string> } = $props();
  const query = untrack(() => create());
</script>

<Loaded of={query}>
  {#snippet children(value)}<output>{value}</output>{/snippet}
</Loaded>
