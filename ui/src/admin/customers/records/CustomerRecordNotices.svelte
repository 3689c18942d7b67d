<!-- What a sale or reservation could not save to its customer's record. -->
<script lang="ts">
  import { list } from '$lib/i18n/format';
  import { toldStaff } from '$lib/api/problem';
  import type { Channel } from '$admin/shared/customers/caller';
  import { type RecordUpdate, recordUpdates } from './record-updates.svelte';
  import { t } from 'texts:admin+admin-customers';

  /** `onback` is called when a notice has gone, and the focus with it. */
  let { onback }: { onback?: () => void } = $props();

  async function retry(update: RecordUpdate): Promise<void> {
    await update.save();
    if (!update.hasFailed) onback?.();
  }
  const namesOf = (channels: Channel[]) => list(channels.map((one) => t(`cus.channel.${one}`)));
  const reveal = (notice: HTMLElement) => notice.scrollIntoView({ block: 'nearest' });
  function dismiss(update: RecordUpdate): void {
    update.dismiss();
    onback?.();
  }
</script>

<svelte:window
  onbeforeunload={(event) => recordUpdates().some((one) => one.hasFailed || one.work.busy) && event.preventDefault()}
/>

{#each recordUpdates() as update (update)}
  {const { customer, caller, hasFailed, keptRefusals, overruled, isEmailTaken, work } = $derived(update)}
  {const name = $derived(caller.name || caller.email)}
  {#if hasFailed || (!work.busy && update.hasRemarks)}
    <div class="note warn row" role="alert" data-record-notice {@attach reveal}>
      <div class="what">
        {#if hasFailed}
          <p>{t(caller.answers.length ? 'cus.record.failed' : 'cus.record.failed.details', { name })}</p>
          {#if work.problem}<p class="small">{toldStaff(work.problem)}</p>{/if}
        {/if}
        {#if keptRefusals.length}
          <p>{t('cus.record.refused', { name, channels: namesOf(keptRefusals) })}</p>
        {/if}
        {#if overruled.length}<p>{t('cus.record.overruled', { name, channels: namesOf(overruled) })}</p>{/if}
        {#if isEmailTaken}<p>{t('cus.record.email_taken', { name, email: caller.email })}</p>{/if}
      </div>
      {#if hasFailed && customer}
        <button class="button" type="button" aria-disabled={work.busy} onclick={() => retry(update)}>
          {t('retry')}
        </button>
      {/if}
      {#if customer}<a href="/admin/customer/{customer}">{t('cus.history.open')}</a>{/if}
      <button class="button quiet" type="button" onclick={() => dismiss(update)}>{t('download.dismiss')}</button>
    </div>
  {/if}
{/each}

<style>
  .note {
    flex-basis: 100%;
    max-inline-size: none;
  }
  .what {
    flex: 1 1 18rem;
    overflow-wrap: anywhere;
  }
  p {
    margin: 0;
  }
  /* Phones have the menu at the bottom. */
  @media (max-width: 40em) {
    .note {
      scroll-margin-block: 5rem;
    }
  }
</style>
