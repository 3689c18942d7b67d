<!-- On Today, for operators: urgent alerts, an unconfirmed recovery key, closed sales, and that this is a copy. -->
<script lang="ts">
  import { stored } from '$lib/api/storage';
  import UrgentHealthNotice from '$admin/operations/health/UrgentHealthNotice.svelte';
  import { KEY_UNCONFIRMED } from './backup';
  import ClusterReplacedNotice from './ClusterReplacedNotice.svelte';
  import ClusterRestoredNotice from './ClusterRestoredNotice.svelte';
  import { serviceStatus } from './status.svelte';
  import { t } from 'texts:admin-services';

  const EVERY_MS = 15_000;
  const status = serviceStatus(EVERY_MS);
  const backup = $derived(status.value?.backup);
</script>

<UrgentHealthNotice />
{#if backup?.target && stored<boolean>(KEY_UNCONFIRMED, false)}
  <p class="note warn"><a href="/admin/services#backup">{t('services.key.unconfirmed')}</a></p>
{/if}
{#if backup?.replaced}
  <ClusterReplacedNotice by={backup.replaced} reload={status.reload} />
{:else if backup?.restore?.sales_closed || backup?.restore?.copy}
  <ClusterRestoredNotice
    restore={backup.restore}
    lostSales={backup.lost_sales}
    unblocked={backup.lost_sales_unblocked}
    reload={status.reload}
  />
{/if}

<style>
  p {
    margin-block-end: var(--gap);
  }
</style>
