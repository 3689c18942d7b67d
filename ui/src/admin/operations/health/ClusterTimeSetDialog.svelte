<!-- Sets cluster time to that of the clocks, after showing what that would do. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import ActionDialog from '$admin/kit/ActionDialog.svelte';
  import { Query } from '$admin/kit/query.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { when } from '$admin/operations/services/status-text';
  import { t } from 'texts:admin-health';

  type Effect = keyof Schemas['ClusterTimeEffects'];
  let { onclose }: { onclose: () => void } = $props();
  const clocks = Query.of(() => given(client.GET('/api/v1/cluster/time')));
  const { value: preview, problem } = $derived(clocks);
  const change = $derived(preview?.time.change_ms ?? 0);
  const effects = $derived((Object.entries(preview?.effects ?? {}) as [Effect, number][]).filter(([, count]) => count));

  async function set(headers: Record<string, string>): Promise<void> {
    await given(client.PUT('/api/v1/cluster/time', { headers, body: { change_ms: change } }));
    onclose();
  }
</script>

<ActionDialog title={t('system.time.ask')} does={t('system.time.set')} grave ready={!!change} run={set} onno={onclose}>
  {#if preview && change}
    {const now = $derived(preview.time.cluster_time)}
    <p>{t('system.time.change', { from: when(now), to: when(new Date(Date.parse(now) + change).toISOString()) })}</p>
    {#if effects.length}
      <ul>
        {#each effects as [effect, count] (effect)}<li>{t(`system.time.${effect}`, { count })}</li>{/each}
      </ul>
    {:else}
      <p>{t('system.time.no_effects')}</p>
    {/if}
    <p>{t('system.time.sure')}</p>
  {:else if preview}
    <p>{t(preview.time.condition === 'right' ? 'system.time.right.more' : 'system.time.undecided.more')}</p>
  {/if}
  {#if problem}<Refusal {problem} retry={clocks.reload} />{/if}
</ActionDialog>
