<!-- Staff give the full price of each band in which tickets were sold, and choose the other types that go on sale. -->
<script lang="ts">
  import { dayShort, list, money, time } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import { alone } from '$domain/showtimes/calculate-price';
  import { readDefaults } from '$admin/catalogue/prices/defaults';
  import Field from '$admin/kit/Field.svelte';
  import { textOf } from '$admin/kit/money/amounts';
  import { Query } from '$admin/kit/query.svelte';
  import { type Band, fullPriceOf } from './price-bands';
  import type { Setup } from './setup.svelte';
  import { grouped } from './shows';
  import { t } from 'texts:admin-moving';

  let { setup }: { setup: Setup } = $props();
  const LISTED_MAX = 3;
  const defaults = Query.of(readDefaults);

  const rows = $derived.by(() => {
    const all = setup.proposal.dates.flatMap((date) => date.bands.map((band) => ({ band, date })));
    const inEvent = grouped(all, ({ band, date }) => `${date.title}\n${band.category}`);
    return [...grouped(all, ({ band }) => band.key).values()].map((same) => {
      const [{ band, date }] = same;
      const isForAll = inEvent.get(`${date.title}\n${band.category}`)?.length === same.length;
      const starts = same.map(
        ({ date: of }) => `${dayShort(of.starts_at, of.hall.zone)} ${time(of.starts_at, of.hall.zone)}`,
      );
      const when = isForAll ? '' : starts.slice(0, LISTED_MAX).join(', ') + (starts.length > LISTED_MAX ? ' …' : '');
      return { band, name: [date.title, band.category, when].filter(Boolean).join(' · ') };
    });
  });
  const suggestions = $derived(
    rows.flatMap(({ band: { key, suggested } }) =>
      suggested && !setup.confirmed[key]?.price ? { key, suggested } : [],
    ),
  );
  const shown = (amount: number) => money({ amount, currency: setup.currency });
  const typed = (amount: number) => textOf(amount, setup.currency);

  function hintOf({ paid, suggested }: Band): string {
    const amounts = paid.slice(0, LISTED_MAX).map(({ amount, count }) => `${count} × ${shown(amount)}`);
    return [
      suggested && t('moving.bands.suggested', { amount: shown(suggested) }),
      amounts.length ? t('moving.bands.paid', { amounts: list(amounts) }) : !suggested && t('moving.bands.unpaid'),
    ]
      .filter(Boolean)
      .join(' ');
  }
  /** An old price that included fees would get them a second time. */
  function withFees(price: number | undefined): number | undefined {
    const total = price && defaults.value && alone(price, 0, defaults.value.fees, defaults.value.taxes);
    return total === price ? undefined : total;
  }
  function offer({ key }: Band, name: string, isOffered: boolean): void {
    const others = setup.confirmed[key]?.offered?.filter((other) => other !== name) ?? [];
    setup.confirm(key, { offered: isOffered ? [...others, name] : others });
  }
  function useSuggestions(): void {
    for (const { key, suggested } of suggestions) setup.confirm(key, { price: typed(suggested) });
  }
</script>

{#if rows.length}
  <h3>{t('moving.prices')}</h3>
  <p>{t('moving.bands')}</p>
  <div class="bands">
    {#each rows as { band, name } (band.key)}
      {const { price = '', offered = [] } = $derived(setup.confirmed[band.key] ?? {})}
      {const amount = $derived(fullPriceOf(band, setup))}
      {const total = $derived(withFees(amount))}
      <fieldset data-band={band.category}>
        <legend><Exact text={name} /></legend>
        <Field
          label={t('moving.bands.full', { name: band.name })}
          inputmode="decimal"
          required
          hint={hintOf(band)}
          wrong={price.trim() && amount === undefined ? t('moving.why.price') : undefined}
          bind:value={() => price, (text) => setup.confirm(band.key, { price: text })}
        />
        {#if total}<p class="small" data-with-fees>{t('moving.bands.fees', { amount: shown(total) })}</p>{/if}
        {#each band.others as other (other.name)}
          {#if other.amount}
            <label class="check">
              <input
                type="checkbox"
                bind:checked={() => offered.includes(other.name), (isOffered) => offer(band, other.name, isOffered)}
              />
              <span>{t('moving.bands.offer', { name: other.name, amount: shown(other.amount) })}</span>
            </label>
          {/if}
        {/each}
      </fieldset>
    {/each}
  </div>
  {#if rows.some(({ band }) => band.suggested)}
    <p>
      <button class="button" type="button" disabled={!suggestions.length} onclick={useSuggestions}>
        {t('moving.bands.use')}
      </button>
    </p>
  {/if}
{/if}

<style>
  .bands {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(100%, 18rem), 1fr));
    gap: var(--s5);
  }
  fieldset {
    min-inline-size: 0;
    margin: 0;
    padding: 0;
    border: 0;
    overflow-wrap: anywhere;
  }
  legend {
    margin-block-end: var(--s2);
    padding: 0;
    font-weight: 600;
  }
  fieldset p {
    margin-block: var(--s1);
  }
</style>
