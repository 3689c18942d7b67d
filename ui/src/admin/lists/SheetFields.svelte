<!-- How a file is read: its sheet, its encoding, the line with the headings, and who counts as one person. -->
<script lang="ts">
  import { word as moving } from '../moving/words';
  import { CODE_PAGES, type CodePage } from '../venues/text';
  import { word } from 'texts:admin-customers';
  import type { ListFile } from './list-file.svelte';

  let { list, onpage }: { list: ListFile; onpage: (page: CodePage) => void } = $props();
  const { tables } = $derived(list);
</script>

<div class="row">
  {#if tables && tables.sheets.length > 1}
    <label class="field">
      <span>{moving('moving.sheet')}</span>
      <select bind:value={list.sheet}>
        {#each tables.sheets as { name }, at (at)}<option value={at}>{name}</option>{/each}
      </select>
    </label>
  {/if}
  {#if tables?.page}
    <label class="field">
      <span>{moving('moving.page')}</span>
      <select value={tables.page} onchange={(event) => onpage(event.currentTarget.value as CodePage)}>
        {#each Object.entries(CODE_PAGES) as [page, name] (page)}<option value={page}>
            {moving(`moving.page.${name}`)}
          </option>{/each}
      </select>
    </label>
  {/if}
  <label class="field">
    <span>{word('cus.import.header')}</span><input type="number" required min="0" bind:value={list.header} />
  </label>
</div>
<label class="check">
  <input type="checkbox" bind:checked={list.households} />
  <span>{word('cus.import.households')}<br /><span class="dim">{word('cus.import.households.more')}</span></span>
</label>
