<!-- Imports subscribers into any subscription that has performances left. -->
<script lang="ts">
  import { word as lists } from 'texts:admin-lists';
  import { word } from 'texts:admin-renewal';
  import Head from '../frame/Head.svelte';
  import Loaded from '../kit/Loaded.svelte';
  import { Query } from '../kit/query.svelte';
  import type { Link } from '../lists/kind';
  import Import from '../renewal/import/Import.svelte';
  import { readSubscriptions } from '../subscriptions/subscription';

  let { back }: { id: string; back: Link } = $props();
  const running = Query.of(async () => (await readSubscriptions()).filter(({ home }) => home));
</script>

<Head title={word('renew.import')} {back} />
<Loaded of={running}>
  {#snippet children(subscriptions)}
    {#if subscriptions.length}<Import {subscriptions} next={back} />
    {:else}<a class="button main" href="/admin/subscriptions/new">{lists('lists.subscribers.first')}</a>{/if}
  {/snippet}
</Loaded>
