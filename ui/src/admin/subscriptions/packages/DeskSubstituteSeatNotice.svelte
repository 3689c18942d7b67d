<!-- The performances at which a subscriber will not have their own seats, to be read out before payment. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import Exact from '$lib/components/Exact.svelte';
  import { seatsIn } from '$admin/shared/desk/places';
  import { startOf } from '$admin/shared/subscriptions/subscription';
  import { t } from 'texts:admin-subscriptions';

  let { held }: { held: NonNullable<Schemas['Hold']['package']> } = $props();
  const dates = $derived(held.dates.filter(({ places }) => places.some(({ substitute }) => substitute)));
</script>

{#if dates.length}
  <div class="note warn" role="status" data-substitutes>
    <p><strong>{t('subs.substitutes', { n: dates.length })}</strong></p>
    <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
    <ul class="plain small" tabindex={dates.length > 2 ? 0 : undefined}>
      {#each dates as one (one.showtime)}
        <li>
          {one.title}, <Exact text={startOf(one)} /><br />
          <strong>
            <Exact text="{one.venue_name}: {seatsIn(one.places.map(({ label }) => label)).join(' · ')}" />
          </strong>
        </li>
      {/each}
    </ul>
  </div>
{/if}

<style>
  ul {
    display: grid;
    gap: var(--s1);
    max-block-size: 10rem;
    overflow-y: auto;
  }
</style>
