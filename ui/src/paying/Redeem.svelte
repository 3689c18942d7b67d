<!-- Gift vouchers at the checkout: adding and removing them, what each pays, and what is still due. -->
<script lang="ts">
  import type { Schemas } from '../api/client';
  import { type Problem, told } from '../api/problem';
  import type { Quote } from '../basket/quote.svelte';
  import { money } from '../i18n/format';
  import { say } from '../i18n/words.svelte';
  import Exact from '../parts/Exact.svelte';
  import Filled from '../parts/Filled.svelte';
  import { codeIn, CODES_MAX } from './codes';
  import GiftWithheld from './GiftWithheld.svelte';
  import { tell } from './words';

  let { quote, options, organization }: { quote: Quote; options: Schemas['PaymentOptions']; organization: string } = $props();

  let typed = $state('');
  let wrong = $state('');
  let said = $state('');
  let busy = $state(false);
  let open = $state(false);
  let field: HTMLInputElement | undefined = $state();
  const codes = $derived(options.gifts.map((gift) => gift.code));

  /** Pays with these from now on; answers why not, if the server refuses. */
  const use = (wanted: string[]): Promise<Problem | undefined> => quote.use({ gifts: wanted });
  /** One change at a time: each starts from what the one before it left. */
  async function change(work: () => Promise<unknown>): Promise<void> {
    if (busy) return;
    [busy, wrong, said] = [true, '', ''];
    await work();
    busy = false;
  }

  async function add(code: string): Promise<void> {
    if (!code) wrong = tell('redeem.missing');
    else if (codes.includes(code)) wrong = tell('redeem.twice');
    else if (!options.due.amount) await asPromo(code, tell('redeem.covered'));
    else if (codes.length >= CODES_MAX) await asPromo(code, tell('redeem.most', { n: CODES_MAX }));
    else {
      const refusal = await use([...codes, code]);
      if (!refusal) [typed, said] = ['', tell('redeem.done')];
      else if (refusal.status === 404) await asPromo(code, tell('gift.unknown'));
      else wrong = refusal.reason === 'duplicate-tender' ? tell('redeem.twice') : told(refusal);
    }
    if (wrong) field?.focus();
  }
  /** What cannot be added as a gift voucher may be a promo code. */
  async function asPromo(code: string, otherwise: string): Promise<void> {
    if (quote.promo || (await quote.use({ promo: code }))) wrong = otherwise;
    else [typed, said] = ['', tell('redeem.promo')];
  }
  async function remove(code: string): Promise<void> {
    const refusal = await use(codes.filter((other) => other !== code));
    if (refusal) wrong = told(refusal);
    else said = tell(quote.creditCodes.includes(code) ? 'own_credit.removed' : 'redeem.removed');
    // The button that had the focus is gone.
    open = true;
    requestAnimationFrame(() => field?.focus());
  }

  /** Redeems a code that was typed and left in the field. Says whether the buyer has to look again before paying. */
  export async function finish(): Promise<boolean> {
    if (!busy && (!typed.trim() || (wrong && open))) return false;
    open = true;
    await change(() => add(codeIn(typed)));
    return true;
  }
  /** Redeems what was typed as a promo code, if it is a gift voucher's. Says whether it was. */
  export async function take(code: string): Promise<boolean> {
    const refusal = await use([...new Set([...codes, code])]);
    [said, wrong] = [refusal ? '' : tell('redeem.moved'), ''];
    if (!refusal || !refusal.code.startsWith('gift-')) return !refusal;
    // It is a gift voucher, but one that cannot be used.
    [open, typed, wrong] = [true, code, told(refusal)];
    return true;
  }
</script>

{#if options.gifts.length}
  <div>
    <ul class="plain">
      {#each options.gifts as gift (gift.code)}
        {@const isCredit = quote.creditCodes.includes(gift.code)}
        <li data-gift>
          <div class="line"><span>{isCredit ? tell('heading.credit') : say('gift')}<br /><span class="small dim"><Exact text={gift.code} /></span></span><span class="num">−<Exact text={money(gift.amount)} /></span></div>
          <div class="row small"><span class="dim"><Filled text={tell(isCredit ? 'own_credit.left' : 'redeem.left')} sum={money(gift.left)} /></span><button class="button quiet small" type="button" aria-label={tell(isCredit ? 'own_credit.remove' : 'redeem.remove', { code: gift.code })} onclick={() => change(() => remove(gift.code))}>{say('remove')}</button></div>
          <GiftWithheld {organization} code={gift.code} />
        </li>
      {/each}
    </ul>
    <table class="receipt"><tbody><tr class="all"><th scope="row">{tell('due')}</th><td data-due><Exact text={money(options.due)} /></td></tr></tbody></table>
  </div>
{/if}
<div>
  <details class="stack" bind:open>
    <summary>{tell(quote.usesOnlyCredit ? 'redeem.have' : 'redeem.another')}</summary>
    <div class="field">
      <label for="gift-code">{tell('gift.code')}</label>
      <input id="gift-code" bind:this={field} bind:value={typed} oninput={() => (wrong = '')} onkeydown={(e) => { if (e.key === 'Enter') { e.preventDefault(); void change(() => add(codeIn(typed))); } }} maxlength="40" autocomplete="off" autocapitalize="characters" spellcheck="false" aria-invalid={!!wrong} aria-describedby={wrong ? 'gift-wrong' : undefined} />
      {#if wrong}<span class="wrong" id="gift-wrong" role="alert">{wrong}</span>{#if typed.trim()}<span class="hint">{tell('redeem.without')}</span>{/if}{/if}
    </div>
    <button class="button small" type="button" onclick={() => change(() => add(codeIn(typed)))}>{tell('redeem')}</button>
  </details>
  <div role="status">{#if said}<p class="note good small">{said}</p>{/if}</div>
</div>
