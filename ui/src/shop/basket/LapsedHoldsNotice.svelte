<!-- Names the performances that have dropped out of the order, for a buyer who has scrolled past them. -->
<script module lang="ts">
  import type { Line } from './contents.svelte';

  /** Moves the view and the focus to the message that says why a line's seats are gone, and how to get them back. */
  export function showWhy(line: Line | undefined): void {
    const message = document.querySelector<HTMLElement>(`[data-hold="${line?.hold.id}"] [data-why]`);
    message?.focus({ preventScroll: true });
    message?.scrollIntoView();
  }
</script>

<script lang="ts">
  import { t } from 'texts:basket';

  let { lines }: { lines: Line[] } = $props();
</script>

{#if lines.length}
  <div class="note warn small" data-lapsed>
    <span>
      {t('lapsed.notice', { shows: lines.map(({ title, when }) => `${title}, ${when}`).join('; ') })}
    </span>
    <button class="button quiet small" type="button" onclick={() => showWhy(lines[0])}>{t('lapsed.show')}</button>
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
