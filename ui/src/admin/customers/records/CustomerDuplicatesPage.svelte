<!-- Pairs of customers who may be the same. -->
<script lang="ts">
  import { client, given } from '$lib/api/client';
  import Head from '$admin/shared/navigation/Head.svelte';
  import Loaded from '$admin/kit/Loaded.svelte';
  import { Query } from '$admin/kit/query.svelte';
  import { contactLine, customerName, type Profile } from '$admin/shared/customers/customer';
  import CustomerDuplicateButtons from './CustomerDuplicateButtons.svelte';
  import { t } from 'texts:admin+admin-customers';

  let { id: _ }: { id: string } = $props();
  const duplicates = Query.of(() => given(client.GET('/api/v1/customer-duplicates')));
  let merged: Profile | undefined = $state.raw();

  function decided(kept?: Profile): Promise<void> {
    merged = kept;
    return duplicates.reload();
  }
</script>

<Head
  title={t('cus.duplicates')}
  sub={t('cus.duplicates.lead')}
  back={{ href: '/admin/customers', name: t('nav.customers') }}
/>
{#if merged}<p class="note good" role="status">
    {t('cus.merged')} <a href="/admin/customer/{merged.id}">{customerName(merged)}</a>
  </p>{/if}
<Loaded of={duplicates}>
  {#snippet children(found)}
    <div class="stack">
      {#each found.pairs as { customer, other, reason } (customer.id + other.id)}
        <section class="card">
          <header>
            <h2>{t(`cus.reason.${reason}`)}</h2>
            <CustomerDuplicateButtons {customer} {other} ondone={decided} />
          </header>
          <div class="in cols even">
            {#each [customer, other] as one (one.id)}
              <div>
                <a class="strong" href="/admin/customer/{one.id}">{customerName(one)}</a>
                <div>{contactLine(one)}</div>
                <div class="dim">{t('nav.orders')}: {one.totals.orders}</div>
              </div>
            {/each}
          </div>
        </section>
      {:else}<div class="card empty"><h2>{t('cus.duplicates.none')}</h2></div>{/each}
      {#if found.more}<p class="dim">{t('cus.duplicates.more')}</p>{/if}
    </div>
  {/snippet}
</Loaded>

<style>
  .in {
    overflow-wrap: anywhere;
  }
</style>
