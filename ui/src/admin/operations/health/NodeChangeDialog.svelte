<!-- Confirms and makes a change to one node. -->
<script module lang="ts">
  export type NodeAction = 'lead' | 'drain' | 'resume' | 'promote' | 'remove' | 'add';
  /** `node` is an id, or the address of a node to add. */
  export type Proposal = { action: NodeAction; node: string; name: string };
</script>

<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import type { Problem } from '$lib/api/problem';
  import ActionDialog from '$admin/kit/ActionDialog.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { isDrainRefused, isRemovalRefused } from './node-changes';
  import { t } from 'texts:admin-health';

  type Props = Proposal & { nodes: Schemas['NodeHealth'][]; reload: () => Promise<void>; onclose: () => void };
  let { action, node, name, nodes, reload, onclose }: Props = $props();

  const voters = $derived(nodes.filter(({ role }) => role !== 'learner'));
  const others = $derived(voters.filter(({ id }) => id !== node));
  /** Whether the others would have no majority if this node were stopped. A drained node still votes. */
  const isNeeded = $derived(
    others.filter(({ state }) => state === 'up' || state === 'drained').length * 2 <= voters.length,
  );
  const isRefused = $derived(
    (action === 'drain' && isDrainRefused(nodes, node)) || (action === 'remove' && isRemovalRefused(nodes, node)),
  );
  const missingNames = $derived(
    nodes
      .filter(({ id, state }) => id !== node && state !== 'up')
      .map(({ public_url }) => public_url.replace(/^\w+:\/\//, '')),
  );
  const isLeader = $derived(nodes.some(({ id, role }) => id === node && role === 'leader'));

  function send(headers: Record<string, string>): Promise<unknown> {
    const params = { path: { node } };
    if (action === 'add') return given(client.POST('/api/v1/cluster/nodes', { headers, body: { address: node } }));
    if (action === 'lead') return given(client.POST('/api/v1/cluster/leader', { headers, body: { node } }));
    if (action === 'promote') return given(client.POST('/api/v1/cluster/nodes/{node}/promote', { params, headers }));
    if (action === 'remove') return given(client.DELETE('/api/v1/cluster/nodes/{node}', { params, headers }));
    const body = { draining: action === 'drain' };
    return given(client.PUT('/api/v1/cluster/nodes/{node}/draining', { params, headers, body }));
  }
  const run = (headers: Record<string, string>) => send(headers).then(reload).then(onclose);
</script>

<ActionDialog
  title={t(`sure.${action}`, { node: name })}
  does={t(`node.${action}`)}
  ready={!isRefused}
  {run}
  onno={onclose}
>
  {#if isRefused}
    <p class="note warn">
      {t('system.nodes.refused')}
      {#if missingNames.length}{t('system.nodes.missing', { nodes: missingNames.join(', ') })}{/if}
    </p>
  {:else if action === 'drain' && isNeeded}
    <p class="note warn">{t('system.nodes.needed')}</p>
  {:else}
    <p>{t(`sure.${action}.more`, { node: name, n: Math.floor(others.length / 2) + 1 })}</p>
  {/if}
  {#if action === 'remove' && isLeader && !isRefused}<p class="strong">{t('sure.remove.leader')}</p>{/if}
  <!-- The server's sentence names a node that has failed since the page last looked. -->
  {#snippet refusal(problem: Problem)}<Refusal {problem} unfolded />{/snippet}
</ActionDialog>
