<!-- Tills that other people have open. -->
<script lang="ts">
  import Exact from '$lib/components/Exact.svelte';
  import { amountIn } from '$admin/kit/money/format';
  import { dateTime } from '$admin/kit/time/days';
  import { takings, type Till } from './till';
  import { word } from 'texts:admin-till';

  let { tills }: { tills: Till[] } = $props();
</script>

{#if tills.length}
  <section class="card" aria-labelledby="till-others">
    <header><h2 id="till-others">{word('till.others')}</h2></header>
    <table class="list-table cards">
      <thead><tr><th scope="col">{word('till.desk')}</th><th scope="col">{word('till.clerk')}</th><th scope="col">{word('till.opened')}</th><th scope="col" class="n">{word('till.takings')}</th><th scope="col" class="n">{word('till.expected')}</th></tr></thead>
      <tbody>
        {#each tills as till (till.id)}
          {@const amount = amountIn(till.currency)}
          <tr>
            <th scope="row"><a href="/admin/till/{till.id}">{till.desk}</a></th>
            <td>{till.clerk}</td>
            <td class="whole" data-name={word('till.opened')}><Exact text={dateTime(till.opened_at)} /></td>
            <td class="n" data-name={word('till.takings')}><Exact text={amount(takings(till))} /></td>
            <td class="n" data-name={word('till.expected')}><Exact text={amount(till.expected_cash)} /></td>
          </tr>
        {/each}
      </tbody>
    </table>
  </section>
{/if}
