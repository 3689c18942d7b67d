<!-- The one field for a promo code, a gift voucher or credit. It has a form of its own, so Enter applies the code and
     never places the order. -->
<script lang="ts">
  import { tick } from 'svelte';
  import { told } from '$lib/api/problem';
  import { money } from '$lib/i18n/format';
  import Filled from '$lib/components/Filled.svelte';
  import { codeIn } from '$shop/payments/codes';
  import type { BasketContents, Line } from './contents.svelte';
  import type { Quote } from './quote.svelte';
  import { t } from 'texts:basket';

  type Props = {
    quote: Quote;
    contents: BasketContents;
    lines: Line[];
    label: string;
    /** Is offered a code that is no promo code, and answers if it is a gift voucher's. */
    redeemGift: (code: string) => Promise<{ isAdded: boolean; text: string } | undefined> | undefined;
  };
  let { quote, contents, lines, label, redeemGift }: Props = $props();
  let said = $state('');
  let typed = $state('');
  let error = $state('');
  /** Whether the buyer has been told that what is in the field cannot be used. */
  let isRefused = $state(false);
  let busy = false;
  let field: HTMLInputElement | undefined = $state();
  const saving = $derived(quote.options?.discount);
  /** Codes from the seat page belong to their holds, not to the order. */
  const heldCodes = $derived([...new Set(lines.flatMap(({ hold }) => hold.voucher ?? []))]);

  /** Applies a code, or says why it cannot be used. */
  async function whyNot(code: string): Promise<string> {
    if (!code) return t('promo.missing');
    const holder = lines.find(({ hold }) => codeIn(hold.voucher ?? '') === code);
    if (holder) return t('promo.already', { title: holder.show.event.title });
    const refusal = await quote.use({ promo: code });
    if (!refusal) return '';
    const gift = await redeemGift(code);
    if (gift?.isAdded) said = gift.text;
    if (gift) return gift.isAdded ? '' : gift.text;
    if (refusal.reason?.startsWith('companion-')) return t('promo.companion');
    // A code with characters that no promo code has is refused as malformed.
    if (refusal.code !== 'voucher-invalid' && refusal.status !== 400) return told(refusal);
    return t(lines.every(({ hold }) => hold.voucher) ? 'promo.second' : 'promo.unknown');
  }

  async function apply(): Promise<void> {
    if (busy) return;
    [busy, said, error, isRefused] = [true, '', '', false];
    error = await whyNot(codeIn(typed));
    [busy, isRefused] = [false, !!error && !!typed.trim()];
    if (error) field?.focus();
    else typed = '';
  }

  /** Says what became of a code that was removed, and takes the focus from its button. */
  export async function show(answer: { said: string; error: string }): Promise<void> {
    [said, error, isRefused] = [answer.said, answer.error, false];
    await tick();
    field?.focus();
  }

  async function remove(): Promise<void> {
    const refusal = await quote.use({ promo: '' });
    await show({ said: '', error: refusal ? told(refusal) : '' });
  }

  async function removeHeld(code: string): Promise<void> {
    [error, isRefused] = ['', false];
    const holders = lines.filter(({ hold }) => hold.voucher === code);
    await Promise.all(holders.map((line) => contents.removeCode(line)));
    for (const line of holders) {
      if (!line.problem) continue;
      // The places are the same, so they are only refused if the code had unlocked them.
      const isNeeded = [409, 422].includes(line.problem.status) && line.problem.code !== 'not-on-sale';
      error = isNeeded ? t('promo.needed', { code, title: line.show.event.title }) : told(line.problem);
      line.problem = undefined;
    }
    field?.focus();
  }

  /** Applies a code that was typed and left in the field. Says whether the buyer has to look again before paying. */
  export async function finish(): Promise<boolean> {
    if (!typed.trim() || isRefused) return false;
    await apply();
    field?.focus();
    return true;
  }
</script>

<form
  class="field"
  onsubmit={(submitted) => {
    submitted.preventDefault();
    void apply();
  }}
>
  <label for="promo">{label}</label>
  <div class="row">
    <input
      id="promo"
      bind:this={field}
      bind:value={typed}
      oninput={() => ([error, isRefused] = ['', false])}
      maxlength="40"
      autocomplete="off"
      autocapitalize="characters"
      spellcheck="false"
      aria-invalid={!!error}
      aria-describedby="promo-answer"
    />
    <button class="button">{t('promo.apply')}</button>
  </div>
  <div id="promo-answer" role="status">
    {#if error}<span class="wrong">{error}</span>{/if}
    {#if said}<span class="hint saved">{said}</span>{/if}
    {#if isRefused}<span class="hint">{t('promo.without')}</span>{/if}
    {#if quote.dropped.length}<span class="wrong">
        {t('promo.dropped', { code: quote.dropped.join(', ') })}
      </span>{/if}
    {#if quote.promo && saving}<span class="hint saved">
        <Filled text={t(saving.amount ? 'promo.applied' : 'promo.no_gain')} code={quote.promo} sum={money(saving)} />
      </span>{/if}
  </div>
  {#if quote.promo}<button class="button quiet small" type="button" onclick={remove}>
      {t('promo.remove')}
    </button>{/if}
  {#each heldCodes as code (code)}
    <button class="button quiet small" type="button" onclick={() => removeHeld(code)}>
      {t('promo.remove.named', { code })}
    </button>
  {/each}
</form>

<style>
  .row input {
    flex: 1 1 6rem;
    inline-size: 0;
    text-transform: uppercase;
  }
  .field .saved {
    color: var(--ok);
    font-weight: 600;
  }
</style>
