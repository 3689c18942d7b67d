<!-- The gift that an order's line has bought. -->
<script lang="ts">
  import { problemOf } from '$lib/api/problem';
  import ProblemBox from '$lib/components/ProblemBox.svelte';
  import { openGift } from '$domain/memberships/membership-api';
  import GiftMembershipCard from './GiftMembershipCard.svelte';

  let { url }: { url: string } = $props();
</script>

{#await openGift(url.split('#')[1] ?? '') then gift}
  <GiftMembershipCard {gift} {url} />
{:catch error}
  <ProblemBox problem={problemOf(error)} retry={() => location.reload()} />
{/await}
