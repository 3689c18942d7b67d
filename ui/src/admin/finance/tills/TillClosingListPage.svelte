<!-- Everybody's tills: those that are still open, and the closing reports. -->
<script lang="ts">
  import { client, given } from '$lib/api/client';
  import { every } from '$lib/api/every';
  import { problemOf } from '$lib/api/problem';
  import Head from '$admin/shared/navigation/Head.svelte';
  import { Paged } from '$admin/kit/paged.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import History from './History.svelte';
  import Others from './Others.svelte';
  import { t } from 'texts:admin+admin-till';

  let { id: _ }: { id: string } = $props();
  const read = (state: 'open' | 'closed') => (query: { limit: number }) =>
    given(client.GET('/api/v1/tills', { params: { query: { ...query, state } } }));
  const open = every(read('open'));
  const closed = new Paged(read('closed'));
  void closed.load();
</script>

<Head title={t('nav.closings')} />
<div class="stack">
  {#await open then tills}<Others {tills} />{:catch error}<Refusal problem={problemOf(error)} />{/await}
  <History {closed} />
  {#if closed.items?.length === 0}<div class="card empty"><p>{t('till.closings.none')}</p></div>{/if}
</div>
