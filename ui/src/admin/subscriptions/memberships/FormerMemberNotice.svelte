<!-- Says that a customer who is not a member used to be one. -->
<script lang="ts">
  import { readMembershipsOf } from '$admin/shared/subscriptions/read-memberships';
  import { t } from 'texts:admin-memberships';

  let { customer }: { customer: string } = $props();
</script>

{#await readMembershipsOf(customer).catch(() => []) then all}
  {#if all.some(({ state }) => ['lapsed', 'ended', 'refunded'].includes(state))}
    <div class="note warn">{t('mem.former')}</div>
  {/if}
{/await}
