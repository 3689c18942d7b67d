<!-- Buying a gift voucher: its value, its message, who buys and how they pay, beside the voucher as it will look. -->
<script lang="ts">
  import { tick, untrack } from 'svelte';
  import { client, given, type Schemas } from '$lib/api/client';
  import { keep } from '$lib/api/kept';
  import { holdsOf, sellerOf, Wanted } from '$shop/basket/wanted-lines.svelte';
  import { localZone as zone, money } from '$lib/i18n/format';
  import { say } from '$lib/i18n/words.svelte';
  import PayerForm, { type Placing } from '$shop/order-lines/buying/PayerForm.svelte';
  import Exact from '$lib/components/Exact.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import SaleTerms from '$shop/legal/SaleTerms.svelte';
  import { amountText, readAmount } from '$domain/payments/amount';
  import Voucher from '$shop/payments/Voucher.svelte';
  import { tell } from '$shop/payments/words';
  import { go } from '$lib/navigation/router.svelte';

  let { organization, offer }: { organization: string; offer: Schemas['GiftShopOffer'] } = $props();
  const MESSAGE_MAX = 500;

  // The page is made anew for each organization.
  const { amounts, currency } = untrack(() => offer);
  const basket = untrack(() => new Wanted(sellerOf(organization, currency)));
  const inBasket = basket.lines.gift;
  let suggested: number | undefined = $state(inBasket ? amounts.find((one) => one === inBasket.amount) : amounts[Math.floor((amounts.length - 1) / 2)]);
  let own = $state(inBasket && !amounts.includes(inBasket.amount) ? amountText(inBasket.amount, currency) : '');
  let message = $state(inBasket?.message ?? '');
  let wasChecked = $state(false);

  const priced = (amount: number): Schemas['Money'] => ({ amount, currency: offer.currency });
  const range = $derived({ min: money(priced(offer.min), true), max: money(priced(offer.max), true) });
  const reading = $derived(suggested ?? readAmount(own, offer.currency));
  const value = $derived(typeof reading === 'number' && reading >= offer.min && reading <= offer.max ? priced(reading) : undefined);
  const amountMistake = $derived(tell(reading === 'decimals' ? 'shop.amount.decimals' : 'shop.amount.wrong', range));
  const isWrong = $derived(wasChecked && !value);
  const wanted = $derived({ amount: value?.amount ?? 0, message: message.trim() });

  function findMissing(): string | undefined {
    wasChecked = !value;
    return value ? undefined : '#amount';
  }
  async function choose(amount: number | undefined): Promise<void> {
    [suggested, wasChecked] = [amount, false];
    await tick();
    document.getElementById('amount')?.focus();
  }

  function addToBasket(): void {
    if (findMissing()) return document.getElementById('amount')?.focus();
    basket.change({ gift: wanted });
    go('/basket');
  }

  async function place({ headers, ...body }: Placing): Promise<Schemas['Order']> {
    const { order, hold, token } = await given(client.POST('/api/v1/gift-orders', { headers, body: { organization, ...wanted, ...body } }));
    keep({ hold, token, showtime: '', title: offer.name, startsAt: order.placed_at, zone, order: order.id, paysUntil: Date.parse(order.payments[0]?.pays_until ?? '') || 0, gift: { value: order.total, reference: order.booking_reference } });
    return { ...order, token };
  }
  const labelFor = (method: string) => (!value ? tell('shop.buy') : method === 'transfer' ? tell('pay.transfer') : say('pay'));
</script>

<div class="beside">
  <PayerForm {organization} buying="gift" {wanted} total={priced(wanted.amount)} transfer={offer.transfer} texts={{ emailHint: tell('shop.email.hint'), name: tell('shop.name'), none: tell('shop.none') }} {findMissing} {labelFor} {place}>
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
      <div class="field"><label for="amount">{tell('shop.own', { currency: offer.currency })}</label><input id="amount" inputmode="decimal" bind:value={own} autocomplete="off" maxlength="16" required aria-invalid={isWrong} aria-describedby="amount-about" /><span id="amount-about" class={isWrong ? 'wrong' : 'hint'}><Filled text={isWrong ? amountMistake : tell('shop.range')} {...range} /></span></div>
    {/if}
    <div class="field"><label for="message">{tell('shop.message')} <span class="dim">({say('optional')})</span></label><textarea class="input" id="message" rows="3" bind:value={message} maxlength={MESSAGE_MAX} aria-describedby="message-about"></textarea><span id="message-about" class="hint">{tell('shop.message.hint', { n: MESSAGE_MAX })}</span></div>
    {#if holdsOf(basket.seller).length}
      <div class="panel stack">
        <button class="button main wide" type="button" onclick={addToBasket}>{tell(inBasket ? 'shop.basket.update' : 'shop.basket')}</button>
        <p class="small dim">{tell('shop.basket.more')}</p>
      </div>
    {/if}
    {#snippet terms(button, method)}
      <SaleTerms {organization}>
        {@render button()}
        {#if method !== 'transfer'}<p class="small dim">{tell('shop.pay.more')}</p>{/if}
      </SaleTerms>
    {/snippet}
  </PayerForm>
  <section aria-label={tell('shop.preview')}><Voucher {value} message={message.trim()} /></section>
</div>
