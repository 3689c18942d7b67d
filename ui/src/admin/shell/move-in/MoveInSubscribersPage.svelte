<!-- Imports subscribers into any subscription that has performances left. -->
<script lang="ts">
  import { t } from 'texts:admin-lists+admin-renewal';
  import Head from '$admin/shared/navigation/Head.svelte';
  import Loaded from '$admin/kit/Loaded.svelte';
  import { Query } from '$admin/kit/query.svelte';
  import type { Link } from '$admin/imports/lists/list-kind';
  import SubscriberImportWizard from '$admin/subscriptions/subscriber-import/SubscriberImportWizard.svelte';
  import { readWithoutPasses } from '$admin/shared/subscriptions/subscription';

  let { back }: { id: string; back: Link } = $props();
  const running = Query.of(async () => (await readWithoutPasses()).filter(({ home }) => home));
</script>

<Head title={t('renew.import')} {back} />
<Loaded of={running}>
  {#snippet children(subscriptions)}
    {#if subscriptions.length}<SubscriberImportWizard {subscriptions} next={back} />
    {:else}<a class="button main" href="/admin/subscriptions/new">{t('lists.subscribers.first')}</a>{/if}
  {/snippet}
</Loaded>
