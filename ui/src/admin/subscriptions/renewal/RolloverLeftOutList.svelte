<!-- The subscribers whom a rollover leaves out, because they have not settled this season. -->
<script lang="ts">
  import Exact from '$lib/components/Exact.svelte';
  import { seatsIn } from '$admin/shared/desk/places';
  import type { Outcome } from './renewal';
  import { t } from 'texts:admin-renewal';

  let { outcome }: { outcome: Outcome } = $props();
  const PAGE = 20;
  const STATES = { undecided: 'open', unpaid: 'ordered', no_seats: 'impossible' } as const;
  let most = $state(PAGE);
  const { left_out: count, left_out_parties: parties } = $derived(outcome);
</script>

{#if count}
  <section class="card" data-left-out>
    <header><h2>{t('renew.left_out', { n: count })}</h2></header>
    <ul class="plain todo">
      <li class="dim">{t('renew.left_out.more')}</li>
      {#each parties.slice(0, most) as { name, seats, reason }, at (at)}
        <li>
          <div class="what"><strong>{name}</strong> <Exact text={seatsIn(seats).join(' · ')} /></div>
          <span class="tag warn">{t(`renew.state.${STATES[reason]}`)}</span>
        </li>
      {/each}
      {#if parties.length <= most && count > parties.length}
        <li class="dim">{t('renew.left_out.rest', { n: count - parties.length })}</li>
      {/if}
    </ul>
    {#if parties.length > most}
      <footer><button class="button" type="button" onclick={() => (most += PAGE)}>{t('more')}</button></footer>
    {/if}
  </section>
{/if}

<style>
  li {
    flex-wrap: wrap;
  }
  .what {
    flex: 1 1 14rem;
    overflow-wrap: anywhere;
  }
</style>
