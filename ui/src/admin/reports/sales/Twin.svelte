<!-- A card that shows the same figures as a chart or as a table. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { word } from 'texts:admin-sales';

  /** `table` is the content of a table; `answer` and `children` stand above both views, and `note` below them. */
  let { title, answer, note, chart, table, children }: { title: string; answer?: string; note?: string; chart: Snippet; table: Snippet; children?: Snippet } = $props();
  const id = $props.id();
  let asTable = $state(false);
</script>

<section class="card" aria-labelledby={id}>
  <header>
    <h2 {id}>{title}</h2>
    <span class="either push no-print" role="group" aria-label={word('sales.view')}>
      <button type="button" aria-pressed={!asTable} onclick={() => (asTable = false)}>{word('sales.chart')}</button>
      <button type="button" aria-pressed={asTable} onclick={() => (asTable = true)}>{word('sales.table')}</button>
    </span>
  </header>
  {#if answer}<p class="verdict" data-answer>{answer}</p>{/if}
  {@render children?.()}
  {#if asTable}
    <!-- svelte-ignore a11y_no_noninteractive_tabindex: a long table must scroll by keyboard -->
    <div class="table-scroll" tabindex="0" role="group" aria-labelledby={id}><table class="list-table">{@render table()}</table></div>
  {:else}
    {@render chart()}
  {/if}
  {#if note}<footer class="small dim">{note}</footer>{/if}
</section>

<style>
  .verdict { max-inline-size: none; margin: 0; padding: var(--s3) var(--s4) var(--s1); font-weight: 550; overflow-wrap: anywhere; }
  @media screen { .table-scroll { max-block-size: 22rem; } }
</style>
