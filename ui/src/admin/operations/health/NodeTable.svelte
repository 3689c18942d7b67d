<!-- The nodes' figures, and what an operator does before working on one: moving leadership and taking it out of service. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { percent } from '$lib/i18n/format';
  import { language } from '$lib/i18n/words.svelte';
  import DataTable from '$admin/kit/DataTable.svelte';
  import NodeChangeDialog, { type NodeAction, type Proposal } from './NodeChangeDialog.svelte';
  import NodeDetails from './NodeDetails.svelte';
  import { t } from 'texts:admin-health';

  type Node = Schemas['NodeHealth'];
  let { nodes, reload }: { nodes: Node[]; reload: () => Promise<void> } = $props();
  const TONES = { up: 'ok', drained: 'warn', not_ready: 'bad', damaged: 'bad', down: 'bad' };
  let proposal: Proposal | undefined = $state.raw();
  let isOpen = $state(false);

  const number = (value: number, options: Intl.NumberFormatOptions) =>
    new Intl.NumberFormat(language(), options).format(value);
  const name = (node: Node) => node.public_url.replace(/^\w+:\/\//, '');
  const role = (node: Node) => t(`role.${node.role as 'leader' | 'follower' | 'learner'}`);
  const clock = ({ clock_offset_ms: ms }: Node) =>
    typeof ms === 'number'
      ? `${number(ms / 1_000, { maximumFractionDigits: 1, signDisplay: 'exceptZero' })}\u00a0s`
      : '–';
  const disk = ({ disk_free_bytes: free, disk_size_bytes: size }: Node) =>
    size ? percent(1 - (free ?? 0) / size) : '–';

  function actions({ id, state, role }: Node): NodeAction[] {
    if (state === 'damaged' || state === 'down') return [];
    if (state === 'drained') return ['resume'];
    // Without another node, sales would stop.
    const drain: NodeAction[] = nodes.some((other) => other.id !== id && other.state === 'up') ? ['drain'] : [];
    if (state !== 'up' || role === 'leader') return drain;
    return [role === 'learner' ? 'promote' : 'lead', ...drain];
  }
</script>

<section class="card" aria-labelledby="nodes">
  <header>
    <h2 id="nodes">{t('system.nodes')}</h2>
  </header>
  <DataTable
    columns={[
      t('system.node'),
      t('system.status'),
      t('system.role'),
      t('system.version'),
      { name: t('system.clock'), class: 'n' },
      { name: t('system.disk'), class: 'n' },
      { name: t('system.manage'), isHidden: true },
    ]}
    rows={nodes}
  >
    {#snippet row(node)}
      <tr data-node={node.id} data-role={node.role}>
        <th scope="row">{name(node)}</th>
        <td><span class="tag {TONES[node.state]}">{t(`system.state.${node.state}`)}</span></td>
        <td>{role(node)}</td>
        <td data-name={t('system.version')}>{node.version ?? '–'}</td>
        <td class="n" data-name={t('system.clock')}>{clock(node)}</td>
        <td class="n" data-name={t('system.disk')}>{disk(node)}</td>
        <td class="n whole">
          <span class="acts">
            {#each actions(node) as action (action)}
              <button type="button" onclick={() => (proposal = { action, node: node.id, name: name(node) })}>
                {t(`node.${action}`)}
              </button>
            {/each}
          </span>
        </td>
      </tr>
    {/snippet}
  </DataTable>
  <details bind:open={isOpen}>
    <summary>{t('system.nodes.details')}</summary>
    {#if isOpen}<NodeDetails propose={(next: Proposal) => (proposal = next)} />{/if}
  </details>
</section>
{#if proposal}<NodeChangeDialog {...proposal} {nodes} {reload} onclose={() => (proposal = undefined)} />{/if}

<style>
  details {
    border-block-start: 1px solid var(--hair);
  }
  summary {
    margin: var(--s2) var(--s4);
  }
  td .acts {
    flex-wrap: wrap;
    justify-content: flex-end;
  }
  @media (max-width: 40em) {
    td .acts {
      display: flex;
      justify-content: flex-start;
    }
  }
</style>
