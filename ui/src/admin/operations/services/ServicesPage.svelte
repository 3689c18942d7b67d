<!-- The outside services that operators set up: the mail server, the backup and Stripe. -->
<script lang="ts">
  import Head from '$admin/shared/navigation/Head.svelte';
  import Loaded from '$admin/kit/Loaded.svelte';
  import { t } from 'texts:admin';
  import BackupCard from './BackupCard.svelte';
  import LostSalesLink from './LostSalesLink.svelte';
  import MailServerCard from './MailServerCard.svelte';
  import ClusterReplacedNotice from './ClusterReplacedNotice.svelte';
  import ClusterRestoredNotice from './ClusterRestoredNotice.svelte';
  import { serviceStatus } from './status.svelte';
  import StripeStatusCard from './StripeStatusCard.svelte';

  let { id: _ }: { id: string } = $props();
  const EVERY_MS = 5_000;
  const status = serviceStatus(EVERY_MS);
  let cards: HTMLElement | undefined = $state();

  // The card that a link names is not there yet when the address changes.
  $effect(() => {
    if (cards) document.getElementById(location.hash.slice(1))?.scrollIntoView({ block: 'center' });
  });
</script>

<Head title={t('nav.services')}><a class="button" href="/admin/health">{t('nav.health')}</a></Head>
<Loaded of={status}>
  {#snippet children({ mail, backup })}
    <div class="stack cards-of-services" bind:this={cards}>
      {#if backup.replaced}
        <ClusterReplacedNotice by={backup.replaced} reload={status.reload} />
      {:else if backup.restore}
        <ClusterRestoredNotice
          restore={backup.restore}
          lostSales={backup.lost_sales}
          unblocked={backup.lost_sales_unblocked}
          reload={status.reload}
        />
      {/if}
      {#if !backup.restore?.sales_closed}<LostSalesLink count={backup.lost_sales} isNote />{/if}
      <MailServerCard status={mail} reload={status.reload} />
      <BackupCard status={backup} reload={status.reload} />
      <StripeStatusCard />
    </div>
  {/snippet}
</Loaded>

<style>
  .cards-of-services {
    max-inline-size: 52rem;
    overflow-wrap: anywhere;
  }
  .cards-of-services :global(p.note) {
    max-inline-size: none;
  }
  .cards-of-services :global(:is(dd, .note)) {
    margin: 0;
  }
</style>
