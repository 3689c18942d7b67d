<!-- Requests a snapshot for the backup, and follows it in the status that the page keeps loading. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import { Work } from '$lib/components/work.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { when } from './status-text';
  import { t } from 'texts:admin-services';

  let { status }: { status: Schemas['BackupStatus'] } = $props();
  const work = new Work();
  let requestedAt = $state('');
  const { snapshot_at: takenAt, error } = $derived(status);
  const isWaiting = $derived(!!requestedAt && (!takenAt || Date.parse(takenAt) < Date.parse(requestedAt)));
  const isBusy = $derived(work.busy || (isWaiting && !error));

  async function request(): Promise<void> {
    requestedAt = '';
    requestedAt = (await given(client.POST('/api/v1/cluster/backup/snapshot'))).requested_at;
  }
</script>

<p class="row">
  <button class="button" type="button" aria-disabled={isBusy} onclick={() => isBusy || work.do(request)}>
    {t('services.snapshot')}
  </button>
  <span role="status">
    {#if isBusy}
      {t('services.snapshot.running')}
    {:else if isWaiting}
      <span class="bad">{t('services.snapshot.failing')}</span> <span lang="en">{error}</span>
    {:else if requestedAt && takenAt}
      {t('services.snapshot.done', { when: when(takenAt) })}
    {/if}
  </span>
</p>
{#if work.problem}<Refusal problem={work.problem} />{/if}

<style>
  span {
    overflow-wrap: anywhere;
  }
</style>
