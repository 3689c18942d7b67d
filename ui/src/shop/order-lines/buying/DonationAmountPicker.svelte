<!-- How much to give to one fund: a suggested amount, another one, or nothing, which is where it starts. -->
<script lang="ts">
  import { tick, untrack } from 'svelte';
  import type { Schemas } from '$lib/api/client';
  import { money } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import { AMOUNT_MAX, amountText, readAmount } from '$domain/payments/amount';
  import { t } from 'texts:buying';

  type Props = {
    fund: Schemas['Fund'];
    currency: string;
    /** In minor units, and 0 for no donation. */
    amount: number;
    onchange: (amount: number) => void;
  };
  let { fund, currency, amount, onchange }: Props = $props();
  const id = $props.id();
  let isOther = $state(false);
  let typed = $state('');
  let isWrong = $state(false);
  let field: HTMLInputElement | undefined = $state();
  const isTyping = $derived(isOther || !fund.amounts.length);
  const reading = $derived(typed.trim() ? readAmount(typed, currency) : 0);
  const typedAmount = $derived(typeof reading === 'number' ? reading : undefined);

  // The amount also comes from the storage, after a reload or from another tab, and the field must then show it.
  $effect(() => {
    const given = amount;
    untrack(() => {
      if (isTyping ? given === (typedAmount ?? 0) : !given || fund.amounts.includes(given)) return;
      [isOther, typed] = [given > 0, given ? amountText(given, currency) : ''];
    });
  });

  function choose(chosen: number): void {
    [isOther, isWrong, typed] = [false, false, ''];
    onchange(chosen);
  }
  async function chooseOther(): Promise<void> {
    if (isOther) return choose(0);
    isOther = true;
    onchange(typedAmount ?? 0);
    await tick();
    field?.focus();
  }
  function type(text: string): void {
    [typed, isWrong] = [text, false];
    onchange(typedAmount ?? 0);
  }

  /** Says whether what was typed is no amount, in which case the buyer is taken to it. */
  export function finish(): boolean {
    isWrong = isTyping && typedAmount === undefined;
    if (!isWrong) return false;
    // The basket's offer may have been folded again.
    field?.closest('details')?.setAttribute('open', '');
    field?.focus();
    return true;
  }
</script>

<fieldset data-fund={fund.name}>
  <legend><strong>{fund.name}</strong></legend>
  {#if fund.description}<p class="small dim">{fund.description}</p>{/if}
  {#if fund.amounts.length}
    <div class="chips">
      {#each fund.amounts as one, n (n)}
        {const isChosen = $derived(!isOther && amount === one)}
        <button class="chip" type="button" aria-pressed={isChosen} onclick={() => choose(isChosen ? 0 : one)}>
          <Exact text={money({ amount: one, currency }, true)} />
        </button>
      {/each}
      <button class="chip" type="button" aria-pressed={isOther} onclick={chooseOther}>{t('donation.other')}</button>
    </div>
  {/if}
  {#if isTyping}
    <div class="field">
      <label for={id}>{t('donation.amount', { currency })}</label>
      <input
        {id}
        bind:this={field}
        bind:value={() => typed, type}
        onblur={() => (isWrong = typedAmount === undefined)}
        inputmode="decimal"
        autocomplete="off"
        maxlength="16"
        aria-invalid={isWrong}
        aria-describedby={isWrong ? `${id}-wrong` : undefined}
      />
      {#if isWrong && typeof reading === 'string'}
        <span class="wrong" id="{id}-wrong" role="alert">
          <Filled text={t(`donation.${reading}`)} max={money({ amount: AMOUNT_MAX, currency }, true)} />
        </span>
      {/if}
    </div>
  {/if}
</fieldset>

<style>
  fieldset {
    overflow-wrap: anywhere;
  }
  p {
    margin: 0;
    white-space: pre-line;
  }
  .chips,
  .field {
    margin-block-start: var(--s3);
  }
  input {
    display: block;
    max-inline-size: 12rem;
  }
</style>
