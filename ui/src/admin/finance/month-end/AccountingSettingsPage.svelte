<!-- The accounting settings: the time zone of months, VAT on gift vouchers, and the numbers for DATEV. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import { date } from '$lib/i18n/format';
  import { sayIf } from '$lib/i18n/words.svelte';
  import { Work } from '$lib/components/work.svelte';
  import { shared } from '$admin/kit/money/words';
  import Head from '$admin/shared/navigation/Head.svelte';
  import Loaded from '$admin/kit/Loaded.svelte';
  import { Query } from '$admin/kit/query.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { rereadHouse } from '$admin/shared/session/session.svelte';
  import { t } from 'texts:admin-month';

  type Settings = Schemas['AccountingSettings'];
  const MONTHS = Array.from({ length: 12 }, (_, nth) => nth + 1);
  const work = new Work();
  let settings: Settings | undefined = $state();
  let accounts: Record<string, number | null> = $state({});
  let isTaxedWhenSold = $state(false);
  let percent: number | null = $state(null);
  let isSaved = $state(false);
  const zones = $derived(
    [...new Set([settings?.time_zone ?? 'UTC', 'UTC', ...Intl.supportedValuesOf('timeZone')])].sort(),
  );
  const nameOf = (month: number) => date(`2026-${String(month).padStart(2, '0')}-01`, 'UTC', { month: 'long' });

  function show(found: Settings): void {
    const rate = found.gift_tax_rate ?? null;
    [settings, accounts] = [found, { ...found.datev.accounts }];
    [isTaxedWhenSold, percent] = [rate !== null, rate === null ? null : rate / 100];
  }
  const stored = Query.of(() => given(client.GET('/api/v1/accounting-settings')), { onvalue: show });

  function submit(event: SubmitEvent): void {
    event.preventDefault();
    if (!settings) return;
    const own = Object.entries(accounts).flatMap(([name, number]) => (number ? [[name, number] as const] : []));
    const body = {
      ...settings,
      gift_tax_rate: isTaxedWhenSold ? Math.round((percent ?? 0) * 100) : null,
      datev: { ...settings.datev, accounts: Object.fromEntries(own) },
    };
    void work.do(async () => {
      show(await given(client.PUT('/api/v1/accounting-settings', { body })));
      await rereadHouse();
      isSaved = true;
    });
  }

  /** A customer's account has one digit more than the others. */
  const highestAccount = (name: string, { account_length: digits }: Settings['datev']) =>
    10 ** (digits + Number(name === 'receivables')) - 1;

  /** A key that ends in `_other` would be a plural form. */
  const accountName = (name: string) => sayIf(`month.account.${name.replace('_other', '-other')}`) ?? name;
</script>

<Head title={t('month.settings')} back={{ href: '/admin/month', name: t('month') }} />
{#if work.problem}<Refusal problem={work.problem} />{/if}
<Loaded of={stored} />
{#if settings}
  <form class="stack" onsubmit={submit} oninput={() => (isSaved = false)}>
    <section class="card" aria-labelledby="month-general">
      <header><h2 id="month-general">{t('month.settings.general')}</h2></header>
      <div class="in stack">
        <div class="fields">
          <label class="field">
            <span>{t('month.zone')}</span>
            <select bind:value={settings.time_zone}>
              {#each zones as zone (zone)}<option value={zone}>{zone.replaceAll('_', ' ')}</option>{/each}
            </select>
            <span class="hint">{t('month.zone.hint')}</span>
          </label>
        </div>
        <label class="check"><input type="checkbox" bind:checked={isTaxedWhenSold} /> {t('month.gifts')}</label>
        <p class="small dim">{t('month.gifts.hint')}</p>
        {#if isTaxedWhenSold}
          <div class="fields">
            <label class="field">
              <span>{t('month.gifts.rate')}</span>
              <input type="number" required min="0" max="100" step="0.01" bind:value={percent} />
            </label>
          </div>
        {/if}
      </div>
    </section>
    <section class="card" aria-labelledby="month-datev">
      <header><h2 id="month-datev">DATEV</h2></header>
      <div class="in stack">
        <div class="fields">
          <label class="field">
            <span>{t('month.datev.adviser')}</span>
            <input type="number" min="1001" max="9999999" bind:value={settings.datev.adviser} />
          </label>
          <label class="field">
            <span>{t('month.datev.client')}</span>
            <input type="number" min="1" max="99999" bind:value={settings.datev.client} />
          </label>
          <label class="field">
            <span>{t('month.datev.chart')}</span>
            <select bind:value={settings.datev.chart}>
              <option value="skr03">SKR03</option><option value="skr04">SKR04</option>
            </select>
          </label>
          <label class="field">
            <span>{t('month.datev.year')}</span>
            <select bind:value={settings.datev.first_month}>
              {#each MONTHS as month (month)}<option value={month}>{nameOf(month)}</option>{/each}
            </select>
          </label>
          <label class="field">
            <span>{t('month.datev.length')}</span>
            <input type="number" required min="4" max="8" bind:value={settings.datev.account_length} />
          </label>
        </div>
        <p class="small dim">{t('month.datev.accounts')}</p>
        <div class="fields">
          {#each Object.entries(settings.datev.standard_accounts ?? {}).sort(([, a], [, b]) => a - b) as [name, standard] (name)}
            <label class="field">
              <span>{accountName(name)}</span>
              <input
                type="number"
                min="1"
                max={highestAccount(name, settings.datev)}
                placeholder={String(standard)}
                bind:value={accounts[name]}
              />
            </label>
          {/each}
        </div>
      </div>
    </section>
    <p class="row">
      <button class="button main" disabled={work.busy}>{shared('books.save')}</button>
      <span class="dim" role="status">{isSaved ? t('month.saved') : ''}</span>
    </p>
  </form>
{/if}

<style>
  .fields {
    grid-template-columns: repeat(auto-fill, minmax(min(100%, 16rem), 1fr));
  }
</style>
