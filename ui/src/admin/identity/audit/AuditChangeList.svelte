<!-- The old and new values of a change, of which the first few are shown. -->
<script lang="ts">
  import type { Deed } from './entry-text';
  import { describe } from './changes';
  import { t } from 'texts:admin+admin-audit';

  let { changes = [], zone }: { changes: Deed['changes']; zone: string } = $props();
  const SHOWN_MAX = 3;
  let showsAll = $state(false);
</script>

{#if changes.length}
  <ul class="plain">
    {#each showsAll ? changes : changes.slice(0, SHOWN_MAX) as change, index (index)}
      {const { label, values } = $derived(describe(change, zone))}
      <li><span class="dim">{label}:</span> {values ?? t('audit.changed')}</li>
    {/each}
  </ul>
  {#if changes.length > SHOWN_MAX && !showsAll}
    <button class="button quiet" type="button" onclick={() => (showsAll = true)}>
      {t('audit.changes.all', { n: changes.length })}
    </button>
  {/if}
{/if}
