<!-- The list of subscriptions, or the form for one. -->
<script lang="ts">
  import SubscriptionEditPage from './SubscriptionEditPage.svelte';
  import SubscriptionListPage from './SubscriptionListPage.svelte';

  let { id }: { id: string } = $props();
</script>

{#if id}<SubscriptionEditPage id={id === 'new' ? undefined : id} />{:else}<SubscriptionListPage />{/if}
