<!-- The outside services that operators set up: the mail server, the backup and Stripe. -->
<script lang="ts">
  import Head from '../frame/Head.svelte';
  import Loaded from '../kit/Loaded.svelte';
  import { tell } from 'texts:admin';
  import Backup from './Backup.svelte';
  import LostSalesLink from './LostSalesLink.svelte';
  import Mail from './Mail.svelte';
  import Replaced from './Replaced.svelte';
  import Restored from './Restored.svelte';
  import { serviceStatus } from './status.svelte';
  import Stripe from './Stripe.svelte';

  let { id: _ }: { id: string } = $props();
  const EVERY_MS = 5_000;
  const status = serviceStatus(EVERY_MS);
  let cards: HTMLElement | undefined = $state();

  // The card that a link names is not there yet when the address changes.
  $effect(() => {
    if (cards) document.getElementById(location.hash.slice(1))?.scrollIntoView({ block: 'center' });
  });
</script>

<Head title={tell('nav.services')}><a class="button" href="/admin/health">{tell('nav.health')}</a></Head>
<Loaded of={status}>
  {#snippet children({ mail, backup })}
    <div class="stack cards-of-services" bind:this={cards}>
      {#if backup.replaced}
        <Replaced by={backup.replaced} reload={status.reload} />
      {:else if backup.restore}
        <Restored
          restore={backup.restore}
          lostSales={backup.lost_sales}
          unblocked={backup.lost_sales_unblocked}
          reload={status.reload}
        />
      {/if}
      {#if !backup.restore?.sales_closed}<LostSalesLink count={backup.lost_sales} isNote />{/if}
      <Mail status={mail} reload={status.reload} />
      <Backup status={backup} reload={status.reload} />
      <Stripe />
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
