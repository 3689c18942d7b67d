<!-- How full each date of a report is, and how many ticket holders stayed away. -->
<script lang="ts">
  import { now } from '$lib/api/now.svelte';
  import { percent } from '$lib/i18n/format';
  import { count } from '$admin/kit/money/format';
  import { noShows, type Row } from './figures';
  import { rowName } from './names';
  import { word } from 'texts:admin-reports';

  let { rows, suffix }: { rows: Row[]; suffix: string } = $props();
  const id = $props.id();
  const COLUMNS = ['places', 'sold', 'admitted', 'absent'] as const;
</script>

<section class="card" aria-labelledby={id}>
  <header><h2 {id}>{word('reports.house')}{suffix}</h2></header>
  <table class="list-table cards">
    <thead><tr><th scope="col">{word('reports.by.showtime')}</th>{#each COLUMNS as column (column)}<th scope="col" class="n">{word(`reports.house.${column}`)}</th>{/each}</tr></thead>
    <tbody>
      {#each rows as row (row.key)}
        {#if row.house}
          {@const { places, sold, admitted } = row.house}
          {@const absent = noShows(row, now())}
          <tr data-house={row.key}>
            <th scope="row" class="whole"><a href="/admin/house/{row.key}">{rowName('showtime', row)}</a></th>
            <td class="n" data-name={word('reports.house.places')}>{count(places)}</td>
            <td class="n" data-name={word('reports.house.sold')}>{count(sold)}</td>
            <td class="n" data-name={word('reports.house.admitted')}>{count(admitted)}</td>
            <td class="n" data-name={word('reports.house.absent')}>{absent === undefined ? '–' : `${count(absent)} (${percent(absent / (sold || 1))})`}</td>
          </tr>
        {/if}
      {/each}
    </tbody>
  </table>
  <footer class="small dim">{word('reports.house.note')}</footer>
</section>
