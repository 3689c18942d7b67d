<!-- A subscription's season tickets, or its renewal, which is loaded only when staff open it. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { t } from 'texts:base';
  import { here } from '$lib/navigation/router.svelte';
  import Head from '$admin/shared/navigation/Head.svelte';
  import SubscriptionOverviewPage from './SubscriptionOverviewPage.svelte';

  let { id }: { id: string } = $props();
  const view = $derived(new URLSearchParams(here.query).get('view') ?? '');
  const isRenewal = $derived(['renewal', 'waitlist', 'import', 'next', 'swaps'].includes(view));

  // Each view is a page of its own, but the router only starts a page at its top when the path changes.
  let shown = untrack(() => view);
  $effect(() => {
    if (view === shown) return;
    const staysOnPage = [view, shown].every((one) => ['', 'list'].includes(one));
    shown = view;
    if (staysOnPage) return;
    scrollTo(0, 0);
    document.getElementById('main')?.focus({ preventScroll: true });
  });
</script>

{#if isRenewal}
  {#await import('$admin/subscriptions/renewal/RenewalRouter.svelte')}
    <div class="skeleton" aria-hidden="true">
      <div></div>
      <div></div>
    </div>
  {:then { default: Pages }}<Pages {id} {view} />
  {:catch}
    <Head title={t('problem.title')} />
    <button class="button" type="button" onclick={() => location.reload()}>{t('retry')}</button>
  {/await}
{:else}<SubscriptionOverviewPage {id} />{/if}
