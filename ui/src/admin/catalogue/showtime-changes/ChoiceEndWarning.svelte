<!-- Any change of a performance's state ends the choice that its customers were offered. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import type { Edit } from './preview-rows';
  import { t } from 'texts:admin-changes';

  type Props = { showtimes: Schemas['Showtime'][]; edits: Edit[]; isReplaced: boolean };
  let { showtimes, edits, isReplaced }: Props = $props();
  const ended = $derived(
    showtimes.filter(
      ({ id, state, choice }) => choice && (edits.find((edit) => edit.id === id)?.patch.state ?? state) !== state,
    ),
  );
</script>

{#if ended.length}
  <p class="note warn" role="status">
    <strong>{t('change.choice.ends', { n: ended.length })}</strong>
    {#if isReplaced}{t('change.choice.ends.replaced')}
    {:else if ended.some(({ choice }) => choice?.default !== 'keep')}{t('change.choice.ends.default')}{/if}
  </p>
{/if}
