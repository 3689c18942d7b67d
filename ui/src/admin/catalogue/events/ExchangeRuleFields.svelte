<!-- The fields of a rule for exchanges, which events and subscriptions share. -->
<script lang="ts">
  import { BUYER_EXCHANGES_MAX } from '$admin/kit/limits';
  import { amountOf, textOf } from '$admin/kit/money/amounts';
  import DeadlineField from './DeadlineField.svelte';
  import { type Fields, USUAL_EXCHANGES } from './fields';
  import { t } from 'texts:admin-event';

  type Rule = NonNullable<Fields['exchanges']>;
  type Props = {
    rule: Rule;
    currency: string | undefined;
    wrongCount: string | undefined;
    labels?: { max: string; free: string };
    /** Leaves out the choice of what happens if the new tickets cost less. */
    keepsDifference?: boolean;
  };
  let { rule = $bindable(), currency, wrongCount, labels, keepsDifference = false }: Props = $props();
  let isFeeWrong = $state(false);

  function set(change: Partial<Rule>): void {
    rule = { ...USUAL_EXCHANGES, ...rule, ...change };
  }
  function setFee(text: string): void {
    const fee = currency && text.trim() ? amountOf(text, currency) : 0;
    isFeeWrong = fee === undefined;
    if (fee !== undefined) set({ fee });
  }
</script>

<fieldset class="field">
  <legend>{t('event.exchanges.until')}</legend>
  <DeadlineField
    minutes={rule.until_minutes_before_start}
    onchange={(minutes) => set({ until_minutes_before_start: minutes })}
  />
</fieldset>
<div class="fields">
  <label class="field">
    <span>{t('event.exchanges.for')}</span>
    <select bind:value={() => !!rule.any_event, (any_event) => set({ any_event })}>
      <option value={false}>{t('event.exchanges.same')}</option>
      <option value={true}>{t('event.exchanges.any')}</option>
    </select>
  </label>
  {#if !keepsDifference}
    <label class="field">
      <span>{t('event.exchanges.lower')}</span>
      <select bind:value={() => rule.lower_price, (lower_price) => set({ lower_price })}>
        {#each ['refund', 'credit', 'keep'] as const as one (one)}<option value={one}>
            {t(`event.exchanges.${one}`)}
          </option>{/each}
      </select>
    </label>
  {/if}
  <label class="field">
    <span>{labels?.max ?? t('event.exchanges.max')}</span>
    <input
      type="number"
      min="1"
      max={BUYER_EXCHANGES_MAX}
      value={rule.max || ''}
      aria-invalid={wrongCount === 'max'}
      oninput={(event) => set({ max: event.currentTarget.valueAsNumber || 0 })}
    />
    {#if wrongCount === 'max'}
      <span class="wrong" role="alert">{t('event.exchanges.max.wrong', { max: BUYER_EXCHANGES_MAX })}</span>
    {/if}
  </label>
  <label class="field">
    <span>{t('event.exchanges.fee')} {currency && `(${currency})`}</span>
    <input
      inputmode="decimal"
      autocomplete="off"
      disabled={!currency}
      aria-invalid={isFeeWrong}
      value={currency && textOf(rule.fee ?? 0, currency)}
      onchange={(event) => setFee(event.currentTarget.value)}
    />
    {#if isFeeWrong}<span class="wrong" role="alert">{t('event.exchanges.fee.wrong')}</span>
    {:else}<span class="hint">
        {t(currency ? 'event.exchanges.fee.hint' : 'event.exchanges.fee.later')}
      </span>{/if}
  </label>
  <label class="field">
    <span>{labels?.free ?? t('event.exchanges.free')}</span>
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
      <span class="wrong" role="alert">{t('event.exchanges.free.wrong', { max: rule.max ?? 1 })}</span>
    {/if}
  </label>
</div>
