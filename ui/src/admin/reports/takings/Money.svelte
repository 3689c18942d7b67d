<!-- The money behind a report: how it came in, why that differs from the takings, and what is still owed. -->
<script lang="ts">
  import Exact from '$lib/components/Exact.svelte';
  import Agrees from '$admin/finance/books/Agrees.svelte';
  import { amountIn, signedIn } from '$admin/kit/money/format';
  import Sums from '$admin/finance/books/Sums.svelte';
  import { methodName } from '$admin/kit/money/words';
  import { type Figures, type MoneyReport, reconcile, tillDifferences } from './figures';
  import { word } from 'texts:admin-reports';

  let { money, figures, currency, suffix }: { money: MoneyReport; figures: Figures; currency: string; suffix: string } = $props();
  const id = $props.id();
  const [amount, signed] = $derived([amountIn(currency), signedIn(currency)]);
  const { steps, received, expected } = $derived(reconcile(figures, money));
  const differences = $derived(tillDifferences(money));
  const total = (side: 'received' | 'paid_out') => money.methods.reduce((sum, one) => sum + one[side], 0);
</script>

{#snippet flow(into: number, out: number)}
  {#each [into, -out, into - out] as value, i (i)}<td class="n"><Exact text={amount(value)} /></td>{/each}
{/snippet}

<div class="money">
  <section class="card" aria-labelledby="{id}-flow">
    <header><h2 id="{id}-flow">{word('reports.money')}{suffix}</h2></header>
    <!-- svelte-ignore a11y_no_noninteractive_tabindex: a wide table must scroll by keyboard -->
    <div class="table-scroll" tabindex="0" role="group" aria-labelledby="{id}-flow">
      <table class="list-table">
        <thead><tr><th scope="col">{word('reports.money.method')}</th><th scope="col" class="n">{word('reports.money.in')}</th><th scope="col" class="n">{word('reports.money.out')}</th><th scope="col" class="n">{word('reports.money.net')}</th></tr></thead>
        <tbody>{#each money.methods as one (one.method)}<tr><th scope="row">{methodName(one.method)}</th>{@render flow(one.received, one.paid_out)}</tr>{/each}
          {#if money.chargebacks}<tr><th scope="row">{word('reports.money.chargebacks')}</th>{@render flow(0, -money.chargebacks)}</tr>{/if}</tbody>
        <tfoot><tr><th scope="row">{word('reports.total')}</th>{@render flow(total('received'), total('paid_out') - money.chargebacks)}</tr></tfoot>
      </table>
    </div>
    {#if money.movements}
      <footer><Sums lines={[{ name: word('reports.money.movements'), value: signed(money.movements) }]} /></footer>
    {/if}
  </section>
  <section class="card" aria-labelledby="{id}-check">
    <header><h2 id="{id}-check">{word('reports.money.check')}{suffix}</h2>{#if received === expected && differences.length}<span class="tag push warn">{word('reports.money.tills_differ')}</span>{:else}<Agrees difference={received - expected} {currency} />{/if}</header>
    <div class="in">
      <Sums lines={[
        { name: word('reports.column.takings'), value: amount(figures.takings) },
        ...steps.map(([step, by]) => ({ name: word(`reports.money.${step}`), value: signed(by) })),
        { name: word('reports.money.expected'), value: amount(expected), total: true },
        { name: word('reports.money.net'), value: amount(received) },
        ...differences.map(({ kind, by }) => ({ name: word(`reports.money.${kind}`), value: signed(by) })),
      ]} />
    </div>
  </section>
  <section class="card" aria-labelledby="{id}-owed">
    <header><h2 id="{id}-owed">{word('reports.owed')}{suffix}</h2></header>
    <div class="in stack">
      <Sums lines={[
        { name: word('reports.owed.gifts'), value: amount(money.owed.gift_vouchers) },
        { name: word('reports.owed.refunds'), value: amount(money.owed.refunds_due) },
        { name: word('reports.owed.by-you'), value: amount(money.owed.gift_vouchers + money.owed.refunds_due), total: true },
      ]} />
      <Sums lines={[{ name: word('reports.owed.invoices'), value: amount(money.owed.unpaid_invoices), total: true }]} />
      <p class="small dim">{word('reports.owed.note')}</p>
    </div>
  </section>
</div>

<style>
  .money { display: flex; flex-wrap: wrap; gap: var(--gap); }
  section { flex: 1 1 17rem; break-inside: avoid; }
  section:first-child { flex-basis: 24rem; }
  footer > :global(dl) { flex: 1; }
  .list-table .n:not(:last-child) { padding-inline: var(--s2); }
</style>
