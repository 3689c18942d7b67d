<!-- A subscription's season tickets, or its renewal, which is loaded only when staff open it. -->
<script lang="ts">
  import { say } from '../../i18n/words.svelte';
  import { here } from '../../router.svelte';
  import Head from '../frame/Head.svelte';
  import Subscription from './Subscription.svelte';

  let { id }: { id: string } = $props();
  const view = $derived(new URLSearchParams(here.query).get('view') ?? '');
  const isRenewal = $derived(['renewal', 'import', 'next', 'swaps'].includes(view));
</script>

{#if isRenewal}
  {#await import('../renewal/Pages.svelte')}
    <div class="skeleton" aria-hidden="true">
      <div></div>
      <div></div>
    </div>
  {:then { default: Pages }}<Pages {id} {view} />
  {:catch}
    <Head title={say('problem.title')} />
    <button class="button" type="button" onclick={() => location.reload()}>{say('retry')}</button>
  {/await}
{:else}<Subscription {id} />{/if}
