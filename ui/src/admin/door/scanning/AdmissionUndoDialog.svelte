<!-- Asks before a ticket that was let in by mistake becomes unused again. -->
<script lang="ts">
  import ActionDialog from '$admin/kit/ActionDialog.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { t } from 'texts:admin';

  type Props = {
    /** What tells this ticket from others, such as its name, type and place. */
    about: (string | null | undefined)[];
    run: (headers: Record<string, string>) => Promise<unknown>;
    onno: () => void;
  };
  let { about, run, onno }: Props = $props();
</script>

<ActionDialog title={t('door.undo.sure')} does={t('door.undo')} {run} {onno}>
  {#if about.some(Boolean)}<p><strong translate="no">{[...new Set(about)].filter(Boolean).join(' · ')}</strong></p>{/if}
  <p>{t('door.undo.more')}</p>
  {#snippet refusal(problem)}
    {#if problem.status}<Refusal {problem} />{:else}<p class="note warn" role="alert">{t('door.undo.away')}</p>{/if}
  {/snippet}
</ActionDialog>
