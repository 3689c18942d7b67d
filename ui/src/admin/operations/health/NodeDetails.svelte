<!-- The nodes' technical figures, adding and removing nodes, and what has changed while this is shown. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import { language } from '$lib/i18n/words.svelte';
  import { type Change, changes, nameOf } from './cluster';
  import Field from '$admin/kit/Field.svelte';
  import DataTable from '$admin/kit/DataTable.svelte';
  import { Query } from '$admin/kit/query.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { when } from '$admin/operations/services/status-text';
  import type { Proposal } from './NodeChangeDialog.svelte';
  import { t } from 'texts:admin-health';

  let { propose }: { propose: (proposal: Proposal) => void } = $props();
  const EVERY_MS = 1_000;
  const CHANGES_MAX = 30;
  const FIGURES = ['index', 'lag', 'disk', 'sockets', 'requests'] as const;
  type Sample = Schemas['Cluster'] & { atMs: number };
  let previous: Sample | undefined = $state.raw();
  let history: Change[] = $state.raw([]);
  let address = $state('');

  const read = async (): Promise<Sample> => ({
    ...(await given(client.GET('/api/v1/cluster'))),
    atMs: performance.now(),
  });
  const samples = Query.of(read, { everyMs: EVERY_MS, onvalue: compare });
  const { value: cluster, problem } = $derived(samples);

  function compare(next: Sample): void {
    const found = cluster ? changes(cluster, next, new Date().toISOString()) : [];
    history = [...found.reverse(), ...history].slice(0, CHANGES_MAX);
    previous = cluster;
  }

  const number = (value?: number | null) => value?.toLocaleString(language(), { maximumFractionDigits: 1 }) ?? '–';
  function figuresOf({ id, lag, says }: Schemas['ClusterNode'], { committed, atMs }: Sample) {
    if (!says) return { lag };
    const before = previous?.nodes.find((node) => node.id === id)?.says?.requests ?? Infinity;
    return {
      index: says.applied,
      lag: lag ?? Math.max(0, committed - says.applied),
      disk: (says.log_bytes + says.state_bytes) / 2 ** 20,
      sockets: says.sockets,
      requests:
        previous && says.requests >= before ? ((says.requests - before) * 1_000) / (atMs - previous.atMs) : null,
    };
  }
  function add(event: SubmitEvent): void {
    event.preventDefault();
    propose({ action: 'add', node: address.trim(), name: address.trim() });
  }
</script>

{#if problem}<Refusal {problem} />{/if}
{#if cluster}
  <DataTable
    columns={[
      t('system.node'),
      ...FIGURES.map((figure) => ({ name: t(`node.${figure}`), class: 'n' })),
      { name: t('system.manage'), isHidden: true },
    ]}
    rows={[...cluster.nodes].sort((a, b) => nameOf(a).localeCompare(nameOf(b)))}
  >
    {#snippet row(node)}
      {const figures = $derived(figuresOf(node, cluster))}
      {const target = $derived({ node: node.id, name: nameOf(node) })}
      <tr data-member={node.id}>
        <th scope="row" class="whole">
          {target.name}<br /><span class="small dim">{node.address} · {node.id}</span>
        </th>
        {#each FIGURES as figure (figure)}
          <td class="n" data-name={t(`node.${figure}`)}>{number(figures[figure])}</td>
        {/each}
        <td class="n whole">
          <span class="acts">
            <button type="button" onclick={() => propose({ action: 'remove', ...target })}>
              {t('node.remove')}
            </button>
          </span>
        </td>
      </tr>
    {/snippet}
  </DataTable>
  <form class="stack" onsubmit={add}>
    <p class="small dim">
      {t('cluster.term')}: {number(cluster.term)} · {t('cluster.committed')}: {number(cluster.committed)}
    </p>
    <Field
      verbatim
      label={t('node.address')}
      hint={t('node.address.hint')}
      required
      placeholder="10.0.0.4:9980"
      bind:value={address}
    />
    <button class="button">{t('node.add')}</button>
    <h3>{t('cluster.changes')}</h3>
    <ol class="plain changes" aria-live="polite">
      {#each history as change (change)}
        <li><span class="dim">{when(change.at, 'medium')}</span> {t(change.key, change.values)}</li>
      {:else}
        <li class="dim">{t('cluster.changes.none')}</li>
      {/each}
    </ol>
  </form>
{/if}

<style>
  form {
    max-inline-size: 40rem;
    padding: var(--s4);
  }
</style>
