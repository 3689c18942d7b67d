<!-- The funds that take donations, and the link for donors. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import { money } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import Copy from '$admin/kit/Copy.svelte';
  import { listAddress } from '$admin/shared/customers/filters';
  import Head from '$admin/shared/navigation/Head.svelte';
  import Loaded from '$admin/kit/Loaded.svelte';
  import { Query } from '$admin/kit/query.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { organization } from '$admin/shared/session/session.svelte';
  import { houseCurrency } from '$admin/shared/books/currencies';
  import FundEditDialog from './FundEditDialog.svelte';
  import { readFunds } from './read-extras';
  import { t } from 'texts:admin-extras';

  let { id: _ }: { id: string } = $props();
  const link = `${location.origin}/donate?of=${organization()}`;
  const all = Query.of(() => Promise.all([readFunds(), houseCurrency()]));
  let edited: { fund?: Schemas['Fund'] } | undefined = $state.raw();

  /** This can take seconds, so the list does not wait for it. */
  const totals = Query.of(() => given(client.GET('/api/v1/fund-totals')));

  function saved(): void {
    edited = undefined;
    void all.reload();
  }
</script>

<Head title={t('setup.funds')}>
  <button class="button main" type="button" disabled={!all.value} onclick={() => (edited = {})}>
    {t('setup.fund.new')}
  </button>
</Head>
<Loaded of={all}>
  {#snippet children([funds, currency])}
    {#if funds.length}
      {#if totals.problem}<Refusal problem={totals.problem} retry={totals.reload} />{/if}
      <div class="cols">
        <ul class="card plain todo">
          {#each funds as fund (fund.id)}
            {const total = $derived(totals.value?.items.find((one) => one.fund === fund.id))}
            <li data-fund={fund.name}>
              <div class="what">
                <strong>{fund.name}</strong>
                {#if !fund.offered}<span class="tag">{t('setup.fund.closed')}</span>{/if}
                <div>{fund.description}</div>
                <div class="small dim">
                  <Exact text={fund.amounts.map((amount) => money({ amount, currency }, true)).join(' · ')} />
                </div>
                <div data-donated>
                  {#if total}
                    <Filled text={t('setup.fund.donated')} sum={total.donated.map((one) => money(one)).join(' + ')} />
                    {#if total.donors}· <a href={listAddress({ fund: fund.id })}>
                        {t('setup.fund.donors', { n: total.donors })}
                      </a>{/if}
                  {:else if !totals.problem}<span class="dim">
                      {totals.value ? t('setup.fund.donated.none') : '…'}
                    </span>{/if}
                </div>
              </div>
              <button
                class="button"
                type="button"
                aria-label="{t('setup.fund.edit')}: {fund.name}"
                onclick={() => (edited = { fund })}
              >
                {t('setup.fund.edit')}
              </button>
            </li>
          {/each}
        </ul>
        <section class="card">
          <header><h2>{t('setup.funds.link')}</h2></header>
          <div class="in">
            {#if funds.some(({ offered }) => offered)}
              <p><a href={link} target="_blank" data-donate-link><Exact text={link} /></a></p>
              <Copy text={link} label={t('setup.funds.copy')} />
            {:else}<p class="dim">{t('setup.funds.closed')}</p>{/if}
          </div>
        </section>
      </div>
    {:else}
      <div class="card empty">
        <h2>{t('setup.funds.none')}</h2>
        <p>{t('setup.funds.none.more')}</p>
      </div>
    {/if}
    {#if edited}<FundEditDialog fund={edited.fund} {currency} ondone={saved} onno={() => (edited = undefined)} />{/if}
  {/snippet}
</Loaded>

<style>
  ul {
    margin: 0;
  }
  .what {
    flex: 1;
    min-inline-size: 0;
  }
  .what,
  section p {
    margin-block: 0;
    overflow-wrap: anywhere;
  }
</style>
