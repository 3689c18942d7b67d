<!-- The sales that a restore has lost, to be restored, refunded or dismissed one by one or all at once,
  and its other changes. -->
<script lang="ts">
  import { tick } from 'svelte';
  import { count } from '$admin/kit/money/format';
  import { dateTime } from '$admin/kit/time/days';
  import Head from '$admin/shared/navigation/Head.svelte';
  import Loaded from '$admin/kit/Loaded.svelte';
  import { Query } from '$admin/kit/query.svelte';
  import LostChangeList from './LostChangeList.svelte';
  import RestoreChecklist from './RestoreChecklist.svelte';
  import LostSaleDecideDialog from './LostSaleDecideDialog.svelte';
  import LostSaleDecideAllDialog from './LostSaleDecideAllDialog.svelte';
  import RenewalsOnHoldNotice from './RenewalsOnHoldNotice.svelte';
  import { exchangedOrders, planOf } from './decision-order';
  import LostSaleRow from './LostSaleRow.svelte';
  import {
    type BulkDecision,
    type Decision,
    isFoundBy,
    isUnbooked,
    labelOf,
    orderOf,
    progressOf,
    readSales,
    readSearch,
    restoreKey,
    type Sale,
    totals,
  } from '$admin/shared/lost-sales/sales';
  import LostSaleSourceList from './LostSaleSourceList.svelte';
  import { may } from '$admin/shared/session/session.svelte';
  import { t } from 'texts:admin-lost-sales';

  let { id }: { id: string } = $props();
  const EVERY_MS = 5_000;
  const PAGE = 50;
  const tabs = may('manage') ? (['open', 'changes', 'dismissed'] as const) : (['open', 'dismissed'] as const);
  const tab = $derived(tabs.find((one) => one === id) ?? 'open');
  const isDismissed = $derived(tab === 'dismissed');
  let filter = $state('');
  let shown = $state(PAGE);
  let asks: { sale: Sale; decision: Decision } | undefined = $state.raw();
  /** It keeps the sales of its preview, so that one that is found meanwhile is not decided unseen. */
  let asksAll: { sales: Sale[]; decision: BulkDecision } | undefined = $state.raw();
  let outcome: { decision: Decision; done: Sale[]; left: number } | undefined = $state.raw();
  let note: HTMLElement | undefined = $state();
  const lost = new Query(
    () => tab,
    // In this order, a search that counts as complete has all its sales in the list.
    async (state) => ({ search: await readSearch(), sales: state === 'changes' ? [] : await readSales(state) }),
    { everyMs: EVERY_MS, isPaused: () => !!asksAll },
  );
  const search = $derived(lost.value?.search);
  const sales = $derived(lost.value?.sales ?? []);
  const found = $derived(sales.filter((sale) => isFoundBy(sale, filter)));
  const scope = $derived(found.length < sales.length ? 'found' : 'all');
  const { waits } = $derived(planOf(sales, 'restore'));
  const exchanged = $derived(exchangedOrders(sales));

  async function finish(decision: Decision, done: Sale[], asked: Sale[] = []): Promise<void> {
    await lost.reload();
    // Usher books some entries along with others, so only a fresh list tells what is left.
    const listed = new Set(sales.map((sale) => sale.id));
    const left = lost.problem ? 0 : asked.filter((sale) => listed.has(sale.id)).length;
    [asks, asksAll, outcome] = [undefined, undefined, { decision, done, left }];
    await tick();
    // The button that had the focus has gone with its row.
    note?.focus({ preventScroll: true });
  }
  const askAll = (decision: BulkDecision) => (asksAll = { sales: found, decision });
</script>

<Head title={t('lost')} sub={search?.since ? t('lost.since', { when: dateTime(search.since) }) : ''}>
  {#if may('manage') && !isDismissed && found.some((sale) => sale.can_refund)}
    <button class="button" type="button" onclick={() => askAll('refund')}>{t(`lost.refund.${scope}`)}</button>
  {/if}
  {#if may('manage') && !isDismissed && found.some((sale) => !sale.obstacle)}
    <button class="button main" type="button" onclick={() => askAll('restore')}>{t(`lost.restore.${scope}`)}</button>
  {/if}
</Head>
<Loaded of={lost}>
  {#snippet children({ search })}
    {#if may('manage')}<RenewalsOnHoldNotice />{/if}
    <nav class="tabs" aria-label={t('lost')}>
      {#each tabs as name (name)}
        <a href="/admin/lost-sales{name === 'open' ? '' : `/${name}`}" aria-current={name === tab ? 'page' : undefined}>
          {t(`lost.tab.${name}`)}
          <span class="tag">{count(name === 'changes' ? search.changes.open : search[name])}</span>
        </a>
      {/each}
    </nav>
    {#if search.since && tab === 'open'}
      <LostSaleSourceList {search} reload={lost.reload} />
      <RestoreChecklist {search} />
    {/if}
    {#if tab === 'changes'}
      <LostChangeList {search} reload={lost.reload} />
      {#if search.since}<RestoreChecklist {search} />{/if}
    {:else if sales.length}
      <div class="card">
        <div class="filters">
          <input
            class="input"
            type="search"
            autocomplete="off"
            aria-label={t('lost.filter')}
            placeholder={t('lost.filter')}
            bind:value={filter}
          />
          <span class="dim" role="status">{t('lost.count', { n: found.length })}</span>
          <span class="dim" translate="no">
            {totals(found.flatMap((sale) => (isUnbooked(sale) ? [] : sale.total)))}
          </span>
        </div>
        <ul class="plain">
          {#each found.slice(0, shown) as sale (sale.id)}
            <LostSaleRow
              {sale}
              {isDismissed}
              wait={waits.get(sale.id)}
              hasExchange={exchanged.has(sale.id)}
              onask={(decision: Decision) => (asks = { sale, decision })}
            />
          {/each}
        </ul>
        {#if found.length > shown}
          <footer><button class="button" type="button" onclick={() => (shown *= 2)}>{t('more')}</button></footer>
        {/if}
      </div>
    {:else}
      <div class="card empty">
        <p>{t(`lost.empty.${isDismissed ? 'dismissed' : progressOf(search)}`)}</p>
        {#if !isDismissed && search.changes.open}<a class="button main" href="/admin/lost-sales/changes">
            {t('lost.changes.left', { n: search.changes.open })}
          </a>{/if}
      </div>
    {/if}
  {/snippet}
</Loaded>
{#if outcome}
  {const { decision, done, left } = $derived(outcome)}
  {const only = $derived(done.length === 1 ? done[0] : undefined)}
  <div class="note pinned {left ? 'warn' : 'good'}" role="status" tabindex="-1" bind:this={note}>
    <p>
      <strong>
        {t(decision === 'restore' ? `${restoreKey(done)}.done` : `lost.${decision}.done`, { n: done.length })}
      </strong>
      {#if only?.booking_reference && (decision === 'restore' || decision === 'refund')}
        <a href="/admin/order/{decision === 'restore' ? orderOf(only) : only.id}">{labelOf(only)}</a>
      {:else if only}{labelOf(only)}{/if}
    </p>
    {#if left}<p>{t('lost.left', { n: left })}</p>{/if}
    {#if decision === 'restore' && done.some((sale) => sale.payment === 'transfer')}
      <p><a href="/admin/bank">{t('lost.restore.transfer')}</a></p>
    {:else if decision === 'refund' && done.some((sale) => sale.payment === 'desk')}
      <p>{t('lost.refund.desk')}</p>
    {/if}
  </div>
{/if}
{#if asks}<LostSaleDecideDialog {...asks} ondone={finish} onno={() => (asks = undefined)} />{/if}
{#if asksAll}<LostSaleDecideAllDialog {...asksAll} ondone={finish} onno={() => (asksAll = undefined)} />{/if}

<style>
  .filters input {
    flex: 0 1 22rem;
    min-inline-size: 0;
  }
  .pinned {
    position: sticky;
    inset-block-end: var(--s3);
    margin-block: var(--s3) 0;
    box-shadow: var(--float);
    overflow-wrap: anywhere;
  }
  @media (max-width: 40em) {
    .pinned {
      inset-block-end: 4rem;
    }
  }
</style>
