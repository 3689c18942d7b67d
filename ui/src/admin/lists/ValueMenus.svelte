<!-- A menu for each value of a column, in which staff say what it means or leave its lines out. -->
<script lang="ts">
  import { word as customers } from 'texts:admin-customers';
  import { word } from 'texts:admin-lists';
  import { word as moving } from '../moving/words';
  import { nameOf } from './ColumnMenus.svelte';
  import { FILLED, FILTER, KEEP, LEAVE_OUT, type Mapping, openValues, type Value } from './values';

  let { mapping, onanswer }: { mapping: Mapping; onanswer: (values: Value[], answer: string) => void } = $props();
  const { column, choices, values } = $derived(mapping);
  const isFilter = $derived(column.meaning === FILTER);
  const open = $derived(openValues([mapping]));
  const labelOf = ({ text }: Value) => (text === FILLED ? word('lists.filled') : text || word('lists.empty'));
</script>

<fieldset class="stack" data-values={column.heading}>
  <legend><h3>{word(isFilter ? 'lists.status' : 'lists.values', { column: nameOf(column) })}</h3></legend>
  <div class="fields">
    {#each values.values() as value (value.key)}
      <label class="field">
        <span>{labelOf(value)} <span class="dim">{moving('moving.lines.count', { n: value.lines })}</span></span>
        <select bind:value={() => value.answer ?? '#open', (answer) => onanswer([value], answer)}>
          {#if value.answer === undefined}
            <option value="#open" disabled>{customers('cus.import.column.choose')}</option>
          {/if}
          {#if isFilter}<option value={KEEP}>{moving('moving.lines.import')}</option>{/if}
          {#each choices as { id, name } (id)}<option value={id}>{name}</option>{/each}
          <option value={LEAVE_OUT}>{word('lists.leave_out')}</option>
        </select>
      </label>
    {/each}
  </div>
  {#if open.length > 1}
    <p>
      <button class="button" type="button" onclick={() => onanswer(open, isFilter ? KEEP : LEAVE_OUT)}>
        {word(isFilter ? 'lists.rest.import' : 'lists.rest.leave_out')}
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
