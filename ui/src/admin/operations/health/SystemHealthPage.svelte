<!-- What is wrong with the cluster, each with its consequence and remedy; then its nodes, services and backup. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import { type Problem, problemOf } from '$lib/api/problem';
  import { sayIf } from '$lib/i18n/words.svelte';
  import Head from '$admin/shared/navigation/Head.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { repeat } from '$admin/kit/repeat.svelte';
  import BackupStatusDetails from '$admin/operations/services/BackupStatusDetails.svelte';
  import ClusterReplacedNotice from '$admin/operations/services/ClusterReplacedNotice.svelte';
  import ClusterRestoredNotice from '$admin/operations/services/ClusterRestoredNotice.svelte';
  import { backupStanding, when } from '$admin/operations/services/status-text';
  import { serviceStatus } from '$admin/operations/services/status.svelte';
  import ServiceStatusBadge from '$admin/operations/services/ServiceStatusBadge.svelte';
  import NodeTable from './NodeTable.svelte';
  import RemovedNodeNotice from './RemovedNodeNotice.svelte';
  import ServiceHealthList from './ServiceHealthList.svelte';
  import ClusterTimeSetDialog from './ClusterTimeSetDialog.svelte';
  import { t } from 'texts:admin-health+admin-services';

  let { id: _ }: { id: string } = $props();
  const EVERY_MS = 5_000;
  const TIME_EVERY_MS = 15_000;
  /** Where a condition is put right, by the first word of its kind. */
  const PAGES: Record<string, string> = {
    mail: '/admin/services#mail',
    backup: '/admin/services#backup',
    lost: '/admin/lost-sales',
    payments: '/admin/payments',
  };
  const services = serviceStatus(EVERY_MS);
  let health: Schemas['ClusterHealth'] | undefined = $state.raw();
  let time: Schemas['ClusterTimeCheck'] | undefined = $state.raw();
  let problem: Problem | undefined = $state.raw();
  let isSettingTime = $state(false);
  const { mail, backup } = $derived((!services.problem && services.value) || { mail: undefined, backup: undefined });

  const removal = $derived(health?.conditions.find(({ kind }) => kind === 'node_removed'));
  const isUnusable = $derived(!!health?.conditions.some(({ kind }) => kind === 'backup_unusable'));

  async function loadHealth(): Promise<void> {
    try {
      health = await given(client.GET('/api/v1/cluster/health'));
      problem = undefined;
    } catch (error) {
      // An old "nothing needs attention" would mislead.
      health = undefined;
      problem = problemOf(error);
    }
  }
  async function loadTime(): Promise<void> {
    time = (await given(client.GET('/api/v1/cluster/time')).catch(() => undefined))?.time;
  }
  async function reload(): Promise<void> {
    await Promise.all([loadHealth(), loadTime(), services.reload()]);
  }
  function closeTime(): void {
    isSettingTime = false;
    void reload();
  }
  // Apart, because without a majority only the conditions come at once.
  repeat(EVERY_MS, loadHealth);
  repeat(TIME_EVERY_MS, loadTime);

  const name = (url: string) => url.replace(/^\w+:\/\//, '');
</script>

<!-- A kind that has no text here is shown in the server's words. -->
{#snippet text(key: string, english: string)}
  {const own = $derived(sayIf(`system.${key}`))}
  <span lang={own ? undefined : 'en'}>{own ?? english}</span>
{/snippet}

<Head title={t('system')} />
{#if problem}<Refusal {problem} />{/if}
{#if removal}
  <RemovedNodeNotice condition={removal} />
{:else if health}
  <div class="stack">
    {#if backup?.replaced}
      <ClusterReplacedNotice by={backup.replaced} {reload} />
    {:else if backup?.restore?.sales_closed}
      <ClusterRestoredNotice
        restore={backup.restore}
        lostSales={backup.lost_sales}
        unblocked={backup.lost_sales_unblocked}
        {reload}
      />
    {/if}
    {#if health.conditions.length}
      <section class="card" aria-labelledby="attention">
        <header><h2 id="attention">{t('system.attention')}</h2></header>
        <ul class="plain">
          {#each health.conditions as condition (`${condition.kind} ${condition.node ?? ''}`)}
            {const { kind, node, urgent, since, detail } = $derived(condition)}
            {const page = $derived(PAGES[kind.replace(/_.*/, '')])}
            <li data-condition={kind}>
              <span class={['tag', { bad: urgent, warn: !urgent }]}>
                {t(urgent ? 'system.urgent' : 'system.soon')}
              </span>
              <div>
                <h3>{@render text(kind, condition.title)}{node ? `: ${name(node)}` : ''}</h3>
                <p>{@render text(`${kind}.means`, condition.consequence)}</p>
                <p class="small dim">
                  {t('system.since', { when: when(since) })}
                  <span lang="en">{detail}</span>
                </p>
              </div>
              <p class="remedy">{@render text(`${kind}.remedy`, condition.remedy)}</p>
              {#if page}
                <a class="button" href={page}>{t('system.fix')}</a>
              {:else if kind.startsWith('cluster_time') && time?.change_ms}
                <button class="button" type="button" onclick={() => (isSettingTime = true)}>
                  {t(time.condition === 'leap' ? 'system.time.confirm' : 'system.time.set')}…
                </button>
              {/if}
            </li>
          {/each}
        </ul>
      </section>
    {:else}
      <p class="note good" role="status">{t('system.well')}</p>
    {/if}
    <NodeTable nodes={health.nodes} reload={loadHealth} />
    <div class="cols beside">
      <ServiceHealthList {health} {mail} {time} onsettime={() => (isSettingTime = true)} />
      {#if backup}
        <section class="card" aria-labelledby="backup-title">
          <header>
            <h2 id="backup-title">{t('services.backup')}</h2>
            <ServiceStatusBadge
              standing={isUnusable ? { text: t('system.unusable'), tone: 'bad' } : backupStanding(backup)}
            />
            <a class="push" href="/admin/services#backup">
              {t(backup.target ? 'services.change' : 'services.backup.set_up')}
            </a>
          </header>
          <div class="in stack"><BackupStatusDetails status={backup} /></div>
        </section>
      {:else if services.problem}
        <Refusal problem={services.problem} />
      {/if}
    </div>
  </div>
{/if}
{#if isSettingTime}<ClusterTimeSetDialog onclose={closeTime} />{/if}

<style>
  li {
    display: grid;
    grid-template-columns: 5rem minmax(0, 1fr) minmax(0, 1fr) 9rem;
    align-items: start;
    justify-items: start;
    gap: var(--s2) var(--s4);
    padding: var(--s3) var(--s4);
    overflow-wrap: anywhere;
  }
  li + li {
    border-block-start: 1px solid var(--hair);
  }
  h3,
  p {
    margin: 0;
  }
  .remedy {
    font-weight: 550;
  }
  @media (min-width: 62em) {
    .cols.beside {
      grid-template-columns: minmax(0, 1fr) 24rem;
    }
    li > .button {
      justify-self: end;
    }
  }
  @media (max-width: 56em) {
    li {
      grid-template-columns: minmax(0, 1fr);
    }
  }
</style>
