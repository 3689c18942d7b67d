<!-- Opens sales after a restore, either in place of the old cluster or as a copy of it. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import { problemOf } from '$lib/api/problem';
  import ActionDialog from '$admin/kit/ActionDialog.svelte';
  import LostSalesLink from './LostSalesLink.svelte';
  import { t } from 'texts:admin-services';

  type Props = {
    restore: Schemas['LastRestore'];
    lostSales: number;
    unblocked: number;
    reload: () => Promise<void>;
    onclose: () => void;
  };
  let { restore, lostSales, unblocked, reload, onclose }: Props = $props();
  const PURPOSES = ['successor', 'copy'] as const;
  let purpose: (typeof PURPOSES)[number] | undefined = $state();
  let wasRefused = $state(false);
  const stopsOther = $derived(purpose === 'successor' && (wasRefused || restore.other_cluster_seen));

  async function submit(): Promise<void> {
    const query = stopsOther ? { as: 'successor' } : purpose === 'copy' ? { as: 'copy' } : {};
    try {
      await given(client.POST('/api/v1/cluster/backup/open-sales', { params: { query } }));
      onclose();
      await reload();
    } catch (error) {
      if (problemOf(error).reason !== 'other-cluster-running') throw error;
      wasRefused = true;
    }
  }
</script>

<ActionDialog
  title={t('services.restored.open')}
  does={t(stopsOther ? 'services.open.other.do' : 'services.restored.open')}
  grave={stopsOther}
  run={submit}
  onno={onclose}
>
  <div class="stack" role="radiogroup" aria-labelledby="confirm-title">
    {#each PURPOSES as value (value)}
      <label class="check">
        <input type="radio" name="purpose" required {value} bind:group={purpose} />
        <span>
          <strong>{t(`services.open.${value}`)}</strong><br />
          <span class="dim">{t(`services.open.${value}.more`)}</span>
        </span>
      </label>
    {/each}
  </div>
  {#if purpose === 'successor'}
    <p>{t('services.restored.open.more')}</p>
    {#if unblocked}<p class="note warn" role="alert">{t('services.restored.unblocked', { n: unblocked })}</p>{/if}
    <LostSalesLink count={lostSales} />
  {/if}
  {#if stopsOther}
    <div class="note bad" role="alert">
      <p>{t('services.open.other')}</p>
      <label class="check"><input type="checkbox" required />{t('services.open.other.sure')}</label>
    </div>
  {/if}
</ActionDialog>
