<!-- A line on Today if there were unusual refunds in the last seven days. -->
<script lang="ts">
  import { client, given } from '$lib/api/client';
  import { houseZone, today } from '$admin/kit/time/days';
  import { repeat } from '$admin/kit/repeat.svelte';
  import { addDays } from '$admin/kit/time/wall';
  import { t } from 'texts:admin-unusual';

  const REFRESH_MS = 300_000;
  let found: { count: number; href: string } | undefined = $state.raw();

  repeat(REFRESH_MS, async () => {
    const until = today();
    const query = { from: addDays(until, -6), until, time_zone: houseZone };
    // Today itself says so if the server cannot be reached.
    const list = await given(client.GET('/api/v1/unusual-refunds', { params: { query } })).catch(() => undefined);
    if (list) found = { count: list.count, href: `/admin/reports?${new URLSearchParams(query)}#unusual-refunds` };
  });
</script>

{#if found?.count}<p class="small dim"><a href={found.href}>{t('unusual.today', { n: found.count })}</a></p>{/if}

<style>
  p {
    margin-block: 0 var(--gap);
  }
</style>
