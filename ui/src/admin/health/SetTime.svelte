<!-- Sets cluster time to that of the clocks, after showing what that would do. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { client, given, type Schemas } from '../../api/client';
  import { Work } from '../../parts/work.svelte';
  import Confirm from '../Confirm.svelte';
  import Refusal from '../Refusal.svelte';
  import { when } from '../services/standing';
  import { word } from 'texts:admin-health';

  type Effect = keyof Schemas['ClusterTimeEffects'];
  let { onclose }: { onclose: () => void } = $props();
  const work = new Work();
  let preview: Schemas['ClusterTimePreview'] | undefined = $state.raw();
  const change = $derived(preview?.time.change_ms ?? 0);
  const effects = $derived((Object.entries(preview?.effects ?? {}) as [Effect, number][]).filter(([, count]) => count));

  onMount(() => work.do(async () => (preview = await given(client.GET('/api/v1/cluster/time')))));
  const set = () =>
    work.do(async () => {
      await given(client.PUT('/api/v1/cluster/time', { body: { change_ms: change } }));
      onclose();
    });
</script>

<Confirm
  title={word('system.time.ask')}
  does={word('system.time.set')}
  grave
  ready={!!change}
  busy={work.busy}
  onyes={set}
  onno={onclose}
>
  {#if preview && change}
    {@const now = preview.time.cluster_time}
    <p>{word('system.time.change', { from: when(now), to: when(new Date(Date.parse(now) + change).toISOString()) })}</p>
    {#if effects.length}
      <ul>
        {#each effects as [effect, count] (effect)}<li>{word(`system.time.${effect}`, { count })}</li>{/each}
      </ul>
    {:else}
      <p>{word('system.time.no_effects')}</p>
    {/if}
    <p>{word('system.time.sure')}</p>
  {:else if preview}
    <p>{word(preview.time.condition === 'right' ? 'system.time.right.more' : 'system.time.undecided.more')}</p>
  {/if}
  {#if work.problem}<Refusal problem={work.problem} />{/if}
</Confirm>
