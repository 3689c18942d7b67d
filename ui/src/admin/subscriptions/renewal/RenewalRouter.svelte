<!-- Loads a subscription's renewal, and shows the part of it that the address names. -->
<script lang="ts">
  import Head from '$admin/shared/navigation/Head.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { may } from '$admin/shared/session/session.svelte';
  import { t } from 'texts:admin+admin-renewal';
  import SubscriptionTabs from '$admin/subscriptions/packages/SubscriptionTabs.svelte';
  import { LiveRenewal } from './live-renewal.svelte';
  import RenewalOverviewPage from './RenewalOverviewPage.svelte';
  import { renewalLink } from './renewal';
  import RolloverPage from './RolloverPage.svelte';
  import SwapRoundPage from './SwapRoundPage.svelte';
  import SubscriptionWaitlistPage from './SubscriptionWaitlistPage.svelte';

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
    <Head title={subscription.name} back={{ href: '/admin/subscriptions', name: t('nav.packages') }} />
    <SubscriptionTabs {id} current="import" />
    {#await import('$admin/subscriptions/subscriber-import/SubscriberImportWizard.svelte')}{@render waiting()}{:then { default: Import }}
      <Import
        subscriptions={[subscription]}
        next={{ href: renewalLink(id), name: t('renew.go') }}
        ondone={live.reload}
      />
    {:catch}
      <Refusal problem={{ code: 'unreachable', status: 0 }} retry={() => location.reload()} />
    {/await}
  {:else if view === 'waitlist'}<SubscriptionWaitlistPage {live} {subscription} {renewal} {rights} />
  {:else if view === 'next' && may('manage')}<RolloverPage {subscription} />
  {:else if view === 'swaps' && may('manage')}<SwapRoundPage {live} {subscription} {renewal} />
  {:else}<RenewalOverviewPage {live} {subscription} {renewal} {rights} />{/if}
{:else if live.problem}
  <Head title={t('nav.packages')} />
  <Refusal problem={live.problem} retry={live.reload} />
{:else}{@render waiting()}{/if}
