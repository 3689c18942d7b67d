<!-- The recovery key, to download or print with everything else that a restore needs. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { download } from '$lib/components/download';
  import { TOPICS } from '$admin/shared/navigation/help';
  import { printer, printOut } from '$admin/shared/printing/printer.svelte';
  import { restoreCommand } from './backup';
  import RecoverySheet from './RecoverySheet.svelte';
  import { when } from './status-text';
  import { word } from 'texts:admin-services';

  let { saved, onstored }: { saved: Schemas['BackupSetUp']; onstored: () => void } = $props();
  let isStored = $state(false);

  const sheet = () =>
    [
      word('services.sheet', { site: location.host, when: when(new Date().toISOString()) }),
      word('services.key.more'),
      `${word('services.key')}:\n${saved.recovery_key}`,
      `${word('services.backup.location')}:\n${[saved.target.location, saved.target.endpoint].join(' ').trim()}`,
      word('services.sheet.prepare'),
      ...(saved.target.access_key_id ? [word('services.sheet.bucket')] : []),
      restoreCommand(saved.target),
      word('services.sheet.after', { link: location.origin + TOPICS.restore }),
    ].join('\n\n');
  const save = () => download(new Blob([`${sheet()}\n`], { type: 'text/plain' }), 'usher-recovery.txt');
  const print = () => printOut(RecoverySheet, { text: sheet() }, { ...printer(), paper: 'a4' });

  function submit(event: SubmitEvent): void {
    event.preventDefault();
    onstored();
  }
</script>

<form class="stack" onsubmit={submit}>
  <h3>{word('services.key')}</h3>
  <p>{word('services.key.more')}</p>
  <p><code translate="no" data-recovery-key>{saved.recovery_key}</code></p>
  <p class="row">
    <button class="button" type="button" onclick={save}>{word('services.key.download')}</button>
    <button class="button" type="button" onclick={print}>{word('services.key.print')}</button>
    <span class="small dim">{word('services.key.with')}</span>
  </p>
  {#if saved.on_data_disk}<p class="note warn">{word('services.backup.data_disk')}</p>{/if}
  {#if saved.keeps_deleted_objects}<p class="note warn">{word('services.backup.versioned')}</p>{/if}
  <label class="check"><input type="checkbox" required bind:checked={isStored} />{word('services.key.stored')}</label>
  <button class="button" class:main={isStored}>{word('services.key.done')}</button>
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
