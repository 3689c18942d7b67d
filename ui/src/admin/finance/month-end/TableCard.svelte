<!-- A card with a table. On a phone, each row becomes a list of its cells with their `data-label`. -->
<script lang="ts">
  import type { Snippet } from 'svelte';

  type Props = { title: string; hint?: string; children: Snippet; footer?: Snippet };
  let { title, hint = '', children, footer }: Props = $props();
  const id = $props.id();
</script>

<section class="card" aria-labelledby={id}>
  <header>
    <h2 {id}>{title}</h2>
    <span class="small dim">{hint}</span>
  </header>
  <!-- svelte-ignore a11y_no_noninteractive_tabindex (a wide table must scroll by keyboard) -->
  <div class="table-scroll" tabindex="0" role="group" aria-labelledby={id}>
    <table class="list-table">{@render children()}</table>
  </div>
  {#if footer}<footer>{@render footer()}</footer>{/if}
</section>

<style>
  @media (width < 36rem) {
    table,
    table :global(:is(tbody, tfoot, tr)) {
      display: block;
    }
    table :global(:is(thead, td:empty)) {
      display: none;
    }
    table :global(tr) {
      padding: var(--s2) var(--s4);
    }
    table :global(tbody tr + tr) {
      border-block-start: 1px solid var(--hair);
    }
    table :global(tfoot tr) {
      border-block-start: 2px solid var(--ink);
    }
    table.list-table :global(tr > :is(th, td:not(:empty))) {
      display: flex;
      flex-wrap: wrap;
      justify-content: space-between;
      gap: 0 var(--s3);
      block-size: auto;
      padding: 0.1rem 0;
      border: 0;
    }
    table :global([data-label]::before) {
      content: attr(data-label);
      color: var(--ink-2);
      font-weight: 400;
    }
  }
</style>
