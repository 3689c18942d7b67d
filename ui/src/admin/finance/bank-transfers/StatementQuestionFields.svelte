<!-- Asks what a statement leaves open: the order of its dates, the currency of its amounts, and which way its money went. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { money } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import { withChecked } from '$admin/kit/checked';
  import type { Answers } from './statements';
  import { t } from 'texts:admin-bank';

  /** `preview` is the one without answers, which still has all the questions and lines. */
  let { preview, onanswer }: { preview: Schemas['BankPreview']; onanswer: (answers: Answers) => void } = $props();
  const id = $props.id();
  const {
    ambiguous_date: date,
    conflicting_currency: conflict,
    unsigned_lines: unsigned,
  } = $derived(preview.questions);
  const lines = $derived(new Map(preview.lines.map((line) => [line.line, line])));
  let direction: 'in' | 'mixed' | undefined = $state();
  let outgoing: number[] = $state([]);

  function describe(number: number): string {
    const line = lines.get(number);
    return line ? [money(line.amount), line.payer, line.text].filter(Boolean).join(' · ') : '…';
  }

  function answerDirection(): void {
    onanswer({ outgoing: direction === 'in' ? 'none' : outgoing.join(',') });
  }
</script>

{#if date}
  <fieldset data-question="date">
    <legend><Filled text={t('bank.ask.date')} {date} /></legend>
    {#each ['day_first', 'month_first'] as const as order (order)}
      <label class="check">
        <input
          type="radio"
          name="{id}-date"
          onchange={() => {
            onanswer({ date_order: order });
          }}
        />
        {t(`bank.ask.date.${order}`)}
      </label>
    {/each}
  </fieldset>
{/if}
{#if conflict}
  <fieldset data-question="currency">
    <legend>
      {t('bank.ask.currency', { line: conflict.line, amount: conflict.amount, column: conflict.column })}
    </legend>
    {#each ['amount', 'column'] as const as source (source)}
      <label class="check">
        <input
          type="radio"
          name="{id}-currency"
          onchange={() => {
            onanswer({ currency_from: source });
          }}
        />
        {t(`bank.ask.currency.${source}`, { currency: conflict[source] })}
      </label>
    {/each}
  </fieldset>
{/if}
{#if unsigned.length}
  <fieldset data-question="direction">
    <legend>{t('bank.ask.direction')}</legend>
    {#each ['in', 'mixed'] as const as value (value)}
      <label class="check">
        <input type="radio" name="{id}-direction" {value} bind:group={direction} onchange={answerDirection} />
        {t(`bank.ask.direction.${value}`)}
      </label>
    {/each}
  </fieldset>
  {#if direction === 'mixed'}
    <fieldset>
      <legend>{t('bank.ask.outgoing')}</legend>
      {#each unsigned as number (number)}
        <label class="check">
          <input
            type="checkbox"
            value={number}
            bind:checked={
              () => outgoing.includes(number), (on) => (outgoing = withChecked(unsigned, outgoing, number, on))
            }
            onchange={answerDirection}
          />
          <Exact text={t('bank.import.line', { line: number, why: describe(number) })} />
        </label>
      {/each}
    </fieldset>
  {/if}
{/if}

<style>
  fieldset {
    display: grid;
    min-inline-size: 0;
    margin: 0;
    padding: 0;
    border: 0;
  }
  legend {
    padding: 0;
    font-weight: 600;
  }
</style>
