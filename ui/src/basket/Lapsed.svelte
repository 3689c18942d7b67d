<!-- Names the performances that have dropped out of the order, for a buyer who has scrolled past them. -->
<script lang="ts">
  import type { Line } from './contents.svelte';
  import { tell } from 'texts:basket';

  let { lines }: { lines: Line[] } = $props();

  function showFirst(): void {
    const performance = document.querySelector(`[data-hold="${lines[0]?.hold.id}"]`);
    performance?.scrollIntoView({ block: 'center' });
    performance?.querySelector('button')?.focus();
  }
</script>

{#if lines.length}
  <div class="note warn small" data-lapsed>
    <span>
      {tell('lapsed.notice', { shows: lines.map(({ title, when }) => `${title}, ${when}`).join('; ') })}
    </span>
    <button class="button quiet small" type="button" onclick={showFirst}>{tell('lapsed.show')}</button>
  </div>
{/if}

<style>
  div {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 var(--s2);
    padding: var(--s2) var(--s3);
  }
  span {
    flex: 1 1 10rem;
  }
</style>
