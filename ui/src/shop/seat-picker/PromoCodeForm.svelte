<!-- A promo code can open seats and ticket types, so it can be entered before choosing. -->
<script lang="ts">
  import { problemOf, told } from '$lib/api/problem';
  import { t } from 'texts:base';
  import { applyPromoCode } from './requests';
  import type { Selection } from './selection.svelte';

  let { selection }: { selection: Selection } = $props();
  let answer = $state('');
  let isWrong = $state(false);

  async function apply(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    if (!selection.voucher.trim()) return;
    try {
      [answer, isWrong] = [await applyPromoCode(selection), false];
    } catch (error) {
      [answer, isWrong] = [told(problemOf(error)), true];
    }
  }
  function edit(code: string): void {
    selection.voucher = code;
    [answer, isWrong] = ['', false];
  }
</script>

<form class="field" onsubmit={apply}>
  <label for="promo-code">{t('voucher')}</label>
  <div class="row">
    <input
      id="promo-code"
      bind:value={() => selection.voucher, edit}
      aria-invalid={isWrong}
      aria-describedby="promo-answer"
      maxlength="32"
      autocomplete="off"
      autocapitalize="characters"
      spellcheck="false"
    />
    <button class="button">{t('voucher.use')}</button>
  </div>
  <span id="promo-answer" class={isWrong ? 'wrong' : 'hint'} role="status">{answer}</span>
</form>

<style>
  input {
    flex: 1 1 8rem;
    inline-size: 0;
  }
</style>
