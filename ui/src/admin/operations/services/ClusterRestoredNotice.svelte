<!-- What an operator decides after a restore: when to open sales, and whether to send the messages that were set aside. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import ActionDialog from '$admin/kit/ActionDialog.svelte';
  import LostSalesLink from './LostSalesLink.svelte';
  import SalesOpenDialog from './SalesOpenDialog.svelte';
  import { when } from './status-text';
  import { t } from 'texts:admin-services';

  type Props = { restore: Schemas['LastRestore']; lostSales: number; unblocked: number; reload: () => Promise<void> };
  let { restore, lostSales, unblocked, reload }: Props = $props();
  const period = $derived({ from: when(restore.as_of, 'medium'), to: when(restore.at, 'medium') });
  let asks: 'open' | 'send' | undefined = $state();

  async function sendSetAside(): Promise<void> {
    // Each request queues one batch.
    for (let left = restore.messages_set_aside, before = Infinity; left && left < before;) {
      await given(client.POST('/api/v1/cluster/backup/send-set-aside'));
      const status = await given(client.GET('/api/v1/cluster/backup/status'));
      [before, left] = [left, status.restore?.messages_set_aside ?? 0];
    }
    asks = undefined;
    await reload();
  }
</script>

{#snippet setAside()}
  <p>{t('services.restored.aside', { n: restore.messages_set_aside })}</p>
  <p><button class="button" type="button" onclick={() => (asks = 'send')}>{t('services.restored.send')}</button></p>
{/snippet}

{#if restore.sales_closed}
  <section class="note bad" aria-labelledby="restored-title" data-sales-closed>
    <h2 id="restored-title">{t('services.restored')}</h2>
    <p>{t('services.restored.more', period)}</p>
    <ol>
      <li>
        {t('services.restored.lost')}
        <LostSalesLink count={lostSales} />
      </li>
      {#if unblocked}<li class="strong">{t('services.restored.unblocked', { n: unblocked })}</li>{/if}
      <li>{t('services.restored.statements')}</li>
      <li>{t('services.restored.again', { series: restore.invoice_series })}</li>
    </ol>
    {#if restore.messages_set_aside}{@render setAside()}{/if}
    <p>
      <button class="button main" type="button" onclick={() => (asks = 'open')}>
        {t('services.restored.open')}
      </button>
    </p>
  </section>
{:else if restore.copy}
  <section class="note warn" aria-labelledby="copy-title" data-copy>
    <h2 id="copy-title">{t('services.open.copy')}</h2>
    <p>{t('services.open.copy.more')}</p>
  </section>
{:else if restore.messages_set_aside}
  <div class="note">{@render setAside()}</div>
{/if}
{#if asks === 'open'}
  <SalesOpenDialog {restore} {lostSales} {unblocked} {reload} onclose={() => (asks = undefined)} />
{:else if asks}
  {const does = $derived(t('services.restored.send'))}
  <ActionDialog title={does} {does} run={sendSetAside} onno={() => (asks = undefined)}>
    <p>{t('services.restored.send.more')}</p>
  </ActionDialog>
{/if}

<style>
  section.note {
    padding-block: var(--s4);
  }
  li + li {
    margin-block-start: var(--s1);
  }
</style>
