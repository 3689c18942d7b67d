<!-- Asks which columns have the names, in a list whose headings do not say. -->
<script lang="ts">
  import { t } from 'texts:admin-lists';
  import Exact from '$lib/components/Exact.svelte';
  import { type Column, isName, mayBeName } from './columns';
  import { nameOf } from './ImportColumnFields.svelte';

  type Props = { columns: Column[]; hasNone: boolean; onchoose: (at: number, meaning: string) => void };
  let { columns, hasNone = $bindable(), onchoose }: Props = $props();
</script>

<div class="note warn" data-question="names">
  <fieldset>
    <legend>{t('lists.names')}</legend>
    {#each columns.filter((one) => isName(one) || mayBeName(one)) as column (column.at)}
      <label class="check">
        <input type="checkbox" bind:checked={() => isName(column), (on) => onchoose(column.at, on ? 'name' : '')} />
        <span>{nameOf(column)}: <Exact text={column.sample} /></span>
      </label>
    {/each}
    {#if !columns.some(isName)}
      <label class="check"><input type="checkbox" bind:checked={hasNone} />{t('lists.names.none')}</label>
    {/if}
  </fieldset>
</div>

<style>
  legend {
    font-weight: 600;
  }
</style>
