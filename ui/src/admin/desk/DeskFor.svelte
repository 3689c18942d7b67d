<!-- Loads the house of a date or a subscription and follows it live. -->
<script lang="ts">
  import Head from '../frame/Head.svelte';
  import { LiveHouse } from '../live-house.svelte';
  import Refusal from '../Refusal.svelte';
  import { LiveSubscription } from '../subscriptions/live.svelte';
  import { tell } from '../words';
  import Counter from './Counter.svelte';

  let { id }: { id: string } = $props();
  // The frame creates the page again for each date.
  // svelte-ignore state_referenced_locally
  const live = id.startsWith('pkg_') ? new LiveSubscription(id) : new LiveHouse(id);
</script>

{#if live.problem}
  <Head title={tell('nav.desk')} />
  <Refusal problem={live.problem} retry={() => location.reload()} />
{:else if live.of && live.house}<Counter {live} house={live.house} shown={live.of} subscription={live instanceof LiveSubscription ? live.subscription : undefined} />
{:else}<div class="skeleton" aria-hidden="true"><div></div><div></div></div>{/if}
