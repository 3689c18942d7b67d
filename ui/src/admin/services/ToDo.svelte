<!-- On Today, for operators: sales that are closed after a restore, and the services that are not set up yet. -->
<script lang="ts">
  import { stored } from '../../api/storage';
  import Urgent from '../health/Urgent.svelte';
  import { KEY_UNCONFIRMED } from './backup';
  import Replaced from './Replaced.svelte';
  import Restored from './Restored.svelte';
  import { serviceStatus } from './status.svelte';
  import { word } from 'texts:admin-services';

  const EVERY_MS = 15_000;
  const status = serviceStatus(EVERY_MS);
  const backup = $derived(status.value?.backup);
  const missing = $derived([
    ...(status.value?.mail.source === 'none' ? (['mail'] as const) : []),
    ...(backup?.condition === 'off' ? (['backup'] as const) : []),
  ]);
</script>

<Urgent />
{#if backup?.target && stored<boolean>(KEY_UNCONFIRMED, false)}
  <p class="note warn"><a href="/admin/services#backup">{word('services.key.unconfirmed')}</a></p>
{/if}
{#if backup?.replaced}
  <Replaced by={backup.replaced} reload={status.reload} />
{:else if backup?.restore?.sales_closed}
  <Restored
    restore={backup.restore}
    lostSales={backup.lost_sales}
    unblocked={backup.lost_sales_unblocked}
    reload={status.reload}
  />
{/if}
{#if missing.length}
  <section class="card" aria-labelledby="services-to-do">
    <header><h2 id="services-to-do">{word('services.to_do')}</h2></header>
    <ul class="plain todo">
      {#each missing as service (service)}
        <li>
          <span class="sign warn" aria-hidden="true">!</span>
          <span class="what">{word(`services.to_do.${service}`)}</span>
          <a class="button" href="/admin/services#{service}">{word(`services.${service}.set_up`)}</a>
        </li>
      {/each}
    </ul>
  </section>
{/if}

<style>
  section,
  p {
    margin-block-end: var(--gap);
  }
  li {
    flex-wrap: wrap;
  }
  .what {
    flex: 1 1 12rem;
  }
</style>
