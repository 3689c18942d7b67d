<!-- The unusual refunds of a report's period. They name customers, so they are left off the printed report. -->
<script lang="ts">
  import { onMount, tick, untrack } from 'svelte';
  import { client, given, type Schemas } from '$lib/api/client';
  import { money } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import { Work } from '$lib/components/work.svelte';
  import { calendarDay } from '$admin/kit/money/format';
  import { dateTime, today } from '$admin/kit/time/days';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { type Days, listedDays } from './report-period';
  import { t } from 'texts:admin+admin-unusual';

  /** Created again for each report. */
  let { period, zone }: { period: Days; zone: string } = $props();
  const AT_FIRST = 20;
  const work = new Work();
  const days = untrack(() => listedDays(period, today(zone)));
  let list: Schemas['UnusualRefunds'] | undefined = $state.raw();
  let showsAll = $state(false);
  let card: HTMLElement;

  const load = () =>
    work.do(async () => {
      list = await given(client.GET('/api/v1/unusual-refunds', { params: { query: { ...days, time_zone: zone } } }));
    });
  onMount(async () => {
    await load();
    await tick();
    if (location.hash === '#unusual-refunds') card.scrollIntoView();
  });
</script>

<section class="card no-print" id="unusual-refunds" aria-labelledby="unusual-title" bind:this={card}>
  <header>
    <h2 id="unusual-title">{t('unusual.title')}</h2>
    <span class="small dim push">
      {t('unusual.period', { from: calendarDay(days.from), until: calendarDay(days.until) })}
    </span>
  </header>
  {#if work.problem}
    <div class="in"><Refusal problem={work.problem} retry={load} /></div>
  {:else if list?.count}
    <div class="table-scroll">
      <table class="list-table cards stacked">
        <thead>
          <tr>
            <th scope="col">{t('order')}</th>
            <th scope="col">{t('unusual.when')}</th>
            <th scope="col">{t('unusual.what')}</th>
            <th scope="col">{t('refund.reason')}</th>
            <th scope="col" class="n">{t('unusual.amount')}</th>
          </tr>
        </thead>
        <tbody>
          {#each showsAll ? list.items : list.items.slice(0, AT_FIRST) as item, nth (nth)}
            <tr>
              <th scope="row" class="whole">
                <a href="/admin/order/{item.order}"><Exact text={item.booking_reference} /></a>
                {item.buyer}
              </th>
              <td class="whole"><Exact text={dateTime(item.at, zone)} />{item.by_name ? `, ${item.by_name}` : ''}</td>
              <td class="whole">{item.unusual.map((why) => t(`unusual.short.${why}`)).join(', ')}</td>
              <td class="whole reason" class:dim={!item.reason}>{item.reason || t('unusual.no_reason')}</td>
              <td class="n"><Exact text={money(item.amount)} /></td>
            </tr>
          {/each}
        </tbody>
      </table>
    </div>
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
