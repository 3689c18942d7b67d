<!-- Loads a subscription's renewal, and shows the part of it that the address names. -->
<script lang="ts">
  import Head from '../frame/Head.svelte';
  import Refusal from '../Refusal.svelte';
  import { may } from '../session.svelte';
  import { tell } from 'texts:admin';
  import { word } from 'texts:admin-renewal';
  import Tabs from '../subscriptions/Tabs.svelte';
  import { LiveRenewal } from './live.svelte';
  import Overview from './Overview.svelte';
  import { renewalLink } from './renewal';
  import Rollover from './Rollover.svelte';
  import Swaps from './Swaps.svelte';
  import Waitlist from './Waitlist.svelte';

  let { id, view }: { id: string; view: string } = $props();
  // The frame creates the page again for each subscription.
  // svelte-ignore state_referenced_locally
  const live = new LiveRenewal(id);
  const { subscription, renewal, rights } = $derived(live);
</script>

{#snippet waiting()}<div class="skeleton" aria-hidden="true">
    <div></div>
    <div></div>
  </div>{/snippet}

{#if subscription && renewal && rights}
  {#if view === 'import' && may('manage')}
    <Head title={subscription.name} back={{ href: '/admin/subscriptions', name: tell('nav.packages') }} />
    <Tabs {id} current="import" />
    {#await import('./import/Import.svelte')}{@render waiting()}{:then { default: Import }}
      <Import
        subscriptions={[subscription]}
        next={{ href: renewalLink(id), name: word('renew.go') }}
        ondone={live.reload}
      />
    {/await}
  {:else if view === 'waitlist'}<Waitlist {live} {subscription} {renewal} {rights} />
  {:else if view === 'next' && may('manage')}<Rollover {subscription} />
  {:else if view === 'swaps' && may('manage')}<Swaps {live} {subscription} {renewal} />
  {:else}<Overview {live} {subscription} {renewal} {rights} />{/if}
{:else if live.problem}
  <Head title={tell('nav.packages')} />
  <Refusal problem={live.problem} retry={live.reload} />
{:else}{@render waiting()}{/if}
