<!-- Earlier closing reports, the newest first. -->
<script lang="ts">
  import Exact from '$lib/components/Exact.svelte';
  import { amountIn, signedIn } from '$admin/kit/money/format';
  import { shared } from '$admin/kit/money/words';
  import { dateTime } from '$admin/kit/time/days';
  import type { Paged } from '$admin/kit/paged.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { cardDifference, takings, type Till } from './till';
  import { word } from 'texts:admin-till';

  let { closed }: { closed: Paged<Till> } = $props();
</script>

{#if closed.problem}<Refusal problem={closed.problem} retry={() => closed.more()} />{/if}
{#if closed.items?.length}
  <section class="card" aria-labelledby="till-history">
    <header><h2 id="till-history">{word('till.history')}</h2></header>
    <table class="list-table cards">
      <thead>
        <tr>
          <th scope="col">{word('till.report')}</th><th scope="col">{word('till.closed')}</th><th scope="col">{word('till.desk')}</th><th scope="col">{word('till.clerk')}</th>
          <th scope="col" class="n">{word('till.takings')}</th><th scope="col" class="n">{word('till.difference')}</th>
        </tr>
      </thead>
      <tbody>
        {#each closed.items as till (till.id)}
          {#if till.closing}
            {@const { full_number: number, at, difference, terminal } = till.closing}
            {@const cards = typeof terminal === 'number' ? cardDifference(till, terminal) : 0}
            <tr>
              <th scope="row" class="left"><a href="/admin/till/{till.id}">{word('till.number', { number })}</a></th>
              <td><Exact text={dateTime(at)} /></td>
              <td class="left">{till.desk}</td>
              <td>{till.clerk}</td>
              <td class="n left" data-name={word('till.takings')}><Exact text={amountIn(till.currency)(takings(till))} /></td>
              <td class="n" data-name={word('till.difference')}><span class={difference ? 'tag warn' : 'dim'}><Exact text={signedIn(till.currency)(difference)} /></span>
                {#if cards}<span class="tag warn" data-card-difference>{word('till.cards')} <Exact text={signedIn(till.currency)(cards)} /></span>{/if}
              </td>
            </tr>
          {/if}
        {/each}
      </tbody>
    </table>
    {#if closed.next}<footer><button class="button" type="button" onclick={() => closed.more()}>{shared('books.more')}</button></footer>{/if}
  </section>
{/if}

<style>
  @media (max-width: 40em) { .left { flex: 1 0 45%; text-align: start; } }
</style>
