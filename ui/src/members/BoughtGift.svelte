<!-- The gift that an order's line has bought. -->
<script lang="ts">
  import { problemOf } from '../api/problem';
  import ProblemBox from '../parts/ProblemBox.svelte';
  import { openGift } from './api';
  import GiftCard from './GiftCard.svelte';

  let { url }: { url: string } = $props();
</script>

{#await openGift(url.split('#')[1] ?? '') then gift}
  <GiftCard {gift} {url} />
{:catch error}
  <ProblemBox problem={problemOf(error)} retry={() => location.reload()} />
{/await}
