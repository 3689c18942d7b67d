<!-- Everybody's tills: those that are still open, and the closing reports. -->
<script lang="ts">
  import { client, given } from '$lib/api/client';
  import { every } from '$lib/api/every';
  import Head from '$admin/shared/navigation/Head.svelte';
  import { Paged } from '$admin/kit/paged.svelte';
  import { Query } from '$admin/kit/query.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import History from './History.svelte';
  import Others from './Others.svelte';
  import { t } from 'texts:admin+admin-till';

  let { id: _ }: { id: string } = $props();
  const read = (state: 'open' | 'closed') => (query: { limit: number }) =>
    given(client.GET('/api/v1/tills', { params: { query: { ...query, state } } }));
  const open = Query.of(() => every(read('open')));
  const closed = new Paged(read('closed'));
  void closed.load();
</script>

<Head title={t('nav.closings')} />
<div class="stack">
  {#if open.problem}<Refusal problem={open.problem} retry={open.reload} />
  {:else if open.value}<Others tills={open.value} />{/if}
  <History {closed} />
  {#if closed.items?.length === 0}<div class="card empty"><p>{t('till.closings.none')}</p></div>{/if}
</div>
