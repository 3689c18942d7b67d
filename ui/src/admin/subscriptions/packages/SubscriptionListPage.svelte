<!-- All subscriptions of the organisation, the latest season first. -->
<script lang="ts">
  import { money } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import Head from '$admin/shared/navigation/Head.svelte';
  import DataTable from '$admin/kit/DataTable.svelte';
  import Loaded from '$admin/kit/Loaded.svelte';
  import { Query } from '$admin/kit/query.svelte';
  import SubscriptionSaleBadge from '$admin/catalogue/packages/SubscriptionSaleBadge.svelte';
  import { readWithoutPasses, spanOf, type Subscription } from '$admin/shared/subscriptions/subscription';
  import { t } from 'texts:admin+admin-subscriptions';

  const endOf = ({ dates }: Subscription) => dates.at(-1)?.starts_at ?? '';
  const subscriptions = Query.of(async () =>
    (await readWithoutPasses()).sort((a, b) => endOf(b).localeCompare(endOf(a))),
  );

  function priceRange({ prices }: Subscription): string {
    const sorted = prices.map(({ price }) => price).sort((a, b) => a.amount - b.amount);
    return [...new Set([...sorted.slice(0, 1), ...sorted.slice(-1)].map((one) => money(one, true)))].join(' – ');
  }
</script>

<Head title={t('nav.packages')}>
  <a class="button main" href="/admin/subscriptions/new">{t('subs.new')}</a>
</Head>
<Loaded of={subscriptions}>
  {#snippet children(all)}
    {#if all.length}
      <DataTable
        class="cards stacked"
        columns={[
          t('subs.name'),
          t('subs.dates'),
          { name: t('subs.prices'), class: 'n' },
          { name: t('subs.tickets'), class: 'n' },
          t('subs.state'),
        ]}
        rows={all}
      >
        {#snippet row(one)}
          <tr>
            <th scope="row" class="whole"><a href="/admin/subscription/{one.id}">{one.name}</a></th>
            <td class="whole">
              {t('subs.performances', { n: one.dates.length })}<br /><span class="small dim">
                <Exact text={spanOf(one.dates)} />
              </span>
            </td>
            <td class="n"><Exact text={priceRange(one)} /></td>
            <td class="n" data-name={t('subs.tickets')}>{one.season_tickets ?? 0}</td>
            <td>
              <SubscriptionSaleBadge subscription={one} />
              {#if ['preparing', 'renewal', 'swap_round'].includes(one.renewal_phase ?? '')}<a
                  class="small"
                  href="/admin/subscription/{one.id}?view=renewal"
                >
                  {t('subs.renewal')}
                </a>{/if}
            </td>
          </tr>
        {/snippet}
      </DataTable>
    {:else}
      <div class="card empty">
        <h2>{t('subs.none')}</h2>
        <p>{t('subs.none.more')}</p>
      </div>
    {/if}
  {/snippet}
</Loaded>
