<!-- How an amount is paid or paid out: in one way or split between several, with cash rounding and change. Goes inside a form. -->
<script lang="ts">
  import { tick } from 'svelte';
  import { money } from '$lib/i18n/format';
  import { say } from '$lib/i18n/words.svelte';
  import Exact from '$lib/components/Exact.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import { TENDERS_MAX } from '$admin/kit/limits';
  import { amountOf } from '$admin/kit/money/amounts';
  import GiftCode from './GiftCode.svelte';
  import type { Payment } from './payment.svelte';
  import { isOpen, type Way } from './tenders';
  import TillRequired from './TillRequiredNotice.svelte';
  import { word } from 'texts:admin-paying';

  /** `keys` are the shortcuts to show; the page handles them. `change` is whether cash changes hands now, which it does not in a correction.
      `isRestLarge` is false where the page itself shows in large type what is left to take. */
  let { payment, keys = {}, change = true, isRestLarge = true }: { payment: Payment; keys?: Partial<Record<Way, string>>; change?: boolean; isRestLarge?: boolean } = $props();
  let box: HTMLElement | undefined = $state();
  /** A shortcut has put the focus in the field for the receipt number, so until that is used, the next letter may be one too. */
  let isByKey = $state(false);

  const out = $derived(payment.terms.out);
  const show = (amount: number) => money({ amount, currency: payment.currency });
  const partAmount = $derived(amountOf(payment.part, payment.currency) ?? 0);
  const partMax = $derived(payment.way === 'gift' && !out ? Math.min(payment.gift?.balance ?? 0, payment.rest - 1) : payment.rest - 1);
  const partFits = $derived(partAmount > 0 && partAmount <= partMax && (payment.way !== 'register' || !!payment.reference.trim()));

  /** Moves the focus to the field that is needed next, or else to the form's button. */
  export async function focus(): Promise<void> {
    await tick();
    const field = box?.querySelector<HTMLInputElement>(payment.gift && payment.splitting ? '[data-part]' : '[data-first], [data-part]');
    // Typing replaces what was entered before the sale changed.
    if (field !== document.activeElement) field?.setSelectionRange(0, field.value.length);
    ((payment.gift && !payment.splitting ? undefined : field) ?? box?.closest('form')?.querySelector<HTMLElement>('button:not([type])'))?.focus();
  }
  export function choose(way: Way, byKey = false): void {
    isByKey = byKey && way === 'card';
    if (way !== payment.way) payment.choose(way);
    void focus();
  }
  function split(): void {
    [payment.splitting, payment.part] = [!payment.splitting, ''];
    void focus();
  }
  function add(event: Event): void {
    event.preventDefault();
    if (!partFits) return;
    payment.add(partAmount);
    void focus();
  }
</script>

<div class="tenders" bind:this={box}>
  {#if payment.parts.length}
    <ul class="plain">
      {#each payment.parts as one (one)}
        {@const name = word(`tender.${one.method}`)}
        <li class="line"><span>{name} <span class="dim small"><Exact text={one.reference ?? ''} /></span></span><span class="num push"><Exact text={show(one.amount)} /></span>
          <button class="button quiet" type="button" aria-label="{say('remove')}: {name}" onclick={() => { payment.remove(one); void focus(); }}>×</button></li>
      {/each}
      <li class="line strong"><span>{word('tender.rest')}</span><span class="num" class:large={isRestLarge} data-rest><Exact text={show(payment.rest)} /></span></li>
    </ul>
  {/if}
  <div class="ways" role="group" aria-label={word('tender.how')}>
    {#each payment.ways as way (way)}
      <button type="button" aria-pressed={payment.way === way} aria-keyshortcuts={keys[way]} disabled={!isOpen(way, payment.parts)} onclick={() => choose(way)}>{word(`tender.${way}`)}{#if keys[way]}<kbd aria-hidden="true">{keys[way]}</kbd>{/if}</button>
    {/each}
    {#if payment.ways.length > 1}<button type="button" aria-pressed={payment.splitting} disabled={payment.way === 'free' || payment.parts.length >= TENDERS_MAX - 1} onclick={split}>{word('tender.split')}</button>{/if}
  </div>

  {#if payment.way === 'gift' && !out}<GiftCode {payment} onfound={focus} />
  {:else if payment.way === 'register'}
    <label class="field"><span>{word('tender.register.reference')}</span><input data-first maxlength="64" autocomplete="off" spellcheck="false" bind:value={payment.reference} /></label>
  {:else if payment.way === 'gift' || payment.way === 'card' || payment.way === 'transfer'}
    <label class="field"><span>{word(`tender.${payment.way}.reference`)} <span class="dim">{say('optional')}</span></span><input data-first={payment.splitting ? undefined : ''} data-keys={isByKey ? '' : undefined} maxlength="64" autocomplete="off" spellcheck="false" bind:value={payment.reference} oninput={() => (isByKey = false)} onpointerdown={() => (isByKey = false)} />
      {#if payment.way !== 'transfer'}<span class="hint">{word(payment.way === 'gift' ? 'tender.gift.new' : out ? 'tender.card.hint.out' : 'tender.card.hint')}</span>{/if}</label>
  {/if}

  {#if payment.splitting}
    <div class="part">
      <label class="field"><span>{word('tender.part', { way: word(`tender.${payment.way}`) })}</span>
        <input data-part inputmode="decimal" autocomplete="off" aria-invalid={!!payment.part && !partFits} bind:value={payment.part} onkeydown={(e) => e.key === 'Enter' && add(e)} /></label>
      <button class="button" type="button" disabled={!partFits} onclick={add}>{word('tender.part.add')}</button>
    </div>
  {:else if payment.cash}
    {#if payment.cash.rounding}
      <div>
        <p class="line" data-rounding><span>{word('tender.rounding')}</span><span class="num"><Exact text={show(payment.cash.rounding)} /></span></p>
        <p class="line strong"><span>{word('tender.cash.due')}</span><span class="num"><Exact text={show(payment.cash.amount)} /></span></p>
      </div>
    {/if}
    {#if !out && change}
      <label class="line given"><span>{word('tender.given')}</span><input class="input" data-first={payment.way === 'cash' ? '' : undefined} inputmode="decimal" autocomplete="off" bind:value={payment.given} /></label>
      <div class="change" class:idle={(payment.change ?? -1) < 0} role="status">
        {#if payment.change !== undefined && payment.change < 0}<span><Filled text={word('tender.short')} amount={show(-payment.change)} /></span>
        {:else}<span>{word('tender.change')}</span><b class="num" data-change><Exact text={show(payment.change ?? 0)} /></b>{/if}
      </div>
    {/if}
  {/if}
  {#if change && payment.cash && payment.terms.till.isMissing(payment.currency)}<TillRequired till={payment.terms.till} />{/if}
  {#if payment.missing === 'over' || payment.missing === 'gift_short'}<p class="note warn" role="alert">{word(`tender.missing.${payment.missing}`)}</p>
  {:else if payment.missing}<p class="dim small">{word(`tender.missing.${payment.missing}`)}</p>{/if}
</div>

<style>
  .tenders { display: grid; grid-template-columns: minmax(0, 1fr); gap: var(--s3); }
  p { margin: 0; max-inline-size: none; }
  .line { display: flex; justify-content: space-between; align-items: center; gap: var(--s2); }
  .large { font-size: 2.5rem; line-height: 1.1; letter-spacing: -0.02em; }
  .ways { display: grid; grid-template-columns: 1fr 1fr; border: 1px solid var(--line); border-radius: var(--r-control); overflow: clip; background: var(--card); }
  .ways button { display: flex; justify-content: space-between; align-items: center; gap: var(--s2); min-block-size: max(2.5rem, var(--control)); padding: 0 var(--s3); border: 0; background: none; box-shadow: 1px 1px 0 var(--hair); color: var(--ink-2); font-weight: 550; line-height: 1.2; text-align: start; cursor: pointer; }
  .ways button:last-child:nth-child(odd) { grid-column: span 2; }
  .ways button[aria-pressed='true'] { background: var(--accent-soft); color: var(--accent-ink); }
  .ways button:disabled { opacity: 0.5; cursor: not-allowed; }
  .ways button:focus-visible { outline-offset: -3px; }
  .part { display: grid; grid-template-columns: minmax(0, 1fr) auto; gap: var(--s2); align-items: end; }
  .given { font-weight: 600; }
  .given input { inline-size: 10.5rem; min-block-size: 3.25rem; font-size: 1.75rem; font-weight: 650; text-align: end; }
  .change { display: flex; flex-wrap: wrap; justify-content: space-between; align-items: center; gap: 0 var(--s3); min-block-size: 4.5rem; padding: var(--s3) var(--s4); border-radius: var(--r-control); background: var(--ink); color: var(--card); font-weight: 600; }
  .change.idle { background: var(--soft); color: var(--ink-2); }
  .change b { font-size: 2.75rem; line-height: 1; letter-spacing: -0.035em; }
  .change.idle b { font-size: 1.5rem; letter-spacing: 0; }
  @media (forced-colors: active) { .ways button[aria-pressed='true'] { forced-color-adjust: none; background: Highlight; color: HighlightText; } }
</style>
