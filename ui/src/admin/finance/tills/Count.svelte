<!-- Counts the drawer by notes and coins. Enter moves to the next row. -->
<script lang="ts">
  import Exact from '$lib/components/Exact.svelte';
  import Amount from '$admin/kit/money/Amount.svelte';
  import { amountIn } from '$admin/kit/money/format';
  import Sums from '$admin/finance/books/Sums.svelte';
  import { cashOf, countedOf, denominations, emptyCount, isBlank, piecesOf, type Typed } from './cash';
  import { word } from 'texts:admin-till';

  let { currency, typed = $bindable() }: { currency: string; typed: Typed } = $props();
  let card: HTMLElement | undefined = $state();

  const amount = $derived(amountIn(currency));
  const values = $derived(denominations(currency));
  const counted = $derived(countedOf(typed, currency));

  function next(event: KeyboardEvent, row: number): void {
    if (event.key !== 'Enter' || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    const field = card?.querySelectorAll('input')[row + 1];
    field?.focus();
    field?.select();
  }
</script>

<section class="card" aria-labelledby="till-count" bind:this={card}>
  <header>
    <h2 id="till-count">{word('till.count')}</h2>
    {#if !isBlank(typed)}<button class="button quiet push" type="button" onclick={() => (typed = emptyCount())}>{word('till.count.clear')}</button>{/if}
  </header>
  {#if values.length}
    <table class="list-table">
      <tbody>
        {#each values as value, row (value)}
          {@const pieces = piecesOf(typed.pieces[value])}
          <tr>
            <th scope="row" class="n"><Exact text={amount(value, true)} /> <span class="dim" aria-hidden="true">×</span></th>
            <td><input class="input n" inputmode="numeric" enterkeyhint="next" autocomplete="off" aria-label={word('till.count.of', { value: amount(value, true) })} aria-invalid={pieces === undefined} bind:value={typed.pieces[value]} onkeydown={(e) => next(e, row)} /></td>
            <td class="n grow" class:dim={!pieces}>{#if pieces === undefined}<span class="bad">{word('till.count.whole')}</span>{:else}<Exact text={pieces ? amount(pieces * value) : '–'} />{/if}</td>
          </tr>
        {/each}
      </tbody>
    </table>
  {/if}
  <div class="in"><Amount label={word(values.length ? 'till.count.other' : 'till.count.all')} {currency} bind:text={typed.other} /></div>
  <footer aria-live="polite"><Sums lines={[{ name: word('till.counted'), value: counted ? amount(cashOf(counted)) : '–', total: true }]} /></footer>
</section>

<style>
  table { border-block-end: 1px solid var(--hair); }
  td { padding-inline-start: 0; }
  input { inline-size: 4.75rem; max-inline-size: none; }
</style>
