<!-- What an import has to say about single lines of a file. -->
<script lang="ts">
  import { t } from 'texts:admin-customers';
  import type { Note } from './line-notes';

  let { notes }: { notes: Note[] } = $props();
  const PAGE = 50;
  let shown = $state(PAGE);
</script>

{#if notes.length}
  <ul class="plain todo card">
    {#each notes.slice(0, shown) as { line, text, about }, at (at)}
      <li>
        <div>
          <strong>{t('cus.import.line', { line })}:</strong>
          {text}
          <div class="dim">{about.filter(Boolean).join(' · ')}</div>
        </div>
      </li>
    {/each}
  </ul>
  {#if notes.length > shown}<button class="button" type="button" onclick={() => (shown += PAGE)}>
      {t('more')}
    </button>{/if}
{/if}

<style>
  li {
    overflow-wrap: anywhere;
  }
</style>
