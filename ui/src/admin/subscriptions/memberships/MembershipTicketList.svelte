<!-- The tickets that have a membership's benefits. -->
<script lang="ts">
  import Exact from '$lib/components/Exact.svelte';
  import { dateTime } from '$admin/kit/time/days';
  import type { Membership } from '$admin/shared/subscriptions/read-memberships';
  import { t } from 'texts:admin-memberships';

  let { uses }: { uses: Membership['uses'] } = $props();
</script>

<ul data-uses>
  {#each uses as { showtime, title, starts_at, zone, tickets } (showtime)}
    <li>{title}, <Exact text={dateTime(starts_at, zone)} />: {t('mem.tickets.n', { n: tickets })}</li>
  {/each}
</ul>

<style>
  ul {
    margin-block: 0;
    overflow-wrap: anywhere;
  }
</style>
