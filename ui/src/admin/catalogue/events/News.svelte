<!-- What somebody else does to the event meanwhile, by field: what has changed here, and what one has to decide. -->
<script lang="ts">
  import type { Editing } from './editing.svelte';
  import type { Field } from './fields';
  import { type Key as EventKey, word } from 'texts:admin-event';

  let { editing }: { editing: Editing } = $props();
</script>

{#snippet links(fields: Field[])}{#each fields as field, n (field)}{n ? ', ' : ''}<a href="#event-{field}">{word(`event.${field}` as EventKey)}</a>{/each}{/snippet}

<div class="news" role="status">
  {#if editing.both.length}<div class="note warn"><p>{word('event.both')}: {@render links(editing.both)}</p></div>{/if}
  {#if editing.come.length}
    <div class="note row" data-come><p>{word('event.come')} {@render links(editing.come)}</p><button class="button quiet" type="button" onclick={() => (editing.come = [])}>{word('event.come.seen')}</button></div>
  {/if}
</div>

<style>
  .news { display: grid; gap: var(--s2); }
  .news:not(:has(> *)) { display: none; }
  .note { margin: 0; }
</style>
