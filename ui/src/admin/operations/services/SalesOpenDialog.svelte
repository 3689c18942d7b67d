<!-- Opens sales after a restore, either in place of the old cluster or as a copy of it. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import { Work } from '$lib/components/work.svelte';
  import Confirm from '$admin/kit/Confirm.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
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
  const work = new Work();
  let purpose: (typeof PURPOSES)[number] | undefined = $state();
  let wasRefused = $state(false);
  const stopsOther = $derived(purpose === 'successor' && (wasRefused || restore.other_cluster_seen));

  async function submit(): Promise<void> {
    const query = stopsOther ? { as: 'successor' } : purpose === 'copy' ? { as: 'copy' } : {};
    await work.do(async () => {
      await given(client.POST('/api/v1/cluster/backup/open-sales', { params: { query } }));
      onclose();
      await reload();
    });
    if (work.problem?.reason === 'other-cluster-running') [wasRefused, work.problem] = [true, undefined];
  }
</script>

<Confirm
  title={t('services.restored.open')}
  does={t(stopsOther ? 'services.open.other.do' : 'services.restored.open')}
  grave={stopsOther}
  busy={work.busy}
  onyes={submit}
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
  {#if work.problem}<Refusal problem={work.problem} />{/if}
</Confirm>
