<!-- How a subscription's price is divided among its performances. -->
<script lang="ts">
  import { money } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import type { Listed } from '$admin/shared/showtimes/programme';
  import { type Form, keyOf } from '$admin/catalogue/packages/subscription-form';
  import { priceName, startOf, type Subscription } from '$admin/shared/subscriptions/subscription';
  import { t } from 'texts:admin-subscriptions';

  type Props = { weights: Form['weights']; dates: Listed[]; preview: Subscription | undefined };
  let { weights = $bindable(), dates, preview }: Props = $props();
  const WEIGHT = 10;
  let wanted = $state('');
  const prices = $derived(new Map(preview?.prices.map((price) => [keyOf(price.tier, price.ticket_type), price])));
  const key = $derived(prices.has(wanted) ? wanted : ([...prices.keys()][0] ?? ''));

  function shareOf(showtime: string): string {
    const price = prices.get(key);
    const amount = price?.shares[preview?.dates.findIndex((one) => one.showtime === showtime) ?? -1];
    return price && amount !== undefined ? money({ ...price.price, amount }) : '–';
  }
  $effect(() => {
    for (const { id } of dates) if (weights && weights[id] === undefined) weights[id] = WEIGHT;
  });
</script>

<section class="card" id="subs-shares">
  <header>
    <h2 id="subs-shares-title">{t('subs.shares')}</h2>
    {#if prices.size > 1}
      <select class="input push" aria-label={t('subs.band')} bind:value={() => key, (to) => (wanted = to)}>
        {#each prices as [value, price] (value)}<option {value}>{priceName(price)}</option>{/each}
      </select>
    {/if}
  </header>
  <div class="in">
    <p class="dim">{t('subs.shares.hint')}</p>
    <label class="check">
      <input type="checkbox" bind:checked={() => !!weights, (isOn) => (weights = isOn ? {} : undefined)} />{t(
        'subs.weights',
      )}
    </label>
    {#if weights}<div class="small dim">{t('subs.weights.hint')}</div>{/if}
  </div>
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div class="table-scroll" role="group" aria-labelledby="subs-shares-title" tabindex="0">
    <table class="list-table">
      <thead>
        <tr>
          <th scope="col">{t('subs.date')}</th>
          {#if weights}<th scope="col" class="n">{t('subs.weight')}</th>{/if}
          <th scope="col" class="n">{t('subs.share')}</th>
        </tr>
      </thead>
      <tbody>
        {#each dates as one (one.id)}
          <tr>
            <th scope="row">{one.title} <span class="dim when"><Exact text={startOf(one)} /></span></th>
            {#if weights}
              <td class="n">
                <input
                  class="input"
                  type="number"
                  min="0"
                  step="1"
                  aria-label="{t('subs.weight')}: {one.title}, {startOf(one)}"
                  bind:value={weights[one.id]}
                />
              </td>
            {/if}
            <td class="n" data-share><Exact text={shareOf(one.id)} /></td>
          </tr>
        {/each}
      </tbody>
    </table>
  </div>
</section>

<style>
  select {
    inline-size: auto;
    max-inline-size: 100%;
  }
  p {
    margin-block: 0 var(--s2);
  }
  .table-scroll {
    max-block-size: 22rem;
    border-block-start: 1px solid var(--hair);
  }
  .when {
    font-weight: 400;
  }
  td .input {
    inline-size: 5.5rem;
    text-align: end;
  }
</style>
