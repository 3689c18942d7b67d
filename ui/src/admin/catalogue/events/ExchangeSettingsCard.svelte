<!-- Whether customers can exchange tickets or return them for resale themselves. -->
<script lang="ts">
  import { textOf } from '$admin/kit/money/amounts';
  import { type Listed, pages } from '$admin/shared/showtimes/programme';
  import Both from './Both.svelte';
  import type { Editing } from './editing.svelte';
  import ExchangeRuleFields from './ExchangeRuleFields.svelte';
  import { type Fields, USUAL_EXCHANGES } from './fields';
  import { t } from 'texts:admin-event';

  type Rule = NonNullable<Fields['exchanges']>;
  let { editing }: { editing: Editing } = $props();
  const rule = $derived(editing.fields.exchanges);
  const hasRule = $derived(!!rule);
  const wrongCount = $derived(editing.lacks.find(({ field }) => field === 'exchanges')?.why);
  let currency: string | undefined = $state();

  /** An event has no currency of its own, so the fee is in that of its prices, or else of the organisation's others. */
  async function findCurrency(event: string): Promise<string | undefined> {
    for (const search of event ? [{ event }, {}] : [{}]) {
      const first: Listed[] = (await pages(search, 10).next()).value ?? [];
      const [band] = first.flatMap(({ price_tiers }) => price_tiers);
      if (band) return (band.price ?? band.ticket_types?.[0]?.price)?.currency;
    }
    return undefined;
  }
  $effect(() => {
    if (hasRule)
      findCurrency(editing.id).then(
        (found) => (currency = found),
        () => undefined,
      );
  });

  function describe(theirs: Rule): string {
    return [
      `${theirs.until_minutes_before_start} ${t('event.refunds.minutes')}`,
      t(theirs.any_event ? 'event.exchanges.any' : 'event.exchanges.same'),
      `${t('event.exchanges.max')}: ${theirs.max}`,
      `${t('event.exchanges.fee')}: ${textOf(theirs.fee ?? 0, currency ?? 'EUR')}`,
      `${t('event.exchanges.free')}: ${theirs.free}`,
      t(`event.exchanges.${theirs.lower_price ?? 'refund'}`),
    ].join('\n');
  }
</script>

<section class="card">
  <header><h2>{t('event.exchanges.title')}</h2></header>
  <div class="in stack">
    <div id="event-exchanges">
      <label class="check">
        <input
          type="checkbox"
          checked={hasRule}
          onchange={(event) => (editing.fields.exchanges = event.currentTarget.checked ? { ...USUAL_EXCHANGES } : null)}
        />{t('event.exchanges.on')}
      </label>
      <Both
        {editing}
        field="exchanges"
        described={editing.theirs.exchanges ? describe(editing.theirs.exchanges) : ''}
      />
    </div>
    {#if rule}
      <ExchangeRuleFields
        bind:rule={() => rule, (changed) => (editing.fields.exchanges = changed)}
        {currency}
        {wrongCount}
      />
    {/if}
    <div id="event-resale">
      <label class="check">
        <input type="checkbox" bind:checked={editing.fields.resale} />{t('event.resale.on')}
      </label>
      <div class="small dim">{t('event.resale.hint')}</div>
    </div>
    <div id="event-resale_same_price">
      <label class="check">
        <input type="checkbox" bind:checked={editing.fields.resale_same_price} />{t('event.resale_same_price.on')}
      </label>
      <div class="small dim">{t('event.resale_same_price.hint')}</div>
    </div>
  </div>
</section>
