<!-- The second step of cashing up: the count against the expected cash, cards against the terminal, and the next float. -->
<script lang="ts">
  import Exact from '$lib/components/Exact.svelte';
  import Agrees from '$admin/finance/books/Agrees.svelte';
  import Amount from '$admin/kit/money/Amount.svelte';
  import { amountIn, signedIn } from '$admin/kit/money/format';
  import Sums from '$admin/finance/books/Sums.svelte';
  import { textOf } from '$admin/kit/money/amounts';
  import { cashLines } from './lines';
  import { byMethod, check, type Entered, net, type Till } from './till';
  import { word } from 'texts:admin-till';

  let { till, cash, entered = $bindable() }: { till: Till; cash: number; entered: Entered } = $props();
  const { currency } = $derived(till);
  const amount = $derived(amountIn(currency));
  const { difference, terminal, stays } = $derived(check(till, cash, entered));
  const cards = $derived(net(byMethod(till, 'card')));
</script>

<div class="stack">
  <section class="card" aria-labelledby="till-compare">
    <header><h2 id="till-compare" tabindex="-1">{word('till.drawer')}</h2></header>
    <div class="in stack">
      <Sums lines={[...cashLines(till), { name: word('till.counted'), value: amount(cash) }]} />
      <p class="result" class:off={difference} role="status">
        {word(difference < 0 ? 'till.short' : difference > 0 ? 'till.over' : 'till.balanced')}
        <b><Exact text={signedIn(currency)(difference)} /></b>
      </p>
      {#if difference}<label class="field"><span>{word('till.reason')}</span><input aria-required="true" maxlength="200" autocomplete="off" bind:value={entered.reason} /></label>{/if}
    </div>
  </section>
  <section class="card" aria-labelledby="till-cards">
    <header><h2 id="till-cards">{word('till.cards')}</h2>{#if terminal !== undefined}<Agrees difference={terminal - cards} {currency} />{/if}</header>
    <div class="in stack">
      <Sums lines={[{ name: word('till.cards.net'), value: amount(cards) }]} />
      <Amount label={word('till.terminal')} {currency} hint={word('till.terminal.hint')} bind:text={entered.terminal} />
      {#if terminal !== undefined && terminal !== cards}<label class="field"><span>{word('till.card_reason')}</span><input aria-required="true" maxlength="200" autocomplete="off" bind:value={entered.cardReason} /></label>{/if}
    </div>
  </section>
  <section class="card" aria-labelledby="till-next">
    <header><h2 id="till-next">{word('till.next')}</h2></header>
    <div class="in fields">
      <Amount label={word('till.stays')} {currency} wrong={stays > cash ? word('till.stays.too-much') : ''} bind:text={entered.stays} />
      <Amount label={word('till.safe')} {currency} text={textOf(Math.max(0, cash - stays), currency)} readonly />
    </div>
  </section>
</div>

<style>
  h2:focus { outline: none; }
  .fields { grid-template-columns: repeat(auto-fit, minmax(min(100%, 9rem), 1fr)); }
  .result { display: flex; flex-wrap: wrap; justify-content: space-between; align-items: baseline; gap: var(--s2); max-inline-size: none; padding: var(--s3) var(--s4); border-radius: var(--r-panel); background: var(--ok-soft); color: var(--ok); font-weight: 600; }
  .off { background: var(--warn-soft); color: var(--warn); }
  b { font-size: var(--figure); line-height: 1; }
</style>
