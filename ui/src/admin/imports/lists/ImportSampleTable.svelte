<!-- The first lines as they will be stored, beside the file's cells. -->
<script lang="ts" generics="R extends { line: number }">
  import { t } from 'texts:admin-customers+admin-lists';
  import DataTable from '$admin/kit/DataTable.svelte';
  import type { Line } from '$admin/shared/spreadsheets/table';

  type Stored = { name: string; contact: string; more: (string | undefined)[] };
  let { lines, rows, stored }: { lines: Line[]; rows: R[]; stored: (row: R) => Stored } = $props();
  const SAMPLES = 3;
  const samples = $derived(
    rows.slice(0, SAMPLES).map((row, at) => ({ id: String(at), line: row.line, ...stored(row) })),
  );
  const cellsOf = (wanted: number) => lines.find(({ line }) => line === wanted)?.cells.filter(Boolean) ?? [];
</script>

{#if samples.length}
  <DataTable columns={[t('lists.in_file'), t('lists.stored')]} rows={samples}>
    {#snippet row({ line, name, contact, more })}
      <tr data-sample>
        <td class="dim">{t('cus.import.line', { line })}: {cellsOf(line).join(' | ')}</td>
        <td>
          <strong>{name}</strong>
          {contact}
          <div>{more.filter(Boolean).join(' · ')}</div>
        </td>
      </tr>
    {/snippet}
  </DataTable>
{/if}

<style>
  td {
    white-space: normal;
  }
</style>
