<!-- Confirms what took effect at once. The undo bar speaks for the rest. -->
<script lang="ts">
  import type { Row } from './preview-rows';
  import { t } from 'texts:admin-changes';

  let { rows }: { rows: Row[] } = $props();
  const n = $derived(rows.filter((row) => !row.delayed).length);
</script>

{#if n}<div class="note good" role="status"><p>{t('change.done', { n })}</p></div>{/if}
