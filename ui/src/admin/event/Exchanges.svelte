<!-- Whether customers can exchange tickets or return them for resale themselves. -->
<script lang="ts">
  import { amountOf, textOf } from '../prices/amounts';
  import { type Listed, pages } from '../programme';
  import Both from './Both.svelte';
  import Deadline from './Deadline.svelte';
  import type { Editing } from './editing.svelte';
  import { EXCHANGES_MAX, type Fields } from './fields';
  import { word } from './words';

  type Rule = NonNullable<Fields['exchanges']>;
  let { editing }: { editing: Editing } = $props();
  const USUAL: Rule = {
    until_minutes_before_start: 1440,
    any_event: false,
    max: 3,
    free: 0,
    fee: 0,
    lower_price: 'refund',
  };
  const rule = $derived(editing.fields.exchanges);
  const hasRule = $derived(!!rule);
  const wrongCount = $derived(editing.lacks.find(({ field }) => field === 'exchanges')?.why);
  let currency: string | undefined = $state();
  let isFeeWrong = $state(false);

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

  function set(change: Partial<Rule>): void {
    editing.fields.exchanges = { ...USUAL, ...rule, ...change };
  }
  function setFee(text: string): void {
    const fee = currency && text.trim() ? amountOf(text, currency) : 0;
    isFeeWrong = fee === undefined;
    if (fee !== undefined) set({ fee });
  }
  function describe(theirs: Rule): string {
    return [
      `${theirs.until_minutes_before_start} ${word('event.refunds.minutes')}`,
      word(theirs.any_event ? 'event.exchanges.any' : 'event.exchanges.same'),
      `${word('event.exchanges.max')}: ${theirs.max}`,
      `${word('event.exchanges.fee')}: ${textOf(theirs.fee ?? 0, currency ?? 'EUR')}`,
      `${word('event.exchanges.free')}: ${theirs.free}`,
      word(`event.exchanges.${theirs.lower_price ?? 'refund'}`),
    ].join('\n');
  }
</script>

<section class="card">
  <header><h2>{word('event.exchanges.title')}</h2></header>
  <div class="in stack">
    <div id="event-exchanges">
      <label class="check">
        <input
          type="checkbox"
          checked={hasRule}
          onchange={(event) => (editing.fields.exchanges = event.currentTarget.checked ? { ...USUAL } : null)}
        />{word('event.exchanges.on')}
      </label>
      <Both
        {editing}
        field="exchanges"
        described={editing.theirs.exchanges ? describe(editing.theirs.exchanges) : ''}
      />
    </div>
    {#if rule}
      <fieldset class="field">
        <legend>{word('event.exchanges.until')}</legend>
        <Deadline
          minutes={rule.until_minutes_before_start}
          onchange={(minutes) => set({ until_minutes_before_start: minutes })}
        />
      </fieldset>
      <div class="fields">
        <label class="field">
          <span>{word('event.exchanges.for')}</span>
          <select bind:value={() => !!rule.any_event, (any_event) => set({ any_event })}>
            <option value={false}>{word('event.exchanges.same')}</option>
            <option value={true}>{word('event.exchanges.any')}</option>
          </select>
        </label>
        <label class="field">
          <span>{word('event.exchanges.lower')}</span>
          <select bind:value={() => rule.lower_price, (lower_price) => set({ lower_price })}>
            {#each ['refund', 'credit', 'keep'] as const as one (one)}<option value={one}>
                {word(`event.exchanges.${one}`)}
              </option>{/each}
          </select>
        </label>
        <label class="field">
          <span>{word('event.exchanges.max')}</span>
          <input
            type="number"
            min="1"
            max={EXCHANGES_MAX}
            value={rule.max || ''}
            aria-invalid={wrongCount === 'max'}
            oninput={(event) => set({ max: event.currentTarget.valueAsNumber || 0 })}
          />
          {#if wrongCount === 'max'}
            <span class="wrong" role="alert">{word('event.exchanges.max.wrong', { max: EXCHANGES_MAX })}</span>
          {/if}
        </label>
        <label class="field">
          <span>{word('event.exchanges.fee')} {currency && `(${currency})`}</span>
          <input
            inputmode="decimal"
            autocomplete="off"
            disabled={!currency}
            aria-invalid={isFeeWrong}
            value={currency && textOf(rule.fee ?? 0, currency)}
            onchange={(event) => setFee(event.currentTarget.value)}
          />
          {#if isFeeWrong}<span class="wrong" role="alert">{word('event.exchanges.fee.wrong')}</span>
          {:else}<span class="hint">
              {word(currency ? 'event.exchanges.fee.hint' : 'event.exchanges.fee.later')}
            </span>{/if}
        </label>
        <label class="field">
          <span>{word('event.exchanges.free')}</span>
          <input
            type="number"
            min="0"
            max={rule.max}
            placeholder="0"
            value={rule.free || ''}
            aria-invalid={wrongCount === 'free'}
            oninput={(event) => set({ free: event.currentTarget.valueAsNumber || 0 })}
          />
          {#if wrongCount === 'free'}
            <span class="wrong" role="alert">{word('event.exchanges.free.wrong', { max: rule.max ?? 1 })}</span>
          {/if}
        </label>
      </div>
    {/if}
    <div id="event-resale">
      <label class="check">
        <input type="checkbox" bind:checked={editing.fields.resale} />{word('event.resale.on')}
      </label>
      <div class="small dim">{word('event.resale.hint')}</div>
    </div>
    <div id="event-resale_same_price">
      <label class="check">
        <input type="checkbox" bind:checked={editing.fields.resale_same_price} />{word('event.resale_same_price.on')}
      </label>
      <div class="small dim">{word('event.resale_same_price.hint')}</div>
    </div>
  </div>
</section>
