<!-- The recovery key, to download or print with everything else that a restore needs. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { download } from '$lib/components/download';
  import { TOPICS } from '$admin/shared/navigation/help';
  import { printer, printOut } from '$admin/shared/printing/printer.svelte';
  import { restoreCommand } from './backup';
  import RecoverySheet from './RecoverySheet.svelte';
  import { when } from './status-text';
  import { t } from 'texts:admin-services';

  let { saved, onstored }: { saved: Schemas['BackupSetUp']; onstored: () => void } = $props();
  let isStored = $state(false);

  const sheet = () =>
    [
      t('services.sheet', { site: location.host, when: when(new Date().toISOString()) }),
      t('services.key.more'),
      `${t('services.key')}:\n${saved.recovery_key}`,
      `${t('services.backup.location')}:\n${[saved.target.location, saved.target.endpoint].join(' ').trim()}`,
      t('services.sheet.prepare'),
      ...(saved.target.access_key_id ? [t('services.sheet.bucket')] : []),
      restoreCommand(saved.target),
      t('services.sheet.after', { link: location.origin + TOPICS.restore }),
    ].join('\n\n');
  const save = () => download(new Blob([`${sheet()}\n`], { type: 'text/plain' }), 'usher-recovery.txt');
  const print = () => printOut(RecoverySheet, { text: sheet() }, { ...printer(), paper: 'a4' });

  function submit(event: SubmitEvent): void {
    event.preventDefault();
    onstored();
  }
</script>

<form class="stack" onsubmit={submit}>
  <h3>{t('services.key')}</h3>
  <p>{t('services.key.more')}</p>
  <p><code translate="no" data-recovery-key>{saved.recovery_key}</code></p>
  <p class="row">
    <button class="button" type="button" onclick={save}>{t('services.key.download')}</button>
    <button class="button" type="button" onclick={print}>{t('services.key.print')}</button>
    <span class="small dim">{t('services.key.with')}</span>
  </p>
  {#if saved.on_data_disk}<p class="note warn">{t('services.backup.data_disk')}</p>{/if}
  {#if saved.keeps_deleted_objects}<p class="note warn">{t('services.backup.versioned')}</p>{/if}
  <label class="check"><input type="checkbox" required bind:checked={isStored} />{t('services.key.stored')}</label>
  <button class={['button', { main: isStored }]}>{t('services.key.done')}</button>
</form>

<style>
  code {
    display: block;
    padding: var(--s3) var(--s4);
    border-radius: var(--r-control);
    background: var(--soft);
    font-size: var(--t-l);
    user-select: all;
  }
</style>
