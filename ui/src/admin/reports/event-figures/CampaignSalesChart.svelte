<!-- What each tagged link has sold for an event, or how to tag one. -->
<script lang="ts">
  import Exact from '$lib/components/Exact.svelte';
  import Copy from '$admin/kit/Copy.svelte';
  import { amountIn, count } from '$admin/kit/money/format';
  import Chart from '$admin/reports/takings/Chart.svelte';
  import type { Section } from '$admin/reports/takings/figures';
  import { rowName } from '$admin/reports/takings/names';
  import { netTickets } from '$admin/reports/sales/pace';
  import Twin from '$admin/reports/sales/Twin.svelte';
  import { rank } from './campaigns';
  import { t } from 'texts:admin-event-figures+admin-reports';

  let { event, sections }: { event: string; sections: Section[] } = $props();
  const id = $props.id();
  const title = $derived(t('run.campaigns'));
  const { campaigns, all } = $derived(rank(sections));
  const [best] = $derived(campaigns);
  const tagged = $derived(campaigns.reduce((sum, { tickets }) => sum + tickets, 0));
  const example = $derived(`${location.origin}/e/${event}?utm_source=newsletter&utm_campaign=spring`);

  /** The other sales would dwarf the campaigns, so they are drawn only beside a single one. */
  function drawn(section: Section): Section {
    const rows = section.rows.filter(({ key }) => key);
    return rows.length > 1 ? { ...section, rows } : section;
  }
</script>

{#if best}
  {const verdict = $derived(campaigns.length > 1 ? 'best' : 'only')}
  <Twin
    {title}
    answer={t(`run.campaigns.${verdict}`, { tagged, all, name: best.name, n: best.tickets })}
    note={t('run.campaigns.note')}
  >
    {#snippet chart()}
      {#each sections as section (section.currency)}
        <Chart section={drawn(section)} by="campaign" {title} countsTickets />
      {/each}
    {/snippet}
    {#snippet table()}
      <thead>
        <tr>
          <th scope="col">{t('reports.by.campaign')}</th>
          <th scope="col" class="n">{t('reports.column.tickets')}</th>
          <th scope="col" class="n">{t('reports.column.takings')}</th>
        </tr>
      </thead>
      {#each sections as { currency, rows } (currency)}
        <tbody>
          {#each rows as row (row.key)}
            <tr>
              <th scope="row">{rowName('campaign', row)}</th>
              <td class="n">{count(netTickets(row.figures))}</td>
              <td class="n"><Exact text={amountIn(currency)(row.figures.takings)} /></td>
            </tr>
          {/each}
        </tbody>
      {/each}
    {/snippet}
  </Twin>
{:else}
  <section class="card" aria-labelledby={id}>
    <header><h2 {id}>{title}</h2></header>
    <div class="in stack">
      <p>{t('run.campaigns.none')}</p>
      <p><code translate="no">{example}</code></p>
      <p><Copy text={example} label={t('run.campaigns.copy')} /></p>
    </div>
  </section>
{/if}

<style>
  code,
  tbody th {
    overflow-wrap: anywhere;
  }
</style>
