<!-- What an operator decides after a restore: when to open sales, and whether to send the messages that were set aside. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import { Work } from '$lib/components/work.svelte';
  import Confirm from '$admin/kit/Confirm.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import LostSalesLink from './LostSalesLink.svelte';
  import SalesOpenDialog from './SalesOpenDialog.svelte';
  import { when } from './status-text';
  import { word } from 'texts:admin-services';

  type Props = { restore: Schemas['LastRestore']; lostSales: number; unblocked: number; reload: () => Promise<void> };
  let { restore, lostSales, unblocked, reload }: Props = $props();
  const work = new Work();
  const period = $derived({ from: when(restore.as_of, 'medium'), to: when(restore.at, 'medium') });
  let asks: 'open' | 'send' | undefined = $state();

  async function sendSetAside(): Promise<void> {
    // Each request queues one batch.
    for (let left = restore.messages_set_aside, before = Infinity; left && left < before;) {
      await given(client.POST('/api/v1/cluster/backup/send-set-aside'));
      const status = await given(client.GET('/api/v1/cluster/backup/status'));
      [before, left] = [left, status.restore?.messages_set_aside ?? 0];
    }
  }
  const confirm = () =>
    work.do(async () => {
      await sendSetAside();
      asks = undefined;
      await reload();
    });
</script>

{#snippet setAside()}
  <p>{word('services.restored.aside', { n: restore.messages_set_aside })}</p>
  <p><button class="button" type="button" onclick={() => (asks = 'send')}>{word('services.restored.send')}</button></p>
{/snippet}

{#if restore.sales_closed}
  <section class="note bad" aria-labelledby="restored-title" data-sales-closed>
    <h2 id="restored-title">{word('services.restored')}</h2>
    <p>{word('services.restored.more', period)}</p>
    <ol>
      <li>
        {word('services.restored.lost')}
        <LostSalesLink count={lostSales} />
      </li>
      {#if unblocked}<li class="strong">{word('services.restored.unblocked', { n: unblocked })}</li>{/if}
      <li>{word('services.restored.statements')}</li>
      <li>{word('services.restored.again', { series: restore.invoice_series })}</li>
    </ol>
    {#if restore.messages_set_aside}{@render setAside()}{/if}
    <p>
      <button class="button main" type="button" onclick={() => (asks = 'open')}>
        {word('services.restored.open')}
      </button>
    </p>
  </section>
{:else if restore.copy}
  <section class="note warn" aria-labelledby="copy-title" data-copy>
    <h2 id="copy-title">{word('services.open.copy')}</h2>
    <p>{word('services.open.copy.more')}</p>
  </section>
{:else if restore.messages_set_aside}
  <div class="note">{@render setAside()}</div>
{/if}
{#if asks === 'open'}
  <SalesOpenDialog {restore} {lostSales} {unblocked} {reload} onclose={() => (asks = undefined)} />
{:else if asks}
  {@const does = word('services.restored.send')}
  <Confirm title={does} {does} busy={work.busy} onyes={confirm} onno={() => (asks = undefined)}>
    <p>{word('services.restored.send.more')}</p>
    {#if work.problem}<Refusal problem={work.problem} />{/if}
  </Confirm>
{/if}

<style>
  section.note {
    padding-block: var(--s4);
  }
  li + li {
    margin-block-start: var(--s1);
  }
</style>
