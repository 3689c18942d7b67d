<!-- How far behind the backup is, whether it has been verified, and what is wrong with it. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import BackupSnapshotButton from './BackupSnapshotButton.svelte';
  import { when } from './status-text';
  import { t } from 'texts:admin-services';

  let { status }: { status: Schemas['BackupStatus'] } = $props();
  const { condition, target, verification, error, behind_seconds: behind } = $derived(status);

  function age(seconds: number): string {
    if (seconds < 120) return t('services.backup.seconds', { n: seconds });
    if (seconds < 7_200) return t('services.backup.minutes', { n: Math.ceil(seconds / 60) });
    return t('services.backup.hours', { n: Math.ceil(seconds / 3_600) });
  }
</script>

{#if condition !== 'ok'}
  <div class={['about', { note: condition === 'failing', bad: condition === 'failing' }]}>
    <p>{t(`services.backup.is.${condition}.more`)}</p>
    {#if error}<p class="small">{t('services.reply')} <span lang="en">{error}</span></p>{/if}
  </div>
{/if}
{#if target}
  {#if status.on_data_disk}<p class="note warn">{t('services.backup.data_disk')}</p>{/if}
  <dl class="pairs">
    {#if typeof behind === 'number' && status.snapshot_at}
      <dt>{t('services.backup.behind')}</dt>
      <dd class="strong">{age(behind)}</dd>
    {/if}
    <dt>{t('services.backup.verified')}</dt>
    <dd>
      {#if !verification}
        {t('services.backup.verified.not')}
      {:else if verification.problem}
        <span class="bad">{t('services.backup.verified.bad', { when: when(verification.at) })}</span>
        <span lang="en">{verification.problem}</span>
      {:else}
        {t('services.backup.verified.ok', { when: when(verification.at) })}
      {/if}
    </dd>
    <dt>{t('services.backup.location')}</dt>
    <dd translate="no">
      {target.location}{#if target.endpoint}<br />{target.endpoint}{/if}
    </dd>
    <dt>{t('services.backup.kept')}</dt>
    <dd>{t('services.backup.days', { n: status.keep_days ?? 0 })}</dd>
  </dl>
  {#if condition !== 'paused'}<BackupSnapshotButton {status} />{/if}
{/if}

<style>
  .about {
    overflow-wrap: anywhere;
  }
  .about:not(.note) p {
    margin: 0;
  }
  dd {
    margin: 0;
    overflow-wrap: anywhere;
  }
</style>
