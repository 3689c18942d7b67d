<!-- What is left to do about dates and bank transfers, each with the way there. -->
<script lang="ts">
  import { client, given } from '../../api/client';
  import { dayShort } from '../../i18n/format';
  import type { Listed } from '../programme';
  import { repeat } from '../repeat.svelte';
  import { needsOf } from './needs';
  import { word } from './words';

  let { dates, at, lostSales }: { dates: Listed[]; at: number; lostSales: number } = $props();
  const MOST = 8;
  let every = $state(false);
  const needs = $derived(needsOf(dates, at));

  const CREDITS_EVERY_MS = 60_000;
  const CREDITS_COUNTED = 50;
  let credits = $state.raw({ n: 0, more: false });
  const count = $derived(needs.length + Math.sign(credits.n) + Math.sign(lostSales));
  repeat(CREDITS_EVERY_MS, async () => {
    // The day's page reports it if the server cannot be reached.
    const open = await given(client.GET('/api/v1/bank-credits', { params: { query: { state: 'open', limit: CREDITS_COUNTED } } })).catch(() => undefined);
    if (open) credits = { n: open.items.length, more: !!open.next_cursor };
  });
</script>

<section class="card">
  <header><h2>{word('programme.needs')}</h2>{#if count}<span class="dim push">{count}</span>{/if}</header>
  {#if count}
    <ul class="plain todo">
      {#if lostSales}
        <li data-need="lost_sales"><span class="sign bad" aria-hidden="true">!</span>
          <span class="what"><b>{word('programme.needs.lost', { n: lostSales })}</b></span>
          <a class="button" href="/admin/lost-sales">{word('programme.needs.lost.do')}</a></li>
      {/if}
      {#if credits.n}
        <li data-need="credits"><span class="sign warn" aria-hidden="true">!</span>
          <span class="what"><b>{word(credits.more ? 'programme.needs.credits.many' : 'programme.needs.credits', { n: credits.n })}</b></span>
          <a class="button" href="/admin/bank">{word('programme.needs.credits.do')}</a></li>
      {/if}
      {#each every ? needs : needs.slice(0, MOST) as need (need.kind + need.date.id)}
        <li data-need={need.kind}><span class="sign {need.kind === 'refund' ? 'bad' : 'warn'}" aria-hidden="true">!</span>
          <span class="what"><b>{word(`programme.needs.${need.kind}`, { n: need.n })}</b><br /><span class="dim small">{word(`programme.needs.${need.kind}.more`, { title: need.date.title, when: dayShort(need.date.starts_at, need.date.zone ?? 'UTC') })}</span></span>
          <a class="button" href={need.href}>{word(`programme.needs.${need.kind}.do`)}<span class="vh">: {need.date.title}</span></a></li>
      {/each}
    </ul>
    {#if needs.length > MOST && !every}<footer><button class="button quiet" type="button" onclick={() => (every = true)}>{word('programme.needs.all', { n: needs.length })}</button></footer>{/if}
  {:else}<p class="in dim">{word('programme.needs.none')}</p>{/if}
</section>

<style>
  .what { flex: 1; min-inline-size: 0; overflow-wrap: anywhere; }
  p { margin: 0; }
</style>
