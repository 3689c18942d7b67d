<!-- An open till: what it has taken, what should be in the drawer, and cash put in or taken out. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import Exact from '$lib/components/Exact.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import { here } from '$lib/navigation/router.svelte';
  import { amountIn, count } from '$admin/kit/money/format';
  import Sums from '$admin/finance/books/Sums.svelte';
  import { dateTime } from '$admin/kit/time/days';
  import Head from '$admin/shared/navigation/Head.svelte';
  import { cashLines, methodLines } from './lines';
  import Movement from './Movement.svelte';
  import { takings, type Till } from './till';
  import { may } from '$admin/shared/session/session.svelte';
  import { word } from 'texts:admin-till';

  /** `own` is whether this is the page of the reader's own till. */
  type Props = { till: Till; own: boolean; onchange: (till: Till) => void; notice: Snippet };
  let { till, own, onchange, notice }: Props = $props();
  let moving: 'in' | 'out' | undefined = $state();
  const amount = $derived(amountIn(till.currency));
</script>

<Head title={till.desk} sub={word('till.since', { clerk: till.clerk, when: dateTime(till.opened_at) })} back={own ? undefined : { href: '/admin/till', name: word('till') }}>
  {#if may('sell')}<a class="button" href="{here.path}?close">{word('till.close.start')}</a>{/if}
  {#if own}<a class="button main" href="/admin/desk">{word('till.sell')}</a>{/if}
</Head>
{@render notice()}
<dl class="figures">
  <div><dt>{word('till.takings')}</dt><dd data-figure><Exact text={amount(takings(till))} /></dd><dd>{word('till.sales.count', { n: till.sales })}</dd></div>
  <div><dt>{word('till.tickets.sold')}</dt><dd data-figure><Exact text={count(till.tickets_sold)} /></dd><dd>{word('till.refunded.count', { n: till.tickets_refunded })}</dd></div>
  <div>
    <dt>{word('till.expected')}</dt>
    <dd data-figure><Exact text={amount(till.expected_cash)} /></dd>
    {#if till.cash_step > 1}<dd><Filled text={word('till.rounds')} step={amount(till.cash_step)} /></dd>{/if}
  </div>
</dl>
<div class="cols even">
  <section class="card" aria-labelledby="till-drawer">
    <header><h2 id="till-drawer">{word('till.drawer')}</h2></header>
    <div class="in"><Sums lines={cashLines(till)} /></div>
    {#if may('sell')}<footer class="row">
      <button class="button" type="button" onclick={() => (moving = 'in')}>{word('till.move.in')}</button>
      <button class="button" type="button" onclick={() => (moving = 'out')}>{word('till.move.out')}</button>
    </footer>{/if}
  </section>
  <section class="card" aria-labelledby="till-methods">
    <header><h2 id="till-methods">{word('till.methods')}</h2><span class="small dim push">{word('till.methods.net')}</span></header>
    <div class="in">{#if till.methods.length}<Sums lines={methodLines(till)} />{:else}<span class="dim">{word('till.methods.none')}</span>{/if}</div>
    {#if till.methods.length}<footer class="small dim">{word('till.takings.note')}</footer>{/if}
  </section>
</div>
{#if moving}<Movement {till} direction={moving} ondone={(changed) => { moving = undefined; if (changed) onchange(changed); }} />{/if}

<style>
  .figures { display: flex; flex-wrap: wrap; }
  .figures > div { flex: 1 1 10rem; }
</style>
