<!-- What follows when a membership ends: a later period moves, and tickets keep their price. -->
<script lang="ts">
  import { problemOf } from '$lib/api/problem';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { readMembership } from '$admin/shared/subscriptions/read-memberships';
  import MembershipTicketList from './MembershipTicketList.svelte';
  import { t } from 'texts:admin-memberships';

  let { id }: { id: string } = $props();
</script>

{#await readMembership(id) then { uses, renewed }}
  {#if renewed}<p>{t('mem.moves')}</p>{/if}
  {#if uses.length}
    <div class="note warn">
      <p>{t('mem.uses.stay')}</p>
      <MembershipTicketList {uses} />
    </div>
  {/if}
{:catch error}<Refusal problem={problemOf(error)} />{/await}
