<!-- Gift vouchers for a purchase that takes no promo code. -->
<script lang="ts">
  import { tick } from 'svelte';
  import type { Schemas } from '$lib/api/client';
  import type { Quote } from '$shop/basket/quote.svelte';
  import { codeIn } from './codes';
  import { redeem } from './redeem';
  import RedeemedGiftVoucherList from './RedeemedGiftVoucherList.svelte';
  import { t } from 'texts:paying';

  type Props = { quote: Quote; options: Schemas['PaymentOptions']; organization: string };
  let { quote, options, organization }: Props = $props();
  let typed = $state('');
  let error = $state('');
  let said = $state('');
  let isOpen = $state(false);
  let isBusy = false;
  let field: HTMLInputElement | undefined = $state();

  async function show(answer: { said: string; error: string }): Promise<void> {
    ({ said, error } = answer);
    isOpen = true;
    await tick();
    field?.focus();
  }

  async function add(): Promise<void> {
    if (isBusy) return;
    const code = codeIn(typed);
    if (!code) return show({ said: '', error: t('redeem.missing') });
    [isBusy, said, error] = [true, '', ''];
    const answer = await redeem(quote, organization, code);
    isBusy = false;
    if (answer?.isAdded) [typed, said] = ['', answer.text];
    else await show({ said: '', error: answer?.text ?? t('gift.unknown') });
  }

  /** Redeems a code that was typed and left in the field. Says whether the buyer has to look again before paying. */
  export async function finish(): Promise<boolean> {
    if (!isBusy && (!typed.trim() || (error && isOpen))) return false;
    isOpen = true;
    await add();
    return true;
  }
</script>

<RedeemedGiftVoucherList {quote} {options} {organization} onremoved={show} />
<div>
  <details bind:open={isOpen}>
    <summary>{t(quote.usesOnlyCredit ? 'redeem.have' : 'redeem.another')}</summary>
    <form
      class="stack"
      onsubmit={(submitted) => {
        submitted.preventDefault();
        void add();
      }}
    >
      <div class="field">
        <label for="gift-code">{t('gift.code')}</label>
        <input
          id="gift-code"
          bind:this={field}
          bind:value={typed}
          oninput={() => (error = '')}
          maxlength="40"
          autocomplete="off"
          autocapitalize="characters"
          spellcheck="false"
          aria-invalid={!!error}
          aria-describedby={error ? 'gift-wrong' : undefined}
        />
        {#if error}
          <span class="wrong" id="gift-wrong" role="alert">{error}</span>
          {#if typed.trim()}<span class="hint">{t('redeem.without')}</span>{/if}
        {/if}
      </div>
      <button class="button small">{t('redeem')}</button>
    </form>
  </details>
  <div role="status">
    {#if said}<p class="note good small">{said}</p>{/if}
  </div>
</div>
