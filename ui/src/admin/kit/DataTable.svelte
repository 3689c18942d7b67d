<!-- A list as a table. It scrolls sideways if it must, and by default each row is a card on a phone. -->
<script lang="ts" generics="Row extends object">
  import type { Snippet } from 'svelte';
  import { t } from 'texts:base';

  type Props = {
    /** The headings. A column of numbers has the class `n`, and `isHidden` leaves a name to screen readers. */
    columns: (string | { name: string; class?: string; isHidden?: boolean })[];
    rows: Row[];
    /** Renders a `<tr>`. */
    row: Snippet<[Row]>;
    /** What tells rows apart. By default it is their `id`, or else their position. */
    key?: (row: Row) => string;
    class?: string;
    /** What it says without rows. */
    empty?: string;
    /** Shows so many rows at first, and as many more on request. */
    pageSize?: number;
    [data: `data-${string}`]: unknown;
  };
  let { columns, rows, row, key, class: layout = 'cards', empty, pageSize = Infinity, ...data }: Props = $props();
  let pages = $state(1);
</script>

<div class="table-scroll" tabindex="-1">
  <table class="list-table {layout}" {...data}>
    <thead>
      <tr>
        {#each columns as column, n (n)}
          {const heading = $derived(typeof column === 'string' ? { name: column } : column)}
          {#if heading.name}
            <th scope="col" class={heading.class}>
              {#if heading.isHidden}<span class="vh">{heading.name}</span>{:else}{heading.name}{/if}
            </th>
          {:else}<td class={heading.class}></td>{/if}
        {/each}
      </tr>
    </thead>
    <tbody>
      {#each rows.slice(0, pages * pageSize) as one, nth (key?.(one) ?? ('id' in one ? one.id : nth))}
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
