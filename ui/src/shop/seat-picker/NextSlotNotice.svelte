<!-- Timed entry: this time has too little room for the party, so the next one that has enough is offered. -->
<script lang="ts">
  import { now } from '$lib/api/now.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import WaitlistLink from '$shop/waitlist/WaitlistLink.svelte';
  import { zone } from '$domain/showtimes/sale';
  import { pathOf, readNextWithRoom } from '$domain/showtimes/slots';
  import { timesBeside } from '$domain/showtimes/times';
  import { eventLink } from '$shop/events/url-state';
  import type { Selection } from './selection.svelte';
  import { t } from 'texts:seats';

  let { selection, room }: { selection: Selection; room: number } = $props();
  const { showtime, size } = $derived(selection);
  const finding = $derived(readNextWithRoom(showtime, size).catch(() => undefined));
  let note: HTMLElement | undefined = $state();
  // This note is also the answer to "Add to basket".
  $effect(() => {
    if (selection.refusal) note?.focus();
  });
</script>

<div class="note warn" role="status" tabindex="-1" bind:this={note} data-next-time>
  <h2>{room ? t('pick.slot.room', { n: room }) : t('state.soldout')}</h2>
  {#await finding then next}
    {const time = $derived(
      next ? timesBeside(showtime.starts_at, [{ startsAt: next.starts_at, zone: zone(next) }]) : '',
    )}
    {#if next}<p><Filled text={t('pick.slot.next', { n: size })} {time} /></p>{/if}
    <div class="row">
      {#if next}
        <a class="button small" href={pathOf(next, now())} onclick={() => selection.takePartyTo(next.id)}>
          <span><Filled text={t('pick.slot.take')} {time} /></span>
        </a>
      {/if}
      <a class="button quiet small" href={eventLink(showtime)}>{t('pick.slot.all')}</a>
      <WaitlistLink {showtime} quiet />
    </div>
  {/await}
</div>

<style>
  .row {
    gap: 0 var(--s3);
  }
  p {
    margin-block: 0 var(--s2);
  }
</style>
