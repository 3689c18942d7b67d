<!-- A menu for each value of a column, in which staff say what it means or leave its lines out. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { t } from 'texts:admin-customers+admin-lists+admin-moving';
  import type { Choice } from './list-kind';
  import { FILLED, KEEP, LEAVE_OUT, type Value } from './values';

  type Props = {
    /** The column's name. */
    name: string;
    /** Whether the column only decides who is imported. */
    isFilter?: boolean;
    /** Replaces the usual heading. */
    question?: string;
    choices: Choice[];
    values: Value[];
    onanswer: (values: Value[], answer: string) => void;
    hint?: Snippet<[Value]>;
  };
  let { name, isFilter, question, choices, values, onanswer, hint }: Props = $props();
  const open = $derived(values.filter(({ answer }) => answer === undefined));
  const SHOWN_MAX = 500;
  const grouped = $derived(values.find(({ texts }) => texts)?.texts);
  const filled = $derived(values.filter(({ text }) => text).length > 1 ? 'lists.filled.other' : 'lists.filled');
  const labelOf = ({ text }: Value) => (text === FILLED ? t(filled) : text || t('lists.empty'));
</script>

<fieldset class="stack" data-values={name}>
  <legend><h3>{question ?? t(isFilter ? 'lists.status' : 'lists.values', { column: name })}</h3></legend>
  <div class="fields">
    {#each values as value (value.key)}
      <label class="field">
        <span>{labelOf(value)} <span class="dim">{t('moving.lines.count', { n: value.lines })}</span></span>
        <select bind:value={() => value.answer ?? '#open', (answer) => onanswer([value], answer)}>
          {#if value.answer === undefined}
            <option value="#open" disabled>{t('cus.import.column.choose')}</option>
          {/if}
          {#if isFilter}<option value={KEEP}>{t('moving.lines.import')}</option>{/if}
          {#each choices as { id, name } (id)}<option value={id}>{name}</option>{/each}
          <option value={LEAVE_OUT}>{t('lists.leave_out')}</option>
        </select>
        {@render hint?.(value)}
      </label>
    {/each}
  </div>
  {#if grouped}
    <details>
      <summary>{t('lists.filled.show')}</summary>
      <p class="small">{grouped.slice(0, SHOWN_MAX).join(' · ')}{grouped.length > SHOWN_MAX ? ' …' : ''}</p>
    </details>
  {/if}
  {#if open.length > 1}
    <p>
      <button class="button" type="button" onclick={() => onanswer(open, isFilter ? KEEP : LEAVE_OUT)}>
        {t(isFilter ? 'lists.rest.import' : 'lists.rest.leave_out')}
      </button>
    </p>
  {/if}
</fieldset>

<style>
  fieldset {
    min-inline-size: 0;
    margin: 0;
    padding: 0;
    border: 0;
  }
  legend {
    margin-block-end: var(--s2);
  }
  .fields {
    grid-template-columns: repeat(auto-fill, minmax(min(100%, 15rem), 1fr));
  }
  p {
    margin: 0;
  }
</style>
