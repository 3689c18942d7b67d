<!-- The tills that somebody who is about to leave still has open. -->
<script lang="ts">
  import { client, given } from '$lib/api/client';
  import { every } from '$lib/api/every';
  import Loaded from '$admin/kit/Loaded.svelte';
  import { Query } from '$admin/kit/query.svelte';
  import { t } from 'texts:admin-staff';

  let { name }: { name: string } = $props();
  const open = Query.of(() =>
    every((query) => given(client.GET('/api/v1/tills', { params: { query: { ...query, state: 'open' } } }))),
  );
  // The API gives a till's clerk only by name.
  const tills = $derived(open.value?.filter(({ clerk }) => clerk === name) ?? []);
</script>

{#if open.problem}<Loaded of={open} />{/if}
{#each tills as { id, desk } (id)}
  <p class="note warn" role="status">{t('staff.remove.till', { name })} <a href="/admin/till/{id}">{desk}</a></p>
{/each}
