<!-- A list as a table. It scrolls sideways if it must, and by default each row is a card on a phone. -->
<script lang="ts" generics="Row extends { id: string }">
  import type { Snippet } from 'svelte';
  import { t } from 'texts:base';

  type Props = {
    /** The headings. A column of numbers has the class `n`. */
    columns: (string | { name: string; class: string })[];
    rows: Row[];
    /** Renders a `<tr>`. */
    row: Snippet<[Row]>;
    class?: string;
    /** What it says without rows. */
    empty?: string;
    /** Shows so many rows at first, and as many more on request. */
    pageSize?: number;
  };
  let { columns, rows, row, class: layout = 'cards', empty, pageSize = Infinity }: Props = $props();
  let pages = $state(1);
</script>

<div class="table-scroll" tabindex="-1">
  <table class="list-table {layout}">
    <thead>
      <tr>
        {#each columns as column, n (n)}
          {@const heading = typeof column === 'string' ? { name: column, class: undefined } : column}
          <th scope="col" class={heading.class}>{heading.name}</th>
        {/each}
      </tr>
    </thead>
    <tbody>
      {#each rows.slice(0, pages * pageSize) as one (one.id)}
        {@render row(one)}
      {:else}
        {#if empty}<tr><td colspan={columns.length} class="whole dim">{empty}</td></tr>{/if}
      {/each}
    </tbody>
  </table>
</div>
{#if rows.length > pages * pageSize}
  <footer><button class="button" type="button" onclick={() => (pages += 1)}>{t('more')}</button></footer>
{/if}
