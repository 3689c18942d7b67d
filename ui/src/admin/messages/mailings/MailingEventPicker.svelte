<!-- Whose ticket holders to write to. Each event leads to its next performance, where others can be added. -->
<script lang="ts">
  import Exact from '$lib/components/Exact.svelte';
  import { whenOf } from '$admin/catalogue/blocks/showtime-scope';
  import DataTable from '$admin/kit/DataTable.svelte';
  import Loaded from '$admin/kit/Loaded.svelte';
  import { Query } from '$admin/kit/query.svelte';
  import { groupBy } from '$admin/shared/orders/ticket-groups';
  import { upcoming } from '$admin/shared/showtimes/programme';
  import { t } from 'texts:admin-audience';

  const events = Query.of(async () => {
    const all = (await upcoming()).filter(({ state }) => state !== 'draft');
    return groupBy(all, ({ event }) => event).map(([first]) => first);
  });
</script>

<Loaded of={events}>
  {#snippet children(next)}
    {#if next.length}
      <DataTable class="" columns={[t('audience.event'), t('audience.next')]} rows={next}>
        {#snippet row(one)}
          <tr>
            <th scope="row"><a href="/admin/audience/{one.id}">{one.title}</a></th>
            <td><Exact text={one.state === 'postponed' ? t('state.postponed') : whenOf(one)} /></td>
          </tr>
        {/snippet}
      </DataTable>
    {:else}<p class="dim">{t('audience.no_events')}</p>{/if}
  {/snippet}
</Loaded>
