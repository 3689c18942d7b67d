<!-- One gift voucher: its balance and its history. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { client, given, type Schemas } from '../../api/client';
  import { date, money } from '../../i18n/format';
  import Exact from '../../parts/Exact.svelte';
  import Filled from '../../parts/Filled.svelte';
  import { Work } from '../../parts/work.svelte';
  import { printer, printOut } from '../printing/printer.svelte';
  import Refusal from '../Refusal.svelte';
  import Printed from './Printed.svelte';
  import { word } from './words';

  let { id }: { id: string } = $props();
  const work = new Work();
  let gift: Schemas['GiftVoucher'] | undefined = $state.raw();
  const at = (when: string) => date(when, Intl.DateTimeFormat().resolvedOptions().timeZone, { dateStyle: 'medium', timeStyle: 'short' });

  const load = () => work.do(async () => (gift = await given(client.GET('/api/v1/gift-vouchers/{gift}', { params: { path: { gift: id } } }))));
  onMount(load);

  function print(): void {
    // Ticket stock is laid out for tickets, so it gets an ordinary page.
    const paper = printer().paper === 'roll' ? 'roll' : 'a4';
    if (gift) void printOut(Printed, { gift, paper }, { ...printer(), paper });
  }
</script>

{#if work.problem}<Refusal problem={work.problem} retry={load} />
{:else if gift}
  {@const { currency } = gift}
  <div class="stack">
    <h2><Exact text={gift.code} /></h2>
    <p><span class="dim">{word('gifts.balance')}</span><br /><b class="num" data-balance><Exact text={money({ amount: gift.balance, currency })} /></b></p>
    {#if gift.reserved}<p data-reserved><Filled text={word('gifts.reserved.more')} amount={money({ amount: gift.reserved, currency })} left={money({ amount: gift.balance - gift.reserved, currency })} /></p>{/if}
    {#if gift.note}<p>{gift.note}</p>{/if}
    {#if gift.balance}<button class="button" type="button" onclick={print}>{word('gifts.print')}</button>{/if}
    <h3>{word('gifts.history')}</h3>
    <ol class="plain">
      {#each gift.uses ?? [] as use, n (n)}
        {@const isCancelled = !!use.order && use.order === gift.uses?.[0]?.order}
        {@const what = word(use.amount < 0 ? (isCancelled ? 'gifts.cancelled' : 'gifts.used') : n ? 'gifts.credited' : 'gifts.issued')}
        <li><span>{#if use.order}<a href="/admin/order/{use.order}">{what}</a>{:else}{what}{/if}<br /><span class="dim small">{at(use.at)}</span></span><span class="num"><Exact text={money({ amount: use.amount, currency })} /></span></li>
      {/each}
    </ol>
  </div>
{/if}

<style>
  b { font-size: var(--figure); line-height: 1.2; }
  li { display: flex; justify-content: space-between; gap: var(--s3); padding-block: var(--s2); border-block-start: 1px solid var(--hair); }
</style>
