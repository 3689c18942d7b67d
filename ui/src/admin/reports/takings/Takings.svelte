<!-- The rows of a report in one currency: a chart, and below it the table with the same figures and more. -->
<script lang="ts">
  import { amountIn, count } from '$admin/kit/money/format';
  import Chart from './Chart.svelte';
  import { type Column, columnsOf, type Figures, isCount, MAIN, type Section } from './figures';
  import { drillDown, type Filter, urlOf } from '$admin/shared/reports/filter';
  import { rowName } from './names';
  import { word } from 'texts:admin-reports';

  let { section, filter, suffix }: { section: Section; filter: Filter; suffix: string } = $props();
  const id = $props.id();
  // Staff sell nothing online, so by person that column would only have their refunds and exchanges.
  const used = $derived(columnsOf(section.rows).filter((column) => column !== 'online' || filter.by !== 'person'));
  const format = (column: Column, value: number) => (isCount(column) ? count(value) : amountIn(section.currency)(column === 'refunded' || column === 'written_off' ? -value : value));
  const main = $derived(used.filter((column) => MAIN.includes(column)));
  const parts = $derived(used.filter((column) => !MAIN.includes(column)));
  const ROOMY_MAX = 8;
  let isOpen = $state(false);
</script>

{#snippet cells(columns: Column[], figures: Figures)}
  {#each columns as column (column)}
    <td class="n" class:dim={!figures[column]} class:strong={column === 'takings'} data-column={column} data-name={word(`reports.column.${column}`)} translate="no">{figures[column] ? format(column, figures[column]) : '–'}</td>
  {/each}
{/snippet}

{#snippet table(columns: Column[])}
  <!-- svelte-ignore a11y_no_noninteractive_tabindex: a wide table must scroll by keyboard -->
  <div class="table-scroll" tabindex="0" role="group" aria-labelledby={id}>
    <table class="list-table cards stacked" class:dense={columns.length > ROOMY_MAX}>
      <thead><tr><th scope="col">{word(`reports.by.${filter.by}`)}</th>{#each columns as column (column)}<th scope="col" class="n">{word(`reports.column.${column}`)}</th>{/each}</tr></thead>
      <tbody>
        {#each section.rows as row, i (i)}
          {@const [name, detail] = [rowName(filter.by, row), drillDown(filter, row.key)]}
          <tr data-row={row.key}><th scope="row" class="whole">{#if detail}<a href={urlOf(detail)}>{name}</a>{:else}{name}{/if}</th>{@render cells(columns, row.figures)}</tr>
        {/each}
      </tbody>
      <tfoot><tr data-total><th scope="row" class="whole">{word('reports.total')}</th>{@render cells(columns, section.total)}</tr></tfoot>
    </table>
  </div>
{/snippet}

<section class="card" aria-labelledby={id}>
  <header><h2 {id}>{word(`reports.title.${filter.by}`)}{suffix}</h2></header>
  <Chart {section} by={filter.by} title={word(`reports.title.${filter.by}`) + suffix} />
  {@render table(main)}
  {#if parts.length}
    <details class:no-print={!isOpen} bind:open={isOpen}>
      <summary>{word('reports.breakdown')}</summary>
      {#if isOpen}{@render table(['takings', ...parts])}{/if}
    </details>
  {/if}
</section>

<style>
  summary { padding: var(--s3) var(--s4); cursor: pointer; }
  .list-table .n:not(:last-child) { padding-inline: var(--s2); }
  .dense .n:not(:last-child) { padding-inline: var(--s1); }
  thead .n { white-space: normal; }
  tr > :first-child { min-inline-size: 9rem; }
  @media screen { tr > :first-child { min-inline-size: 13rem; } }
  th a { color: var(--accent); text-decoration: none; }
  th a:hover { text-decoration: underline; }
  @media screen and (min-width: 40.01em) {
    tr > :first-child { position: sticky; inset-inline-start: 0; background: var(--card); }
    tbody tr:hover > :first-child { background: var(--hover); }
  }
  @media screen and (max-width: 40em) {
    tfoot { display: block; background: var(--soft); }
    td.dim:not(.strong) { display: none; }
  }
  @media screen and (max-width: 73.75em) { .whole { flex-basis: 100%; } }
  @media print { .table-scroll { overflow: visible; } tfoot { display: table-row-group; } tr { break-inside: avoid; } }
</style>
