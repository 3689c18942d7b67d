<!-- Looks up a gift voucher to pay with. One that does not cover the rest is used up, and another way pays the difference. -->
<script lang="ts">
  import { client, given } from '$lib/api/client';
  import { money } from '$lib/i18n/format';
  import Filled from '$lib/components/Filled.svelte';
  import { Work } from '$lib/components/work.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { spendable } from './credit';
  import type { Payment } from './payment.svelte';
  import { type Key as PayingKey, word } from 'texts:admin-paying';

  let { payment, onfound }: { payment: Payment; onfound: () => void } = $props();
  const work = new Work();
  let wrong: PayingKey | undefined = $state();

  const check = () => work.do(async () => {
    const code = payment.reference.trim();
    if (!code) return;
    const [listed] = (await given(client.GET('/api/v1/gift-vouchers', { params: { query: { code } } }))).items;
    // The list does not say what is withheld.
    const gift = listed && (await given(client.GET('/api/v1/gift-vouchers/{gift}', { params: { path: { gift: listed.id } } })));
    if (payment.way !== 'gift' || payment.reference.trim() !== code) return;
    if (!gift) wrong = 'tender.gift.unknown';
    else if (gift.state !== 'active') wrong = `tender.gift.${gift.state}`;
    else if (gift.currency !== payment.currency) wrong = 'tender.gift.currency';
    else if (payment.parts.some((part) => part.reference === gift.code)) wrong = 'tender.gift.twice';
    else if (!gift.balance) wrong = 'tender.gift.empty';
    else if (!spendable(gift)) wrong = gift.withheld ? 'tender.gift.withheld' : 'tender.gift.reserved';
    else {
      // What unpaid online orders are waiting to use cannot be spent here.
      const balance = spendable(gift);
      [payment.gift, payment.reference] = [{ ...gift, balance }, gift.code];
      if (balance < payment.rest && !payment.splitting) payment.add(balance);
      onfound();
    }
  });
  function onkeydown(event: KeyboardEvent): void {
    if (event.key !== 'Enter' || payment.gift) return;
    event.preventDefault();
    if (!work.busy) void check();
  }
</script>

<div class="code">
  <label class="field"><span>{word('tender.gift.code')}</span>
    <input data-first maxlength="64" autocomplete="off" autocapitalize="characters" spellcheck="false" aria-invalid={!!wrong} bind:value={payment.reference} oninput={() => (payment.gift = wrong = undefined)} {onkeydown} /></label>
  <button class="button" type="button" disabled={work.busy || !payment.reference.trim()} onclick={check}>{word('tender.gift.check')}</button>
</div>
{#if work.problem}<Refusal problem={work.problem} />{/if}
{#if wrong}<p class="bad" role="alert">{word(wrong)}</p>
{:else if payment.gift}
  {@const { balance, currency } = payment.gift}
  <p role="status"><Filled text={word('tender.gift.balance')} balance={money({ amount: balance, currency })} left={money({ amount: Math.max(0, balance - payment.rest), currency })} /></p>
{/if}

<style>
  .code { display: grid; grid-template-columns: minmax(0, 1fr) auto; gap: var(--s2); align-items: end; }
  p { margin: 0; }
</style>
