<!-- The memberships that an order has bought. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { Query } from '$admin/kit/query.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import MembershipPeriodItem from './MembershipPeriodItem.svelte';
  import { readMembership } from '$admin/shared/subscriptions/read-memberships';

  let { order }: { order: Schemas['Order'] } = $props();

  // The memberships of an order that has ended unpaid are removed.
  const wanted = $derived(['paid', 'partly_refunded'].includes(order.state) ? (order.lines ?? []) : []);
  const list = new Query(
    () => wanted.flatMap(({ membership, refunded }) => (!refunded && membership?.id) || []),
    (ids) => Promise.all(ids.map(readMembership)),
  );
</script>

{#if list.problem}<Refusal problem={list.problem} retry={list.reload} />{/if}
{#each list.value ?? [] as membership (membership.id)}<MembershipPeriodItem
    {membership}
    isOnOrder
    giftUrl={wanted.find((line) => line.membership?.id === membership.id)?.membership?.gift_url}
    onchange={list.reload}
  />{/each}
