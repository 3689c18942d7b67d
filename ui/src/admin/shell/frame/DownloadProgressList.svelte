<!-- The downloads that are under way. They go on when staff open another page. -->
<script lang="ts">
  import { language } from '$lib/i18n/words.svelte';
  import { downloads, failedDownloads } from '$lib/components/downloads.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { t } from 'texts:admin';
  import WaitingNotice from '$admin/kit/WaitingNotice.svelte';

  const megabytes = (bytes: number) =>
    (bytes / 1e6).toLocaleString(language(), { style: 'unit', unit: 'megabyte', maximumFractionDigits: 1 });
</script>

<svelte:window onbeforeunload={(event) => downloads.some(({ isLong }) => isLong) && event.preventDefault()} />

<div class="downloads">
  {#each downloads as download (download)}
    <WaitingNotice text={t('download.preparing', { name: download.name })} progress={download.progress}>
      {#if download.receivedBytes}<span class="num">{megabytes(download.receivedBytes)}</span>{/if}
      <button class="button small" type="button" onclick={download.cancel}>{t('download.cancel')}</button>
    </WaitingNotice>
  {/each}
  {#each failedDownloads as failed, at (failed)}
    <div class="note row">
      <span>{t('download.failed', { name: failed.name })}</span>
      <button class="button small" type="button" onclick={() => failedDownloads.splice(at, 1)}>
        {t('download.dismiss')}
      </button>
    </div>
    <Refusal problem={failed.problem} />
  {/each}
</div>

<style>
  .downloads {
    position: fixed;
    inset-block-end: var(--s4);
    inset-inline-end: var(--s4);
    z-index: 10;
    max-inline-size: calc(100% - 2 * var(--s4));
    overflow-wrap: anywhere;
    background: var(--card);
    box-shadow: 0 8px 24px rgb(0 0 0 / 0.16);
  }
  .downloads :global(.note) {
    margin: 0;
  }
  /* Phones have the menu at the bottom. */
  @media (max-width: 40em) {
    .downloads {
      inset-block-end: calc(4.5rem + env(safe-area-inset-bottom));
    }
  }
</style>
