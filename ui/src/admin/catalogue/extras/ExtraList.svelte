<!-- All extras, with their prices and the events that offer them. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { money } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import Head from '$admin/shared/navigation/Head.svelte';
  import DataTable from '$admin/kit/DataTable.svelte';
  import Loaded from '$admin/kit/Loaded.svelte';
  import { Query } from '$admin/kit/query.svelte';
  import { readExtras } from './read-extras';
  import { isUnratedExtra } from './missing-vat-rate';
  import { t } from 'texts:admin-extras';

  const all = Query.of(readExtras);

  function priceOf({ price, variants }: Schemas['Extra']): string {
    const amounts = variants.length ? variants.map((variant) => (variant.price ?? price).amount) : [price.amount];
    const ends = new Set([Math.min(...amounts), Math.max(...amounts)]);
    return [...ends].map((amount) => money({ ...price, amount })).join(' – ');
  }
</script>

<Head title={t('setup.extras')}><a class="button main" href="/admin/extras/new">{t('setup.extra.new')}</a></Head>
<Loaded of={all}>
  {#snippet children(extras)}
    {#if extras.length}
      <section class="card">
        <DataTable
          columns={[
            t('setup.name'),
            t('setup.extra.events'),
            { name: t('setup.extra.stock.any'), class: 'n' },
            { name: t('setup.extra.price'), class: 'n' },
          ]}
          rows={extras}
        >
          {#snippet row(extra)}
            <tr data-extra={extra.name}>
              <th scope="row" class="whole grow">
                <a href="/admin/extras/{extra.id}">{extra.name}</a>
                {#if !extra.offered}<span class="tag">{t('setup.extra.off')}</span>{/if}
                {#if extra.variants.length}
                  <span class="small dim variants">{extra.variants.map(({ name }) => name).join(' · ')}</span>
                {/if}
              </th>
              <td class="whole">
                {#if extra.events.length}{t('setup.extra.events.count', { n: extra.events.length })}
                {:else}<span class="tag warn">{t('setup.extra.events.none')}</span>{/if}
              </td>
              <td class="n" data-name={t('setup.extra.stock.any')}>
                {typeof extra.stock === 'number'
                  ? t(extra.whole_event ? 'setup.extra.stock.per_event' : 'setup.extra.stock.per_date', {
                      n: extra.stock,
                    })
                  : t('setup.extra.unlimited')}
              </td>
              <td class="n">
                <Exact text={priceOf(extra)} />
                {#if isUnratedExtra(extra)}<div><span class="tag warn">{t('setup.extra.vat.none')}</span></div>{/if}
              </td>
            </tr>
          {/snippet}
        </DataTable>
      </section>
    {:else}
      <div class="card empty">
        <h2>{t('setup.extras.none')}</h2>
        <p>{t('setup.extras.none.more')}</p>
      </div>
    {/if}
  {/snippet}
</Loaded>

<style>
  th {
    overflow-wrap: anywhere;
  }
  .variants {
    display: block;
    font-weight: 400;
  }
</style>
