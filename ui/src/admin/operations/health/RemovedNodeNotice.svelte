<!-- All that a removed node can say about the cluster: where its other nodes are. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import Exact from '$lib/components/Exact.svelte';
  import { t } from 'texts:admin-health';

  let { condition }: { condition: Schemas['HealthCondition'] } = $props();
  const urls = $derived(new Set(condition.detail.split(/,\s*/).filter(Boolean)));
</script>

<section class="note bad" aria-labelledby="node-removed" data-condition={condition.kind}>
  <h2 id="node-removed">{t('system.node_removed')}</h2>
  <p>{t('system.node_removed.means')}</p>
  <p class="strong">{t('system.node_removed.remedy')}</p>
  <ul class="plain">
    {#each urls as url (url)}
      <li>
        {#if /^https?:\/\//.test(url)}
          <a href="{url.replace(/\/$/, '')}/admin/health"><Exact text={url} /></a>
        {:else}
          <Exact text={url} />
        {/if}
      </li>
    {/each}
  </ul>
</section>

<style>
  li {
    padding-block: var(--s2);
    overflow-wrap: anywhere;
  }
</style>
