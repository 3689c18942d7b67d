<!-- Opens a till. The desk, currency, rounding and float are suggested from the last closing. -->
<script lang="ts">
  import { onMount, type Snippet, untrack } from 'svelte';
  import { client, given } from '$lib/api/client';
  import { Work } from '$lib/components/work.svelte';
  import Agrees from '$admin/finance/books/Agrees.svelte';
  import Amount from '$admin/kit/money/Amount.svelte';
  import { amountIn } from '$admin/kit/money/format';
  import Sums from '$admin/finance/books/Sums.svelte';
  import { dateTime } from '$admin/kit/time/days';
  import Head from '$admin/shared/navigation/Head.svelte';
  import { amountOf, textOf } from '$admin/kit/money/amounts';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { cashOf, countedOf, denominations, emptyCount, roundingSteps } from './cash';
  import Count from './Count.svelte';
  import { currencies, usualCurrency } from '$admin/shared/books/currencies';
  import { atDesk, type Drawer, suggested, type Till } from './till';
  import TillFloatDifferenceFields, { type Found } from './TillFloatDifferenceFields.svelte';
  import { word } from 'texts:admin-till';

  type Props = { steps: Record<string, number>; drawers: Drawer[]; open: Till[]; closed: Till[]; onopened: (till: Till) => void; notice: Snippet };
  let { steps, drawers, open, closed, onopened, notice }: Props = $props();
  const work = new Work();

  let desk = $state(untrack(() => word('till.desk.first', { n: open.length + 1 })));
  let currency = $state('EUR');
  let step = $state(1);
  let text = $state('');
  let counting = $state(false);
  let typed = $state(emptyCount());
  let tried = $state(false);
  let differences: { found: () => Found | undefined } | undefined = $state();
  let touched = false;

  const amount = $derived(amountIn(currency));
  const previous = $derived(atDesk(drawers, desk).find((one) => one.currency === currency));
  const counted = $derived(countedOf(typed, currency));
  const float = $derived(counting ? counted && cashOf(counted) : amountOf(text, currency));

  function useCurrency(chosen: string): void {
    [currency, step, typed] = [chosen, steps[chosen] ?? 1, emptyCount()];
  }
  function continueAt(name: string): void {
    const [last] = atDesk(drawers, name);
    if (!last) return;
    [desk, currency, step] = [last.desk, last.currency, last.cash_step];
    text = textOf(last.left, currency);
  }
  onMount(async () => {
    const known = drawers[0] ?? open[0];
    if (known) [currency, step] = [known.currency, known.cash_step];
    // A clerk sees only their own closings, and most likely works at the same desk again.
    continueAt(suggested([...closed, ...drawers], open)?.desk ?? '');
    const usual = known ? undefined : await usualCurrency();
    if (usual && !touched) useCurrency(usual);
  });

  function submit(event: SubmitEvent): void {
    event.preventDefault();
    tried = true;
    // The server refuses this amount if a colleague has left another one in the meantime.
    const found = differences ? differences.found() : { found: previous?.left ?? 0, reason: '' };
    if (float === undefined || !found || work.busy) return;
    const body = { desk: desk.trim(), currency, float, cash_step: step, ...found };
    void work.do(async () => onopened(await given(client.POST('/api/v1/tills', { body }))));
  }
</script>

<Head title={word('till.open.title')} sub={word('till.open.sub')}>
  <button class="button main" form="till-opening" disabled={work.busy}>{word('till.open')}</button>
</Head>
{@render notice()}
{#if work.problem}<Refusal problem={work.problem} />{/if}
<form id="till-opening" class="cols even" onsubmit={submit} oninput={() => (touched = true)}>
  <section class="card" aria-labelledby="till-desk">
    <header><h2 id="till-desk">{word('till.setup')}</h2></header>
    <div class="in fields">
      <label class="field"><span>{word('till.desk')}</span><input required pattern=".*\S.*" maxlength="60" autocomplete="off" list="till-desks" bind:value={desk} onchange={() => continueAt(desk)} /></label>
      <datalist id="till-desks">{#each new Set(drawers.map((one) => one.desk)) as name (name)}<option value={name}></option>{/each}</datalist>
      <label class="field"><span>{word('till.currency')}</span>
        <select value={currency} onchange={(e) => useCurrency(e.currentTarget.value)}>{#each currencies(currency) as { code, name } (code)}<option value={code}>{code} – {name}</option>{/each}</select></label>
      <label class="field"><span>{word('till.rounding')}</span>
        <select bind:value={step}>{#each roundingSteps(step, steps[currency] ?? 1) as one (one)}<option value={one}>{one === 1 ? word('till.rounding.none') : word('till.rounding.to', { step: amount(one) })}</option>{/each}</select></label>
    </div>
  </section>
  <div class="stack">
    <section class="card" aria-labelledby="till-float">
      <header><h2 id="till-float">{word('till.float')}</h2>{#if previous && float !== undefined}<Agrees difference={float - previous.left} {currency} />{/if}</header>
      <div class="in stack">
        {#if previous}<Sums lines={[{ name: word('till.float.left', { name: previous.closed_by, when: dateTime(previous.closed_at) }), value: amount(previous.left) }]} />{/if}
        {#if counting}
          <Amount label={word('till.float.opening')} {currency} text={float === undefined ? '' : textOf(float, currency)} readonly />
        {:else}
          <Amount label={word('till.float.opening')} {currency} bind:text hint={word('till.float.hint')} wrong={tried && float === undefined ? word('till.float.missing') : ''} />
        {/if}
        {#if counting || denominations(currency).length}<label class="check"><input type="checkbox" bind:checked={counting} /> {word('till.float.count')}</label>{/if}
      </div>
    </section>
    {#if counting}<Count {currency} bind:typed />{/if}
    {#if previous && float !== undefined && float !== previous.left}<TillFloatDifferenceFields bind:this={differences} left={previous.left} {float} {currency} />{/if}
  </div>
</form>
