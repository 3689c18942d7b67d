<!-- The upcoming performances that are sold without the house's taxes, such as those from before they were chosen. -->
<script lang="ts">
  import { untaxedAmong } from '$admin/catalogue/events/untaxed';
  import ChangePreviewDialog from '$admin/catalogue/showtime-changes/ChangePreviewDialog.svelte';
  import Loaded from '$admin/kit/Loaded.svelte';
  import { Query } from '$admin/kit/query.svelte';
  import { upcoming } from '$admin/shared/showtimes/programme';
  import { cluster } from '$lib/api/clock';
  import type { Defaults } from './defaults';
  import { t } from 'texts:admin-prices';

  let { taxes }: { taxes: Defaults['taxes'] } = $props();
  let isReviewing = $state(false);
  const untaxed = Query.of(async () => untaxedAmong(await upcoming(), [], cluster.now()));
  const edits = $derived(untaxed.value?.map(({ id }) => ({ id, patch: { taxes } })) ?? []);

  function close(): void {
    isReviewing = false;
    void untaxed.reload();
  }
</script>

{#if untaxed.problem}<Loaded of={untaxed} />{/if}
{#if edits.length}
  <div class="note warn" role="status">
    <p>{t('prices.untaxed', { n: edits.length })}</p>
    <button class="button" type="button" onclick={() => (isReviewing = true)}>{t('prices.untaxed.add')}</button>
  </div>
{/if}
{#if isReviewing}
  <ChangePreviewDialog
    title={t('prices.untaxed.title')}
    {edits}
    action={(n) => t('prices.save', { n })}
    ondone={close}
    onclose={close}
  >
    <p>{t('prices.keep')}</p>
  </ChangePreviewDialog>
{/if}
