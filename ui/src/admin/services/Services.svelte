<!-- The outside services that operators set up: the mail server, the backup and Stripe. -->
<script lang="ts">
  import Head from '../frame/Head.svelte';
  import Refusal from '../Refusal.svelte';
  import { repeat } from '../repeat.svelte';
  import { tell } from 'texts:admin';
  import Backup from './Backup.svelte';
  import LostSalesLink from './LostSalesLink.svelte';
  import Mail from './Mail.svelte';
  import Replaced from './Replaced.svelte';
  import Restored from './Restored.svelte';
  import { ServiceStatus } from './status.svelte';
  import Stripe from './Stripe.svelte';

  let { id: _ }: { id: string } = $props();
  const EVERY_MS = 5_000;
  const status = new ServiceStatus();
  let cards: HTMLElement | undefined = $state();
  repeat(EVERY_MS, status.load);

  // The card that a link names is not there yet when the address changes.
  $effect(() => {
    if (cards) document.getElementById(location.hash.slice(1))?.scrollIntoView({ block: 'center' });
  });
</script>

<Head title={tell('nav.services')}><a class="button" href="/admin/health">{tell('nav.health')}</a></Head>
{#if status.problem}<Refusal problem={status.problem} />{/if}
{#if status.mail && status.backup}
  <div class="stack cards-of-services" bind:this={cards}>
    {#if status.backup.replaced}
      <Replaced by={status.backup.replaced} reload={status.load} />
    {:else if status.backup.restore}
      <Restored
        restore={status.backup.restore}
        lostSales={status.backup.lost_sales}
        unblocked={status.backup.lost_sales_unblocked}
        reload={status.load}
      />
    {/if}
    {#if !status.backup.restore?.sales_closed}<LostSalesLink count={status.backup.lost_sales} isNote />{/if}
    <Mail status={status.mail} reload={status.load} />
    <Backup status={status.backup} reload={status.load} />
    <Stripe />
  </div>
{:else if !status.problem}
  <div class="skeleton" aria-hidden="true">
    <div></div>
    <div></div>
  </div>
{/if}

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
