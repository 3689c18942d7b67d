<!-- A subscription's price for each band and ticket type, beside what single tickets would cost. -->
<script lang="ts">
  import { drawn, type Schemas } from '$lib/api/client';
  import { money, percent } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import { amountOf } from '$admin/kit/money/amounts';
  import DataTable from '$admin/kit/DataTable.svelte';
  import { type Form, keyOf, type Row, singleSum } from '$admin/catalogue/packages/subscription-form';
  import { priceName, type Subscription } from '$admin/shared/subscriptions/subscription';
  import { t } from 'texts:admin-subscriptions';

  type Props = {
    form: Form;
    rows: Row[];
    dates: Schemas['Showtime'][];
    currency: string;
    preview: Subscription | undefined;
  };
  let { form = $bindable(), rows, dates, currency, preview }: Props = $props();
  const show = (amount: number | undefined) => (amount === undefined ? '–' : money({ amount, currency }));
  const hasPassed = $derived(preview?.dates.some(({ status }) => status !== 'included'));
</script>

<section class="card" id="subs-prices">
  <header>
    <h2>{t('subs.prices')}</h2>
    <span class="dim">{t('subs.prices.hint')}</span>
  </header>
  {#if rows.length}
    <DataTable
      columns={[
        t('subs.band'),
        { name: `${t('subs.price')} (${currency})`, class: 'n' },
        ...(hasPassed ? [{ name: t('subs.price.now'), class: 'n' }] : []),
        { name: t('subs.single'), class: 'n' },
        { name: t('subs.saving'), class: 'n' },
      ]}
      {rows}
      key={({ key }) => key}
    >
      {#snippet row(line)}
        {const text = $derived(form.prices[line.key] ?? '')}
        {const name = $derived(
          priceName({
            tier_name: line.band.name,
            ticket_type_name: line.name || (line.isOwn ? '…' : ''),
          }),
        )}
        {const known = $derived(preview?.prices.find(({ tier, ticket_type }) => keyOf(tier, ticket_type) === line.key))}
        {const single = $derived(known?.single_price.amount ?? singleSum(dates, line))}
        {const saving = $derived(known && known.single_price.amount - known.current_price.amount)}
        <tr data-price>
          <th scope="row" class="whole">{name}</th>
          <td class="n">
            <input
              class="input"
              inputmode="decimal"
              autocomplete="off"
              aria-label="{t('subs.price')}: {name}"
              placeholder={t('subs.price.none')}
              aria-invalid={!!text.trim() && amountOf(text, currency) === undefined}
              bind:value={form.prices[line.key]}
            />
          </td>
          {#if hasPassed}<td class="n" data-name={t('subs.price.now')}>
              <Exact text={show(known?.current_price.amount)} />
            </td>{/if}
          <td class="n" data-name={t('subs.single')}><Exact text={show(single)} /></td>
          <td class="n" data-name={t('subs.saving')}>
            {#if saving === undefined || !single}–
            {:else if saving < 0}<span class="tag warn">{t('subs.dearer')}</span>
            {:else}<Exact text="{show(saving)} ({percent(saving / single)})" />{/if}
          </td>
        </tr>
      {/snippet}
    </DataTable>
    <footer class="stack">
      <p class="small dim">{t('subs.saving.hint')}</p>
      {#each form.ownTypes as type (type.id)}
        <div class="above">
          <label class="field">
            <span>{t('subs.type.name')}</span><input
              maxlength="64"
              bind:value={type.name}
              {@attach (field) => void (field.value || field.focus())}
            />
          </label>
          <button
            class="button quiet"
            type="button"
            aria-label="{t('remove')}: {type.name}"
            onclick={() => (form.ownTypes = form.ownTypes.filter(({ id }) => id !== type.id))}
          >
            {t('remove')}
          </button>
        </div>
      {/each}
      <p class="row">
        <button
          class="button"
          type="button"
          onclick={() => form.ownTypes.push({ id: `own-${drawn().slice(0, 8)}`, name: '' })}
        >
          {t('subs.type.add')}
        </button>
        <span class="small dim">{t('subs.type.hint')}</span>
      </p>
    </footer>
  {:else}<div class="in dim">{t('subs.prices.later')}</div>{/if}
</section>

<style>
  td .input {
    inline-size: 8.5rem;
    text-align: end;
  }
  footer .above {
    margin: 0;
  }
</style>
