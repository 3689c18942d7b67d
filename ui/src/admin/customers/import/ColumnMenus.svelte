<!-- A menu for each column that has data, in which staff say what it holds. -->
<script lang="ts" module>
  import { word as moving } from '../../moving/words';
  import { type AnyColumn, MENU } from './columns';

  export const nameOf = ({ heading, at }: AnyColumn): string => heading || moving('moving.column.of', { name: at + 1 });
</script>

<script lang="ts" generics="Column extends AnyColumn">
  import { word } from 'texts:admin-customers';
  import { isNegative } from './marketing';

  /** With `own`, the menus offer these meanings in place of those about marketing. */
  type Props = { columns: Column[]; own?: { label: string; meanings: [meaning: string, name: string][] } };
  let { columns = $bindable(), own }: Props = $props();
  const groups = $derived(own ? ['details' as const] : (Object.keys(MENU) as (keyof typeof MENU)[]));

  function choose(column: Column, meaning: string): void {
    if (meaning === 'unsure') return;
    const chosen = { ...column, meaning, isUnsure: false, isDismissed: !meaning };
    columns = columns.map((other) => (other === column ? chosen : other));
  }
  function warningOf({ meaning, heading, isUnsure, forbids }: Column): string {
    if (forbids && !meaning.startsWith('refusal')) return word('cus.import.column.forbids');
    if (isUnsure) return word('cus.import.column.unsure');
    return meaning.startsWith('consent') && isNegative(heading) ? word('cus.import.column.negative') : '';
  }
</script>

<div class="fields">
  {#each columns as column (column.at)}
    {@const warning = warningOf(column)}
    <label class="field">
      <span>{nameOf(column)}</span>
      <select bind:value={() => (column.isUnsure ? 'unsure' : column.meaning), (meaning) => choose(column, meaning)}>
        {#if column.isUnsure}<option value="unsure" disabled>{word('cus.import.column.choose')}</option>{/if}
        <option value="">{moving('moving.column.none')}</option>
        {#if own}
          <optgroup label={own.label}>
            {#each own.meanings as [one, name] (one)}<option value={one}>{name}</option>{/each}
          </optgroup>
        {/if}
        {#each groups.filter((group) => group !== 'consent' || !column.forbids) as group (group)}
          <optgroup label={word(`cus.import.menu.${group}`)}>
            {#each MENU[group] as one (one)}<option value={one}>{word(`cus.field.${one}`)}</option>{/each}
          </optgroup>
        {/each}
      </select>
      <span class="hint sample">{column.sample}</span>
      {#if warning}<span class="hint warning">{warning}</span>{/if}
    </label>
  {/each}
</div>

<style>
  .fields {
    grid-template-columns: repeat(auto-fill, minmax(min(100%, 15rem), 1fr));
  }
  .field {
    min-inline-size: 0;
  }
  .sample {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .warning {
    color: var(--warn);
  }
</style>
