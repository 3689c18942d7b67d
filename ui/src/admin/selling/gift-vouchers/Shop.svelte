<!-- Whether gift vouchers are sold online and for which amounts, with the link for buyers. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { client, given, type Schemas } from '$lib/api/client';
  import Exact from '$lib/components/Exact.svelte';
  import { Work } from '$lib/components/work.svelte';
  import Amount from '$admin/kit/money/Amount.svelte';
  import Copy from '$admin/kit/Copy.svelte';
  import { shared } from '$admin/kit/money/words';
  import Head from '$admin/shared/navigation/Head.svelte';
  import { amountOf, textOf } from '$admin/kit/money/amounts';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { organization } from '$admin/shared/session/session.svelte';
  import { currencies } from '$admin/shared/books/currencies';
  import { tell } from 'texts:admin';
  import { word } from 'texts:admin-gifts';

  const SUGGESTIONS = 6;
  const link = `${location.origin}/gift/${organization()}`;
  const work = new Work();
  let stored: Schemas['GiftShop'] | undefined = $state.raw();
  let typed = $state({ offered: false, currency: '', min: '', max: '', amounts: [] as string[] });
  let saved = $state(false);

  const read = (text: string) => amountOf(text, typed.currency) ?? Number.NaN;
  const [min, max] = $derived([read(typed.min), read(typed.max)]);
  const amounts = $derived(typed.amounts.filter((text) => text.trim()).map(read));
  const isOutside = (amount: number) => amount < min || amount > max;
  const ready = $derived(min > 0 && max >= min && amounts.every((amount) => amount > 0 && !isOutside(amount)));

  function show(shop: Schemas['GiftShop']): void {
    const text = (amount: number | undefined) => (amount === undefined ? '' : textOf(amount, shop.currency));
    stored = shop;
    typed = { offered: shop.offered, currency: shop.currency, min: text(shop.min), max: text(shop.max), amounts: Array.from({ length: SUGGESTIONS }, (_, n) => text(shop.amounts[n])) };
  }
  const load = () => work.do(async () => show(await given(client.GET('/api/v1/gift-shop'))));
  onMount(load);

  function submit(event: SubmitEvent): void {
    event.preventDefault();
    if (!ready || work.busy) return;
    const body = { offered: typed.offered, currency: typed.currency, min, max, amounts: [...new Set(amounts)].sort((a, b) => a - b) };
    saved = false;
    void work.do(async () => {
      await given(client.PUT('/api/v1/gift-shop', { body }));
      show(body);
      saved = true;
    });
  }
</script>

<Head title={word('gifts.shop')} back={{ href: '/admin/gifts', name: tell('nav.gifts') }} />
{#if work.problem}<Refusal problem={work.problem} retry={stored ? undefined : load} />{/if}
{#if stored}
  <div class="cols">
    <form class="stack" onsubmit={submit} oninput={() => (saved = false)}>
      <div class="card"><div class="in stack">
        <label class="check"><input type="checkbox" bind:checked={typed.offered} />{word('gifts.shop.offered')}</label>
        <div class="fields">
          <label class="field"><span>{word('gifts.currency')}</span><select bind:value={typed.currency}>{#each currencies(stored.currency) as { code, name } (code)}<option value={code}>{code} · {name}</option>{/each}</select></label>
          <Amount label={word('gifts.shop.min')} currency={typed.currency} wrong={min > 0 ? '' : word('gifts.shop.needed')} bind:text={typed.min} />
          <Amount label={word('gifts.shop.max')} currency={typed.currency} wrong={!(max > 0) ? word('gifts.shop.needed') : max < min ? word('gifts.shop.max.low') : ''} bind:text={typed.max} />
        </div>
        <h2>{word('gifts.shop.amounts')}</h2>
        <p class="dim">{word('gifts.shop.amounts.more')}</p>
        <div class="fields">
          {#each typed.amounts as text, n (n)}
            <Amount label={word('gifts.shop.amount', { n: n + 1 })} currency={typed.currency} wrong={isOutside(read(text)) ? word('gifts.shop.outside') : ''} bind:text={() => text, (to) => (typed.amounts[n] = to)} />
          {/each}
        </div>
      </div></div>
      <p class="row"><button class="button main" aria-disabled={work.busy || !ready}>{shared('books.save')}</button><span class="dim" role="status">{saved ? word('gifts.shop.saved') : ''}</span></p>
    </form>
    <section class="card" aria-labelledby="gift-link">
      <header><h2 id="gift-link">{word('gifts.shop.link')}</h2></header>
      <div class="in">
        {#if stored.offered}<p><a href={link} target="_blank" data-shop-link><Exact text={link} /></a></p><Copy text={link} label={word('gifts.shop.copy')} />
        {:else}<p class="dim">{word('gifts.shop.off')}</p>{/if}
      </div>
    </section>
  </div>
{:else if !work.problem}
  <div class="skeleton" aria-hidden="true"><div></div></div>
{/if}

<style>
  section p { margin-block: 0 var(--s2); overflow-wrap: anywhere; }
</style>
