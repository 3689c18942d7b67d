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
  import { t } from 'texts:admin-health';

  type Props = Proposal & { nodes: Schemas['NodeHealth'][]; reload: () => Promise<void>; onclose: () => void };
  let { action, node, name, nodes, reload, onclose }: Props = $props();

  const voters = $derived(nodes.filter(({ role }) => role !== 'learner'));
  const others = $derived(voters.filter(({ id }) => id !== node));
  /** Whether the others would have no majority if this node were stopped. A drained node still votes. */
  const isNeeded = $derived(
    others.filter(({ state }) => state === 'up' || state === 'drained').length * 2 <= voters.length,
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

<ActionDialog title={t(`sure.${action}`, { node: name })} does={t(`node.${action}`)} {run} onno={onclose}>
  {#if action === 'drain' && isNeeded}
    <p class="note warn">{t('system.nodes.needed')}</p>
  {:else}
    <p>{t(`sure.${action}.more`, { node: name, n: Math.floor(others.length / 2) + 1 })}</p>
  {/if}
  {#if action === 'remove' && isLeader}<p class="strong">{t('sure.remove.leader')}</p>{/if}
  <!-- Only the server's sentence names the node that is down. -->
  {#snippet refusal(problem: Problem)}<Refusal {problem} unfolded />{/snippet}
</ActionDialog>
