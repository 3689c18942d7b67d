<!-- A till's sales and other postings, one by one and newest first, for tracing a difference. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { client, given } from '$lib/api/client';
  import { language } from '$lib/i18n/words.svelte';
  import Exact from '$lib/components/Exact.svelte';
  import { amountIn } from '$admin/kit/money/format';
  import { methodName, shared } from '$admin/kit/money/words';
  import TillFloatCorrectDialog from './TillFloatCorrectDialog.svelte';
  import { dateTime } from '$admin/kit/time/days';
  import { Paged } from '$admin/kit/paged.svelte';
  import DataTable from '$admin/kit/DataTable.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import type { Till } from './till';
  import { may } from '$admin/shared/session/session.svelte';
  import { t } from 'texts:admin-corrections+admin-till';

  let { till, oncorrected }: { till: Till; oncorrected: () => void } = $props();
  let floatToCorrect: string | undefined = $state();
  const amount = $derived(amountIn(till.currency));
  const list = new Paged((query) => {
    const params = { path: { till: till.id }, query: { ...query, language: language() } };
    return given(client.GET('/api/v1/tills/{till}/postings', { params }));
  });
  // An open till is read again every few seconds. The list starts over only if its figures have changed.
  const figures = $derived(JSON.stringify(till));
  $effect(() => {
    if (figures) void untrack(() => list.load());
  });

  function corrected(): void {
    floatToCorrect = undefined;
    // A closed till's figures stay the same, so nothing else would read its list again.
    if (till.closing) void list.load();
    oncorrected();
  }
</script>

<section class="card" aria-labelledby="till-postings">
  <header><h2 id="till-postings">{t('till.postings')}</h2></header>
  {#if list.problem}<div class="in"><Refusal problem={list.problem} retry={() => list.load()} /></div>{/if}
  {#if list.items?.length}
    <DataTable
      columns={[
        t('till.postings.what'),
        t('till.postings.time'),
        t('till.postings.method'),
        { name: t('till.postings.cash'), class: 'n' },
      ]}
      rows={list.items}
      data-postings
    >
      {#snippet row(posting)}
        {const href = $derived(
          posting.order ? `/admin/order/${posting.order}` : posting.gift && `/admin/gifts/${posting.gift}`,
        )}
        {const tickets = $derived(posting.tickets > 0 && t('till.postings.tickets', { n: posting.tickets }))}
        {const cash = $derived(
          posting.tenders.reduce((sum, tender) => sum + (tender.method === 'cash' ? tender.amount : 0), 0),
        )}
        <tr>
          <th scope="row">
            {#if href}<a {href}>{posting.label}</a>{:else}{posting.label}{/if}
            {#if posting.reversal}<span class="tag warn">{t('till.postings.reversal')}</span>{/if}
            {#if posting.reversed}<span class="tag">{t('till.postings.reversed')}</span>{/if}
            {#if may('sell') && posting.correctable_float}
              <button class="button quiet" type="button" onclick={() => (floatToCorrect = posting.id)}>
                {t('correct')}
              </button>
            {/if}
            <div class="dim small">{[tickets, posting.buyer, posting.reason].filter(Boolean).join(' · ')}</div>
          </th>
          <td>{dateTime(posting.at)}</td>
          <td class="whole">
            {#each posting.tenders as tender, n (n)}
              <div>
                {methodName(tender.method)}
                <Exact text={amount(tender.amount)} /> <span class="dim small">{tender.reference}</span>
              </div>
            {/each}
          </td>
          <td class="n" data-name={t('till.postings.cash')}><Exact text={amount(cash)} /></td>
        </tr>
      {/snippet}
    </DataTable>
    {#if list.next}<footer>
        <button class="button" type="button" onclick={() => list.more()}>{shared('books.more')}</button>
      </footer>{/if}
  {:else if list.items}
    <div class="in dim">{t('till.postings.none')}</div>
  {/if}
</section>
{#if floatToCorrect}
  <TillFloatCorrectDialog
    {till}
    posting={floatToCorrect}
    ondone={corrected}
    onno={() => (floatToCorrect = undefined)}
  />
{/if}

<style>
  section {
    margin-block-start: var(--gap);
  }
  @media print {
    section {
      display: none;
    }
  }
</style>
