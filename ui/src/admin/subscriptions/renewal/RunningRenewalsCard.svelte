<!-- The renewals that are waiting for answers, for Today. -->
<script lang="ts">
  import { client, given } from '$lib/api/client';
  import { now } from '$lib/api/now.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import { Query } from '$admin/kit/query.svelte';
  import { countOf } from './renewal-figures';
  import { deadline, type Renewal, renewalLink } from './renewal';
  import { t } from 'texts:admin-renewal';

  let { zone }: { zone: string } = $props();
  const EVERY_MS = 60_000;
  // To do reads the same list, and says so if that fails.
  const renewals = Query.of(() => given(client.GET('/api/v1/renewals')), { everyMs: EVERY_MS });
  const isRunning = (renewal: Renewal) =>
    renewal.phase !== 'preparing' && countOf(renewal, 'undecided', 'moving').rights > 0;
  const running = $derived(renewals.value?.items.filter(isRunning) ?? []);
  const isAhead = (at?: string | null): at is string => Date.parse(at ?? '') > now();
</script>

{#if running.length}
  <section class="card" data-renewals>
    <header><h2>{t('renew.running')}</h2></header>
    <ul class="plain todo">
      {#each running as renewal (renewal.package)}
        {const { answer_by, swaps_until, untold } = $derived(renewal)}
        {const all = $derived(countOf(renewal, 'undecided', 'moving', 'kept', 'paused', 'ended').rights)}
        {const moving = $derived(countOf(renewal, 'moving').rights)}
        <li>
          <div>
            <a href={renewalLink(renewal.package)}><strong>{renewal.name}</strong></a>
            <div>{t('renew.running.undecided', { undecided: countOf(renewal, 'undecided').rights, all })}</div>
            <div class="small dim">
              {#if untold}{t('renew.untold', { n: untold })}.{/if}
              {#if moving}{t('renew.swaps.asked', { n: moving })}{/if}
              {#if isAhead(answer_by)}
                <Filled text={t('renew.running.until')} when={deadline(answer_by, zone)} />
              {:else if moving && isAhead(swaps_until)}
                <Filled text={t('renew.swaps.until')} when={deadline(swaps_until, zone)} />
              {/if}
            </div>
          </div>
        </li>
      {/each}
    </ul>
  </section>
{/if}

<style>
  li {
    overflow-wrap: anywhere;
  }
</style>
