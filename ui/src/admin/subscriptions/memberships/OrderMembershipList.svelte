<!-- The memberships that an order has bought. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import type { Schemas } from '$lib/api/client';
  import { Work } from '$lib/components/work.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import MembershipPeriodItem from './MembershipPeriodItem.svelte';
  import { type Membership, readMembership } from '$admin/shared/subscriptions/read-memberships';

  let { order }: { order: Schemas['Order'] } = $props();
  const work = new Work();
  let memberships: Membership[] = $state.raw([]);

  // The memberships of an order that has ended unpaid are removed.
  const wanted = $derived(['paid', 'partly_refunded'].includes(order.state) ? (order.lines ?? []) : []);
  const load = () =>
    work.do(async () => {
      const ids = wanted.flatMap(({ membership, refunded }) => (!refunded && membership?.id) || []);
      memberships = await Promise.all(ids.map(readMembership));
    });
  $effect(() => {
    if (wanted) void untrack(load);
  });
</script>

{#if work.problem}<Refusal problem={work.problem} retry={load} />{/if}
{#each memberships as membership (membership.id)}<MembershipPeriodItem
    {membership}
    isOnOrder
    giftUrl={wanted.find((line) => line.membership?.id === membership.id)?.membership?.gift_url}
    onchange={load}
  />{/each}
