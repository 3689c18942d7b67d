<!-- Loads the house of a date or a subscription and follows it live. -->
<script lang="ts">
  import { here } from '$lib/navigation/router.svelte';
  import Head from '$admin/shared/navigation/Head.svelte';
  import { LiveHouse } from '$admin/shared/showtimes/live-house.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { LiveSubscription } from '$admin/subscriptions/packages/live-seats.svelte';
  import { tell } from 'texts:admin';
  import Counter from './Counter.svelte';
  import { discardSale, leftItems, resumeSale, timeLeft } from '$admin/shared/desk/sale-items.svelte';
  import { wouldJoin } from './unfinished-sale';
  import Unfinished from './UnfinishedSalePage.svelte';

  let { id }: { id: string } = $props();
  // The frame creates the page again for each date.
  // svelte-ignore state_referenced_locally
  const live = id.startsWith('pkg_') ? new LiveSubscription(id) : new LiveHouse(id);
  const joins = $derived(wouldJoin(leftItems(), { showtime: id, isNewSale: here.path.startsWith('/admin/sale/'), query: new URLSearchParams(here.query) }));
  const hasLapsed = $derived(leftItems().every((item) => timeLeft([item]) === 0));
  $effect(() => {
    if (!joins) resumeSale();
    // There are no seats left to ask about, but the sale's customer must not carry over.
    else if (hasLapsed) void discardSale();
  });
</script>

{#if live.problem}
  <Head title={tell('nav.desk')} />
  <Refusal problem={live.problem} retry={() => location.reload()} />
{:else if live.of && joins && !hasLapsed}<Unfinished shown={live.of} />
{:else if live.of && live.house && !joins}<Counter {live} house={live.house} shown={live.of} subscription={live instanceof LiveSubscription ? live.subscription : undefined} />
{:else}<div class="skeleton" aria-hidden="true"><div></div><div></div></div>{/if}
