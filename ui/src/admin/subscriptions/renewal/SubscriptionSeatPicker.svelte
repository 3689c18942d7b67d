<!-- Lets staff choose so many seats of a subscription, on its plan or from a list. -->
<script lang="ts">
  import '$domain/seat-map/seats.css';
  import SeatList from '$domain/seat-map/SeatList.svelte';
  import SeatMap from '$domain/seat-map/SeatMap.svelte';
  import { seatsIn } from '$admin/shared/desk/places';
  import Refusal from '$admin/kit/Refusal.svelte';
  import SeatLegend from '$admin/shared/showtimes/SeatLegend.svelte';
  import { LiveRenewalSeats } from '$admin/subscriptions/packages/live-seats.svelte';
  import { t } from 'texts:admin-renewal+admin-subscriptions';

  /** `chosen` are the ids of the seats. */
  type Props = { subscription: string; count: number; chosen: string[] };
  let { subscription, count, chosen = $bindable() }: Props = $props();
  // svelte-ignore state_referenced_locally
  const live = new LiveRenewalSeats(subscription);
  const shows = () => true;
  let isListed = $state(false);
  let said = $state('');
  const { house } = $derived(live);
  const mine = $derived(new Set(chosen.map((id) => house?.ids.indexOf(id) ?? -1)));
  const names = $derived(seatsIn([...mine].map((seat) => house?.labels[seat] ?? '')).join(' · '));

  // The canvas only redraws seats that it is told about.
  let marked: ReadonlySet<number> = new Set();
  $effect(() => {
    for (const seat of [...marked, ...mine]) live.map?.touch(seat);
    marked = mine;
  });

  function toggle(seat: number): void {
    const id = house?.ids[seat] ?? '';
    chosen = mine.has(seat) ? chosen.filter((other) => other !== id) : [...chosen, id].slice(-count);
  }
  function showSection(section: number): void {
    live.section = section;
    live.map?.showSection(section);
  }
</script>

{#if live.problem}<Refusal problem={live.problem} retry={() => location.reload()} />
{:else if house}
  <div class="chooser">
    <!-- Seats that are kept for the renewal show as blocked even when they can be given, so the server decides. -->
    <SeatMap
      bind:this={live.map}
      {house}
      {mine}
      {shows}
      any
      ontoggle={toggle}
      onsection={(to) => (live.section = to)}
    />
    <SeatLegend
      labels={{
        free: t('subs.legend.free'),
        sold: t('subs.legend.sold'),
        blocked: t('renew.legend.blocked'),
      }}
    />
  </div>
  <details bind:open={isListed}>
    <summary>{t('renew.seats.list')}</summary>
    {#if isListed}<SeatList
        {house}
        section={live.section}
        {mine}
        {shows}
        version={live.version}
        any
        ontoggle={toggle}
        onfocus={(seat) => live.map?.show(seat)}
        onsection={showSection}
        ontell={(text) => (said = text)}
      />{/if}
  </details>
  <p role="status">{t('renew.seats.chosen', { chosen: chosen.length, all: count })} <strong>{names}</strong></p>
  <p class="vh" role="status">{said}</p>
{:else}<div class="skeleton" aria-hidden="true"><div></div></div>{/if}

<style>
  :global(.sheet):has(.chooser) {
    inline-size: min(52rem, 100vw - 2 * var(--s4));
  }
  .chooser :global(.map) {
    block-size: clamp(18rem, 100vh - 28rem, 32rem);
  }
</style>
