<!-- The unusual refunds of a report's period. They name customers, so they are left off the printed report. -->
<script lang="ts">
  import { tick, untrack } from 'svelte';
  import { client, given } from '$lib/api/client';
  import { money } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import { calendarDay } from '$admin/kit/money/format';
  import { dateTime, today } from '$admin/kit/time/days';
  import DataTable from '$admin/kit/DataTable.svelte';
  import { Query } from '$admin/kit/query.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { type Days, listedDays } from './report-period';
  import { t } from 'texts:admin+admin-unusual';

  /** Created again for each report. */
  let { period, zone }: { period: Days; zone: string } = $props();
  const AT_FIRST = 20;
  const days = untrack(() => listedDays(period, today(zone)));
  let showsAll = $state(false);
  let card: HTMLElement;

  const refunds = Query.of(
    () => given(client.GET('/api/v1/unusual-refunds', { params: { query: { ...days, time_zone: zone } } })),
    { onvalue: () => location.hash === '#unusual-refunds' && tick().then(() => card?.scrollIntoView()) },
  );
  const list = $derived(refunds.value);
</script>

<section class="card no-print" id="unusual-refunds" aria-labelledby="unusual-title" bind:this={card}>
  <header>
    <h2 id="unusual-title">{t('unusual.title')}</h2>
    <span class="small dim push">
      {t('unusual.period', { from: calendarDay(days.from), until: calendarDay(days.until) })}
    </span>
  </header>
  {#if refunds.problem}
    <div class="in"><Refusal problem={refunds.problem} retry={refunds.reload} /></div>
  {:else if list?.count}
    <DataTable
      class="cards stacked"
      columns={[
        t('order'),
        t('unusual.when'),
        t('unusual.what'),
        t('refund.reason'),
        { name: t('unusual.amount'), class: 'n' },
      ]}
      rows={showsAll ? list.items : list.items.slice(0, AT_FIRST)}
    >
      {#snippet row(item)}
        <tr>
          <th scope="row" class="whole">
            <a href="/admin/order/{item.order}"><Exact text={item.booking_reference} /></a>
            {item.buyer}
          </th>
          <td class="whole"><Exact text={dateTime(item.at, zone)} />{item.by_name ? `, ${item.by_name}` : ''}</td>
          <td class="whole">{item.unusual.map((why) => t(`unusual.short.${why}`)).join(', ')}</td>
          <td class={['whole reason', { dim: !item.reason }]}>{item.reason || t('unusual.no_reason')}</td>
          <td class="n"><Exact text={money(item.amount)} /></td>
        </tr>
      {/snippet}
    </DataTable>
    {#if list.count > AT_FIRST && !showsAll}
      <footer>
        <button class="button quiet" type="button" onclick={() => (showsAll = true)}>
          {t('unusual.more', { n: list.items.length })}
        </button>
      </footer>
    {:else if list.count > list.items.length}
      <footer class="small dim">{t('unusual.newest', { n: list.items.length, all: list.count })}</footer>
    {/if}
  {:else if list}
    <div class="in dim">{t('unusual.none')}</div>
  {/if}
</section>

<style>
  .reason {
    overflow-wrap: anywhere;
  }
</style>
