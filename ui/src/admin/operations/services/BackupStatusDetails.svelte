<!-- How far behind the backup is, whether it has been verified, and what is wrong with it. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import BackupSnapshotButton from './BackupSnapshotButton.svelte';
  import { when } from './status-text';
  import { word } from 'texts:admin-services';

  let { status }: { status: Schemas['BackupStatus'] } = $props();
  const { condition, target, verification, error, behind_seconds: behind } = $derived(status);

  function age(seconds: number): string {
    if (seconds < 120) return word('services.backup.seconds', { n: seconds });
    if (seconds < 7_200) return word('services.backup.minutes', { n: Math.ceil(seconds / 60) });
    return word('services.backup.hours', { n: Math.ceil(seconds / 3_600) });
  }
</script>

{#if condition !== 'ok'}
  <div class:note={condition === 'failing'} class:bad={condition === 'failing'} class="about">
    <p>{word(`services.backup.is.${condition}.more`)}</p>
    {#if error}<p class="small">{word('services.reply')} <span lang="en">{error}</span></p>{/if}
  </div>
{/if}
{#if target}
  {#if status.on_data_disk}<p class="note warn">{word('services.backup.data_disk')}</p>{/if}
  <dl class="pairs">
    {#if typeof behind === 'number' && status.snapshot_at}
      <dt>{word('services.backup.behind')}</dt>
      <dd class="strong">{age(behind)}</dd>
    {/if}
    <dt>{word('services.backup.verified')}</dt>
    <dd>
      {#if !verification}
        {word('services.backup.verified.not')}
      {:else if verification.problem}
        <span class="bad">{word('services.backup.verified.bad', { when: when(verification.at) })}</span>
        <span lang="en">{verification.problem}</span>
      {:else}
        {word('services.backup.verified.ok', { when: when(verification.at) })}
      {/if}
    </dd>
    <dt>{word('services.backup.location')}</dt>
    <dd translate="no">
      {target.location}{#if target.endpoint}<br />{target.endpoint}{/if}
    </dd>
    <dt>{word('services.backup.kept')}</dt>
    <dd>{word('services.backup.days', { n: status.keep_days ?? 0 })}</dd>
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
