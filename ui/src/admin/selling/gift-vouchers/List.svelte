<!-- Gift vouchers: the list, finding one by its code, and selling one. `/admin/gifts/ID` shows one beside the list. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import { money } from '$lib/i18n/format';
  import { say } from '$lib/i18n/words.svelte';
  import Exact from '$lib/components/Exact.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import { go, here } from '$lib/navigation/router.svelte';
  import { dateOnly } from '$admin/kit/time/days';
  import Head from '$admin/shared/navigation/Head.svelte';
  import { Paged } from '$admin/kit/paged.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { tell } from 'texts:admin';
  import Gift from './Gift.svelte';
  import Sell from './Sell.svelte';
  import { may } from '$admin/shared/session/session.svelte';
  import { word } from 'texts:admin-gifts';

  let { id }: { id: string } = $props();
  const list = new Paged<Schemas['GiftVoucher']>();
  const code = $derived(new URLSearchParams(here.query).get('code') ?? '');
  let search = $derived(code);
  const shown = $derived(id || (code && list.items?.length === 1 ? list.items[0]?.id : undefined));

  $effect(() => {
    const filter = code ? { code } : {};
    void list.load((query) => given(client.GET('/api/v1/gift-vouchers', { params: { query: { ...query, ...filter } } })));
  });
  function find(event: Event): void {
    event.preventDefault();
    go(`/admin/gifts${search.trim() && `?${new URLSearchParams({ code: search.trim() })}`}`);
  }
</script>

<Head title={tell('nav.gifts')}>{#if may('manage')}<a class="button" href="/admin/move-in/gifts">{word('gifts.import')}</a><a class="button" href="/admin/gifts/shop">{word('gifts.shop')}</a>{/if}{#if may('sell')}<Sell isMain />{/if}</Head>
<form class="above" role="search" onsubmit={find}>
  <label class="field"><span>{word('gifts.code')}</span><input type="search" autocomplete="off" autocapitalize="characters" spellcheck="false" maxlength="64" bind:value={search} /></label>
  <button class="button">{word('gifts.find')}</button>
</form>
<div class:split={shown}>
  {#if shown}<aside class="slip" aria-label={word('gifts.one')}>{#key shown}<Gift id={shown} onchange={(next) => { void list.load(); if (next !== shown) go(`/admin/gifts/${next}`); }} />{/key}</aside>{/if}
  <div>
    {#if list.problem}<Refusal problem={list.problem} retry={() => list.load()} />
    {:else if !list.items}<div class="skeleton" aria-hidden="true"><div></div><div></div></div>
    {:else if !list.items.length}<div class="card empty"><h2>{word(code ? 'gifts.unknown' : 'gifts.none')}</h2><p>{word(code ? 'gifts.unknown.more' : 'gifts.none.more')}</p></div>
    {:else}
      <div class="card table-scroll" tabindex="-1">
        <table class="list-table cards" class:stacked={shown}>
          <thead><tr><th scope="col">{word('gifts.code')}</th><th scope="col">{word('gifts.issued')}</th><th scope="col">{word('gifts.note')}</th><th scope="col" class="n">{word('gifts.value')}</th><th scope="col" class="n">{word('gifts.balance')}</th></tr></thead>
          <tbody>
            {#each list.items as gift (gift.id)}
              <tr data-gift={gift.id} aria-current={gift.id === shown ? 'true' : undefined}>
                <th scope="row"><a href="/admin/gifts/{gift.id}"><Exact text={gift.code} /></a></th>
                <td>{dateOnly(gift.issued_at)}</td><td class="whole dim">{gift.note}</td>
                <td class="n" data-name={word('gifts.value')}><Exact text={money(gift)} /></td>
                <td class="n" data-name={word('gifts.balance')}>{#if gift.balance}<Exact text={money({ ...gift, amount: gift.balance })} />{:else if gift.state === 'active'}<span class="tag">{word('gifts.spent')}</span>{/if}
                  {#if gift.state !== 'active'}<span class="tag warn">{word(`gifts.state.${gift.state}`)}</span>{/if}
                  {#if gift.reserved}<br /><span class="small dim"><Filled text={word('gifts.reserved')} amount={money({ ...gift, amount: gift.reserved })} /></span>{/if}</td>
              </tr>
            {/each}
          </tbody>
        </table>
      </div>
      {#if list.next}<p class="more"><button class="button" type="button" onclick={() => list.more()}>{say('more')}</button></p>{/if}
    {/if}
  </div>
</div>

<style>
  .more { margin-block-start: var(--s4); }
  @media (min-width: 56em) { aside { order: 1; } }
</style>
