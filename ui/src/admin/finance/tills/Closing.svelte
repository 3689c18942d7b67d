<!-- Cashing up: count without seeing the expected amount, compare, then close. What was typed survives a reload. -->
<script lang="ts">
  import { type Snippet, tick, untrack } from 'svelte';
  import { client, given } from '$lib/api/client';
  import { store, stored, visit } from '$lib/api/storage';
  import { Work } from '$lib/components/work.svelte';
  import { here } from '$lib/navigation/router.svelte';
  import { amountIn, signedIn } from '$admin/kit/money/format';
  import Sums from '$admin/finance/books/Sums.svelte';
  import Confirm from '$admin/kit/Confirm.svelte';
  import { dateTime } from '$admin/kit/time/days';
  import Head from '$admin/shared/navigation/Head.svelte';
  import { textOf } from '$admin/kit/money/amounts';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { cashOf, countedOf, emptyCount, isBlank } from './cash';
  import Compare from './Compare.svelte';
  import Count from './Count.svelte';
  import Slip from './Slip.svelte';
  import Steps from './Steps.svelte';
  import { byMethod, cardDifference, check, net, type Till } from './till';
  import { word } from 'texts:admin-till';

  type Props = { till: Till; reload: () => Promise<void>; onclosed: (till: Till) => void; notice: Snippet };
  let { till, reload, onclosed, notice }: Props = $props();
  const work = new Work();
  const key = untrack(() => `usher.till.${till.id}`);

  let form = $state(stored(key, { typed: emptyCount(), entered: { reason: '', terminal: '', cardReason: '', stays: '' } }, visit));
  let step = $state<'count' | 'compare' | 'close'>('count');
  $effect(() => store(key, form, visit));

  const amount = $derived(amountIn(till.currency));
  const counted = $derived(isBlank(form.typed) ? undefined : countedOf(form.typed, till.currency));
  const cash = $derived(cashOf(counted ?? []));
  const checked = $derived(check(till, cash, form.entered));
  const draft = $derived({ ...checked, cash, counted: counted ?? [] });
  const gap = $derived(counted ? (step === 'count' ? undefined : checked.gap) : 'count');
  const missing = $derived(gap ? word(`till.gap.${gap}`) : '');
  const nextStep = $derived(word(step === 'count' ? 'till.step.compare' : 'till.close'));

  async function compare(): Promise<void> {
    await work.do(reload);
    form.entered.stays ||= textOf(Math.min(till.float, cash), till.currency);
    step = 'compare';
    await tick();
    document.querySelector<HTMLElement>('#till-compare')?.focus();
  }
  function next(event: Event): void {
    event.preventDefault();
    if (gap || work.busy) return;
    if (step === 'count') void compare();
    else step = 'close';
  }
  async function close(): Promise<void> {
    const { reason, terminal, card_reason, stays } = checked;
    const body = { counted: draft.counted, expected: till.expected_cash, expected_cards: net(byMethod(till, 'card')), reason, terminal, card_reason, stays };
    await work.do(async () => {
      const closed = await given(client.POST('/api/v1/tills/{till}/close', { params: { path: { till: till.id } }, body }));
      visit.set(key, undefined);
      onclosed(closed);
    });
    if (!work.problem) return;
    step = 'compare';
    await reload();
  }
</script>

<svelte:window onkeydown={(e) => { if (e.key === 'Enter' && (e.ctrlKey || e.metaKey)) next(e); }} />

<Head title={word('till.close.title', { desk: till.desk })} sub={word('till.since', { clerk: till.clerk, when: dateTime(till.opened_at) })}>
  <span id="till-gap" class="small dim" role="status">{missing}</span>
  <a class="button quiet" href={here.path}>{word('till.close.cancel')}</a>
  {#if step !== 'count'}<button class="button" type="button" onclick={() => print()}>{word('till.print.draft')}</button>{/if}
  <button class="button main" form="till-closing" aria-disabled={!!gap || work.busy} aria-describedby="till-gap">{nextStep} <kbd aria-hidden="true">Ctrl ↵</kbd></button>
</Head>
<div class="no-print">
  <Steps at={step} />
  {@render notice()}
  {#if work.problem}<Refusal problem={work.problem} />{/if}
</div>
<form id="till-closing" onsubmit={next}>
  <div class="no-print"><Count currency={till.currency} bind:typed={form.typed} /></div>
  {#if step === 'count'}
    <p class="lead">{word('till.count.lead')}</p>
  {:else}
    <div class="no-print"><Compare {till} {cash} bind:entered={form.entered} /></div>
  {/if}
  <!-- On a phone the head has scrolled out of sight by now. -->
  <div class="row again no-print"><button class="button main wide" aria-disabled={!!gap || work.busy}>{nextStep}</button><span class="small dim">{missing}</span></div>
  {#if step !== 'count'}<div class="draft"><Slip {till} closing={draft} /></div>{/if}
</form>
{#if step === 'close'}
  <Confirm title={word('till.close.ask', { desk: till.desk })} does={word('till.close.do', { amount: amount(cash) })} busy={work.busy} onyes={close} onno={() => (step = 'compare')}>
    <Sums lines={[
      { name: word('till.expected'), value: amount(till.expected_cash) },
      { name: word('till.counted'), value: amount(cash) },
      { name: word('till.difference'), value: signedIn(till.currency)(checked.difference), total: true },
      ...(checked.terminal === undefined ? [] : [
        { name: word('till.terminal'), value: amount(checked.terminal) },
        { name: word('till.terminal.difference'), value: signedIn(till.currency)(cardDifference(till, checked.terminal)), total: true },
      ]),
    ]} />
    <p>{word('till.close.final', { clerk: till.clerk })}</p>
  </Confirm>
{/if}

<style>
  @media screen {
    form { display: grid; gap: var(--gap); grid-template-columns: minmax(0, 1fr); align-items: start; }
  }
  @media screen and (min-width: 48em) {
    form { grid-template-columns: 19rem minmax(0, 1fr); }
    .again { display: none; }
    .draft { grid-column: 1 / -1; }
  }
  @media screen and (min-width: 78em) {
    form { grid-template-columns: 19rem minmax(0, 1fr) 21rem; }
    .draft { grid-column: auto; }
  }
  @media (max-width: 47.99em) { .lead { order: -1; margin: 0; } }
</style>
