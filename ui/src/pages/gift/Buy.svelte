<!-- Buying a gift voucher: its value, its message, who buys and how they pay, beside the voucher as it will look. -->
<script lang="ts">
  import { tick, untrack } from 'svelte';
  import { client, drawn, given, type Schemas } from '../../api/client';
  import { keep, knownAs, rememberedBuyer } from '../../api/kept';
  import { type Problem, problemOf, told } from '../../api/problem';
  import { holdsOf, sellerOf, Wanted } from '../../basket/wanted.svelte';
  import { localZone as zone, money } from '../../i18n/format';
  import { language, say } from '../../i18n/words.svelte';
  import { mistakesOf } from '../../lines/buying/payer';
  import Exact from '../../parts/Exact.svelte';
  import Filled from '../../parts/Filled.svelte';
  import ProblemBox from '../../parts/ProblemBox.svelte';
  import SaleTerms from '../../parts/SaleTerms.svelte';
  import { amountText, readAmount } from '../../paying/amount';
  import Method from '../../paying/Method.svelte';
  import Voucher from '../../paying/Voucher.svelte';
  import { tell } from '../../paying/words';
  import { go, leaveTo } from '../../router.svelte';
  import { PaymentMethod } from '../../show/payment-method.svelte';

  let { organization, offer }: { organization: string; offer: Schemas['GiftShopOffer'] } = $props();
  type Field = 'amount' | 'message' | 'email' | 'name';
  const MESSAGE_MAX = 500;

  // The page is made anew for each organization.
  const { amounts, currency } = untrack(() => offer);
  const basket = untrack(() => new Wanted(sellerOf(organization, currency)));
  const inBasket = basket.lines.gift;
  let suggested: number | undefined = $state(inBasket ? amounts.find((one) => one === inBasket.amount) : amounts[Math.floor((amounts.length - 1) / 2)]);
  let own = $state(inBasket && !amounts.includes(inBasket.amount) ? amountText(inBasket.amount, currency) : '');
  let message = $state(inBasket?.message ?? '');
  let name = $state(rememberedBuyer()?.name ?? '');
  let email = $state(rememberedBuyer()?.email ?? knownAs() ?? '');
  let wantsTransfer = $state(false);
  let wrong: Partial<Record<Field, string>> = $state({});
  let refusal: Problem | undefined = $state.raw();
  let busy = $state(false);
  /** What was asked for last and not answered: asked for again, it is the same order. */
  let unanswered = { body: '', key: '' };

  const online = new PaymentMethod();
  const paymentMethod = $derived(online.name);
  $effect(() => void online.load(organization));

  const priced = (amount: number): Schemas['Money'] => ({ amount, currency: offer.currency });
  const range = $derived({ min: money(priced(offer.min), true), max: money(priced(offer.max), true) });
  const reading = $derived(suggested ?? readAmount(own, offer.currency));
  const value = $derived(typeof reading === 'number' && reading >= offer.min && reading <= offer.max ? priced(reading) : undefined);
  const amountMistake = $derived(tell(reading === 'decimals' ? 'shop.amount.decimals' : 'shop.amount.wrong', range));
  const method = $derived(offer.transfer && (wantsTransfer || !paymentMethod) ? 'transfer' : paymentMethod);

  function mistakes(): typeof wrong {
    return {
      ...(value ? {} : { amount: amountMistake }),
      ...mistakesOf({ name, email }),
    };
  }
  /** Removes errors as soon as they are corrected. */
  function recheck(field: Field): void {
    if (!mistakes()[field]) delete wrong[field];
  }
  async function correct(found: typeof wrong): Promise<void> {
    wrong = found;
    await tick();
    document.getElementById(Object.keys(found)[0] ?? '')?.focus();
  }
  async function choose(amount: number | undefined): Promise<void> {
    suggested = amount;
    delete wrong.amount;
    await tick();
    document.getElementById('amount')?.focus();
  }

  function addToBasket(): void {
    if (!value) return void correct({ amount: amountMistake });
    basket.change({ gift: { amount: value.amount, message: message.trim() } });
    go('/basket');
  }

  async function buy(submitted: SubmitEvent): Promise<void> {
    submitted.preventDefault();
    if (busy || !method) return;
    const found = mistakes();
    if (!value || Object.keys(found).length) return correct(found);
    [busy, refusal] = [true, undefined];
    const wanted = { organization, amount: value.amount, message: message.trim(), buyer: { name: name.trim(), email: email.trim(), language: language() } };
    const text = JSON.stringify([wanted, method]);
    if (unanswered.body !== text) unanswered = { body: text, key: drawn() };
    // Not the request's key, which would let whoever sees the address repeat the request and get the order's token.
    const key = unanswered.key.slice(0, 8);
    try {
      const payment = { method, return_url: `${location.origin}/gift/${organization}?placed=${key}&payment={PAYMENT_STATUS_TOKEN}` };
      const { order, hold, token } = await given(client.POST('/api/v1/gift-orders', { headers: { 'Idempotency-Key': unanswered.key }, body: { ...wanted, payment } }));
      keep({ hold, token, showtime: '', title: offer.name, startsAt: order.placed_at, zone, order: order.id, paysUntil: Date.parse(order.payments[0]?.pays_until ?? '') || 0, gift: { value: order.total, key, reference: order.booking_reference } });
      const [link, page] = [`/o/${order.id}#${token}`, order.payments[0]?.page];
      if (!page) return go(link);
      // Back from the payment page leads to the order, not to this form.
      history.replaceState(null, '', link);
      leaveTo(page);
    } catch (error) {
      const problem = problemOf(error);
      busy = false;
      if (problem.status >= 400 && problem.status < 500) unanswered = { body: '', key: '' };
      const field = /^\/(?:buyer\/)?(name|email|message)$/.exec(problem.pointer ?? '')?.[1];
      if (field) await correct({ [field]: told(problem) });
      else refusal = problem.code === 'amount-too-small' ? { ...problem, code: 'gift-too-small' } : problem;
    }
  }
  const described = (field: Field) => ({ 'aria-invalid': !!wrong[field], 'aria-describedby': `${field}-about` });
</script>

{#snippet about(field: Field, hint = '')}
  <span id="{field}-about">{#if wrong[field]}<span class="wrong">{wrong[field]}</span>{:else if hint}<span class="hint"><Filled text={hint} {...range} /></span>{/if}</span>
{/snippet}

<div class="beside">
  <form class="stack" onsubmit={buy} novalidate aria-label={tell('shop.buy')}>
    {#if offer.amounts.length}
      <fieldset class="field">
        <legend>{tell('shop.amount')}</legend>
        <div class="chips">
          {#each offer.amounts as amount, n (n)}<button class="chip" type="button" aria-pressed={suggested === amount} onclick={() => choose(amount)}><Exact text={money(priced(amount), true)} /></button>{/each}
          <button class="chip" type="button" aria-pressed={suggested === undefined} onclick={() => choose(undefined)}>{tell('shop.other')}</button>
        </div>
      </fieldset>
    {/if}
    {#if suggested === undefined}
      <div class="field"><label for="amount">{tell('shop.own', { currency: offer.currency })}</label><input id="amount" inputmode="decimal" bind:value={own} oninput={() => recheck('amount')} autocomplete="off" maxlength="16" required {...described('amount')} />{@render about('amount', tell('shop.range'))}</div>
    {/if}
    <div class="field"><label for="message">{tell('shop.message')} <span class="dim">({say('optional')})</span></label><textarea class="input" id="message" rows="3" bind:value={message} oninput={() => recheck('message')} maxlength={MESSAGE_MAX} {...described('message')}></textarea>{@render about('message', tell('shop.message.hint', { n: MESSAGE_MAX }))}</div>
    {#if holdsOf(basket.seller).length}
      <div class="panel stack">
        <button class="button main wide" type="button" onclick={addToBasket}>{tell(inBasket ? 'shop.basket.update' : 'shop.basket')}</button>
        <p class="small dim">{tell('shop.basket.more')}</p>
      </div>
    {/if}
    <div class="field"><label for="email">{tell('shop.email')}</label><input id="email" type="email" inputmode="email" bind:value={email} oninput={() => recheck('email')} autocomplete="email" maxlength="200" required {...described('email')} />{@render about('email', tell('shop.email.hint'))}</div>
    <div class="field"><label for="name">{tell('shop.name')}</label><input id="name" bind:value={name} oninput={() => recheck('name')} autocomplete="name" maxlength="200" required {...described('name')} />{@render about('name')}</div>
    <div class="panel stack">
      {#if offer.transfer}<Method bind:byTransfer={wantsTransfer} takesCards={!!paymentMethod} payBy={offer.transfer.pay_by} {zone} buying="gift" />{/if}
      {#if refusal}<ProblemBox problem={refusal} />{/if}
      {#if online.test && method !== 'transfer'}<div class="note warn" data-test-mode><p><strong>{say('pay.test')}</strong></p></div>{/if}
      {#if method}
        <SaleTerms {organization}>
          <button class="button main wide" disabled={busy}>{#if busy}{say('paying')}{:else}<span><Filled text={!value ? tell('shop.buy') : method === 'transfer' ? tell('pay.transfer') : say('pay')} price={value ? money(value) : ''} /></span>{/if}</button>
          {#if method !== 'transfer'}<p class="small dim">{tell('shop.pay.more')}</p>{/if}
        </SaleTerms>
      {:else}<p>{tell('shop.none')}</p>{/if}
    </div>
  </form>
  <section aria-label={tell('shop.preview')}><Voucher {value} message={message.trim()} /></section>
</div>
