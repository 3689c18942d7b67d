<!-- Adds or changes a pass. A new one goes on sale at once if its performances allow that. -->
<script lang="ts">
  import { tick, untrack } from 'svelte';
  import { client, given, type Schemas } from '$lib/api/client';
  import { money } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import { withChecked } from '$admin/kit/checked';
  import { currencyOf } from '$admin/catalogue/prices/sheet';
  import ActionDialog from '$admin/kit/ActionDialog.svelte';
  import Field from '$admin/kit/Field.svelte';
  import { NAME_CHARS_MAX, PACKAGE_SHOWTIMES_MAX } from '$admin/kit/limits';
  import Amount from '$admin/kit/money/Amount.svelte';
  import { wallOf } from '$admin/kit/time/wall';
  import { changeSubscription, priceName, startOf, type Subscription } from '$admin/shared/subscriptions/subscription';
  import { bodyOf, DATES_MIN, formOf, gapsOf, patchOf, type Row, rowsOf, singleSum } from './subscription-form';
  import { t } from 'texts:admin-passes+admin-subscriptions';

  type Props = {
    saved: Subscription | undefined;
    offered: Schemas['Showtime'][];
    canSell: (showtimes: string[]) => boolean;
    onsaved: () => Promise<void>;
    onno: () => void;
  };
  let { saved, offered, canSell, onsaved, onno }: Props = $props();
  const sorted = $derived(offered.toSorted((a, b) => a.starts_at.localeCompare(b.starts_at)));
  const dateIds = $derived(sorted.map(({ id }) => id));
  const zone = $derived(sorted[0]?.zone ?? 'UTC');
  let form = $state(untrack(() => (saved ? formOf(saved, zone) : usualForm())));
  let showsGaps = $state(false);
  let box: HTMLElement | undefined = $state();

  /** A performance for holders is booked separately, and the pass is not sold before the single tickets. */
  function usualForm() {
    const days = sorted.filter(({ only_for }) => !only_for);
    const [opens = ''] = days.map(({ on_sale_from }) => on_sale_from ?? '').sort();
    const showtimes = days.map(({ id }) => id);
    return { ...formOf(undefined, zone), showtimes, from: wallOf(opens, zone), resale: false };
  }

  const dates = $derived(sorted.filter(({ id }) => form.showtimes.includes(id)));
  const currency = $derived((dates[0] && currencyOf(dates[0])) ?? 'EUR');
  const rows = $derived(rowsOf(dates, form.ownTypes, saved?.prices));
  const gaps = $derived(gapsOf(form, rows, currency, zone, saved));
  const body = $derived(bodyOf($state.snapshot(form), rows, currency, zone, saved));
  const before = untrack(() => body);
  const newState = $derived(canSell(form.showtimes) ? 'on_sale' : 'draft');

  const labelOf = ({ band, name }: Row) =>
    rows.length > 1 ? priceName({ tier_name: band.name, ticket_type_name: name }) : t('subs.price');
  function hintOf(row: Row): string {
    const amount = singleSum(dates, row);
    return amount ? t('setup.pass.single', { price: money({ amount, currency }) }) : '';
  }
  async function save(headers: Record<string, string>): Promise<void> {
    showsGaps = true;
    if (gaps.length) return tick().then(() => box?.querySelector('[role=alert]')?.scrollIntoView({ block: 'nearest' }));
    if (saved) await changeSubscription(saved.id, patchOf(before, body));
    else await given(client.POST('/api/v1/packages', { headers, body: { ...body, pass: true, state: newState } }));
    await onsaved();
  }
</script>

<ActionDialog
  title={t(saved ? 'setup.pass.edit' : 'setup.pass.add')}
  does={saved ? t('save') : t(newState === 'on_sale' ? 'setup.pass.sell' : 'subs.create')}
  request={body}
  run={save}
  {onno}
>
  <div class="stack" bind:this={box}>
    <Field
      label={t('subs.name')}
      maxlength={NAME_CHARS_MAX}
      placeholder={t('setup.pass.example')}
      bind:value={form.name}
    />
    <fieldset disabled={!!saved?.season_tickets}>
      <legend>{t('setup.pass.valid')}</legend>
      {#each sorted as date (date.id)}
        <label class="check">
          <input
            type="checkbox"
            value={date.id}
            bind:checked={
              () => form.showtimes.includes(date.id),
              (on) => (form.showtimes = withChecked(dateIds, form.showtimes, date.id, on))
            }
          /><Exact text={startOf(date)} />
        </label>
      {/each}
      <p class="small dim">{t('setup.pass.fixed')}</p>
    </fieldset>
    {#each rows as row (row.key)}
      <Amount
        label={labelOf(row)}
        {currency}
        hint={hintOf(row)}
        bind:text={() => form.prices[row.key] ?? '', (text) => (form.prices[row.key] = text)}
      />
    {/each}
    {#if dates.length}
      <p class="small dim">
        {rows.length ? t('setup.pass.prices') : t('setup.pass.unpriced')}
        {rows.length > 1 ? t('setup.pass.prices.empty') : ''}
      </p>
    {/if}
    <details open={!!(before.description || before.on_sale_from || before.on_sale_until)}>
      <summary>{t('setup.pass.more')}</summary>
      <div class="stack">
        <Field label={t('subs.description')} maxlength={2000} bind:value={form.description} />
        <Field label={t('subs.opens')} type="datetime-local" max="9999-12-31T23:59" bind:value={form.from} />
        <Field
          label={t('subs.ends')}
          type="datetime-local"
          max="9999-12-31T23:59"
          hint={t('setup.pass.ends.hint')}
          bind:value={form.until}
        />
      </div>
    </details>
    {#if showsGaps && gaps.length}
      <div class="note bad" role="alert">
        {#each gaps as gap (gap)}<p>{t(`subs.gap.${gap}`, { min: DATES_MIN, max: PACKAGE_SHOWTIMES_MAX })}</p>{/each}
      </div>
    {/if}
  </div>
</ActionDialog>

<style>
  legend {
    padding: 0;
    font-size: var(--t-xs);
    font-weight: 600;
  }
  .check {
    display: flex;
  }
  p {
    margin: 0;
  }
  summary {
    min-block-size: var(--control);
    align-content: center;
    cursor: pointer;
  }
</style>
