<!-- Imports the balances of gift vouchers and of customers' credit. -->
<script lang="ts">
  import { t } from 'texts:admin-customers+admin-gift-import+admin-lists';
  import { now } from '$lib/api/now.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import { list, money } from '$lib/i18n/format';
  import Loaded from '$admin/kit/Loaded.svelte';
  import { Query } from '$admin/kit/query.svelte';
  import { dayAt } from '$admin/kit/time/days';
  import { currencies, houseCurrency } from '$admin/shared/books/currencies';
  import Head from '$admin/shared/navigation/Head.svelte';
  import type { Link } from '$admin/imports/lists/list-kind';
  import ListImportWizard from '$admin/imports/lists/ListImportWizard.svelte';
  import { gifts, type Row, type Settings, SPENT } from './gift-list-kind';

  let { back }: { id: string; back?: Link } = $props();
  const ROWS_MAX = 20_000;
  const settings: Settings = $state({ currency: '', isCredit: false });
  const kind = gifts(dayAt(now()), settings);
  const usual = Query.of(async () => (settings.currency = await houseCurrency()));

  const countExpired = (rows: Row[]) => rows.filter(({ hasExpired }) => hasExpired).length;
  const areTooMany = (rows: Row[]) => rows.filter(({ refused }) => !refused).length > ROWS_MAX;
</script>

<Head title={t('lists.gifts.import')} {back} />
<p class="lead">{t('gifts.import.lead')}</p>
<Loaded of={usual}>
  {#snippet children(currency)}
    <ListImportWizard
      {kind}
      asks={(rows) => (countExpired(rows) > 0 && !settings.expired) || areTooMany(rows)}
      next={{ href: '/admin/gifts', name: t('gifts.import.show') }}
    >
      {#snippet options(rows, has)}
        {const expired = $derived(countExpired(rows))}
        {#if rows.some(({ mayBeCredit }) => mayBeCredit)}
          <label class="check">
            <input type="checkbox" bind:checked={settings.isCredit} />
            <span>
              {t('gifts.import.is_credit')}<br /><span class="dim">{t('gifts.import.is_credit.more')}</span>
            </span>
          </label>
        {/if}
        {#if !has('currency')}
          <div class="row">
            <label class="field">
              <span>{t('gifts.import.currency')}</span>
              <select bind:value={settings.currency}>
                {#each currencies(currency) as { code, name } (code)}<option value={code}>
                    {code} · {name}
                  </option>{/each}
              </select>
            </label>
          </div>
        {/if}
        {#if has('expires') || has('state')}<p class="note">{t('gifts.import.no_expiry')}</p>{/if}
        {#if expired}
          <div class="row">
            <label class="field">
              <span>{t('gifts.import.expired', { n: expired })}</span>
              <select bind:value={settings.expired}>
                <option value={undefined} disabled>{t('cus.import.column.choose')}</option>
                <option value="import">{t('gifts.import.expired.import')}</option>
                <option value="leave_out">{t('lists.leave_out')}</option>
              </select>
            </label>
          </div>
        {/if}
        {#if areTooMany(rows)}<p class="note warn">{t('gifts.import.limit', { max: ROWS_MAX })}</p>{/if}
      {/snippet}
      {#snippet findings({ imported, mode }, rows)}
        {const spent = $derived(rows.filter(({ refused }) => refused === SPENT).length)}
        {#if imported.length}
          <p class="note" data-owed>
            <Filled
              text={t(mode.preview ? 'gifts.import.owed.preview' : 'gifts.import.owed')}
              amount={list(imported.map((sum) => money(sum)))}
            />
          </p>
        {/if}
        {#if spent}<p>{t('gifts.import.spent', { n: spent })}</p>{/if}
      {/snippet}
    </ListImportWizard>
  {/snippet}
</Loaded>

<style>
  p:not(.lead) {
    margin: 0;
  }
  .field {
    min-inline-size: 0;
    max-inline-size: 100%;
  }
</style>
