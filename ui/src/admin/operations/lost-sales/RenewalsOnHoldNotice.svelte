<!-- The renewals that wait for their deadlines to be confirmed after a restore. -->
<script lang="ts">
  import { client, given } from '$lib/api/client';
  import { Query } from '$admin/kit/query.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { t } from 'texts:admin-lost-sales';

  const renewals = Query.of(() => given(client.GET('/api/v1/renewals')), { everyMs: 30_000 });
  const paused = $derived(renewals.value?.items.filter((renewal) => renewal.paused) ?? []);
</script>

{#if renewals.problem}<Refusal problem={renewals.problem} retry={renewals.reload} />{/if}
{#if paused.length}
  <div class="note warn" data-on-hold>
    <p>{t('lost.on_hold', { n: paused.length })}</p>
    <p class="row">
      {#each paused as { package: id, name } (id)}<a href="/admin/subscription/{id}?view=renewal">{name}</a>{/each}
    </p>
  </div>
{/if}

<style>
  p {
    max-inline-size: none;
  }
</style>
