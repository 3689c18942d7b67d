<!-- Tickets get other seats, chosen in the house as it is now. Whoever has a chosen seat gets one that is left for it, and all
     that changes is told before anything does. -->
<script lang="ts">
  import '$domain/seat-map/seats.css';
  import { client, given, type Schemas } from '$lib/api/client';
  import { type Problem, problemOf } from '$lib/api/problem';
  import { money } from '$lib/i18n/format';
  import { HELD, SOLD } from '$domain/seat-map/house';
  import SeatList from '$domain/seat-map/SeatList.svelte';
  import SeatMap from '$domain/seat-map/SeatMap.svelte';
  import Confirm from '$admin/kit/Confirm.svelte';
  import { LiveHouse } from '$admin/shared/showtimes/live-house.svelte';
  import { nameOf, type Owner, ownerOf } from './owners';
  import Exact from '$lib/components/Exact.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { type Guest, movesOf, stepsOf } from './reseat';
  import { tell } from 'texts:admin';

  type Ticket = Schemas['Ticket'];
  let { tickets, name, ondone, onno }: { tickets: Ticket[]; name: string; ondone: () => void; onno: () => void } = $props();
  // The page is made anew for each choice of tickets.
  // svelte-ignore state_referenced_locally
  const id = tickets[0]?.showtime ?? '';

  /** Who has a chosen seat, by the seat's id. */
  let owners: ReadonlyMap<string, Owner> = $state.raw(new Map());
  const live = new LiveHouse(id, (of) => of.section[of.ids.indexOf(tickets[0]?.place ?? '')]);
  const house = $derived(live.house);
  let chosen: ReadonlySet<number> = $state.raw(new Set());
  let refused: Problem | undefined = $state.raw();
  let [said, asks, busy] = $state(['', false, false]);
  const shows = () => true;

  const guestOf = (ticket: Ticket, who: string): Guest => ({ ticket: ticket.id, name: who, tier: ticket.tier, at: { label: ticket.label, ...(ticket.place ? { place: ticket.place } : { area: ticket.area ?? '' }) } });
  const steps = $derived.by(() => {
    const of = house;
    if (!of || chosen.size !== tickets.length) return [];
    const seats = [...chosen].map((seat) => {
      const place = of.ids[seat] as string;
      const owner = owners.get(place);
      return { spot: { place, label: of.labels[seat] as string }, ...(owner?.order && owner.ticket ? { guest: guestOf(owner.ticket, nameOf(owner.order)) } : {}) };
    });
    return stepsOf(tickets.map((ticket) => guestOf(ticket, name)), seats);
  });
  /** What a ticket was bought as, and what its new place is sold as. */
  const tiers = (guest: Guest, place: string | undefined): string => {
    const seat = house?.ids.indexOf(place ?? '') ?? -1;
    const [was, is] = [house?.tiers.find((tier) => tier.id === guest.tier), house?.tiers[house.tier[seat] ?? -1]];
    const told = (tier: typeof was) => (tier ? `${tier.name}${tier.from ? ` ${money(tier.from)}` : ''}` : '');
    return was && is && was.id !== is.id ? `${told(was)} → ${told(is)}` : '';
  };

  async function learn(seat: number): Promise<void> {
    const place = house?.ids[seat] ?? '';
    const owner = house?.states[seat] === SOLD ? await ownerOf(id, place, SOLD) : {};
    owners = new Map(owners).set(place, owner);
  }
  async function toggle(seat: number): Promise<void> {
    const [place, state] = [house?.ids[seat] ?? '', house?.states[seat]];
    refused = undefined;
    try {
      if (!chosen.has(seat)) await learn(seat);
    } catch (error) {
      refused = problemOf(error);
      return;
    }
    const next = new Set(chosen);
    if (!next.delete(seat)) {
      // What somebody is buying at this moment has no ticket that could move.
      if (state === HELD || (state === SOLD && !owners.get(place)?.ticket)) return void (said = tell('reseat.fixed'));
      if (next.size >= tickets.length) next.delete([...next][0] as number);
      next.add(seat);
    }
    const before = chosen;
    chosen = next;
    for (const one of new Set([...before, ...next])) live.map?.touch(one);
    said = tell('house.chosen', { n: next.size });
  }

  async function move(): Promise<void> {
    [busy, refused] = [true, undefined];
    try {
      await given(client.POST('/api/v1/showtimes/{showtime}/reseat', { params: { path: { showtime: id } }, body: { moves: movesOf(steps) } }));
      ondone();
    } catch (error) {
      refused = problemOf(error);
      // Somebody else may have a seat by now.
      await Promise.all([...chosen].map(learn)).catch(() => undefined);
    }
    [busy, asks] = [false, false];
  }
</script>

{#snippet changes()}
  <ul class="plain" data-steps>
    {#each steps as { guest, to } (guest.ticket)}
      <li><strong>{guest.name}</strong>: {guest.at.label} → {to.label}{#if tiers(guest, to.place)}<br /><span class="small dim">{tiers(guest, to.place)}</span>{/if}</li>
    {/each}
  </ul>
{/snippet}

<h2 class="rule">{tell('reseat')}: <Exact text={tickets.map((ticket) => ticket.label).join(' · ')} /></h2>
{#if live.problem}<Refusal problem={live.problem} retry={() => location.reload()} />
{:else if house}
  <div class="seating">
    <div>
      <SeatMap bind:this={live.map} {house} mine={chosen} {shows} status={live.status} any ontoggle={toggle} onsection={(to) => (live.section = to)} />
      <SeatList {house} section={live.section} mine={chosen} {shows} version={live.version} any ontoggle={toggle} onfocus={(seat) => live.map?.show(seat)} onsection={(to) => { live.section = to; live.map?.showSection(to); }} ontell={(text) => (said = text)} />
    </div>
    <aside class="slip" aria-label={tell('reseat')}>
      {#if refused}<Refusal problem={refused} />{/if}
      <p>{tell('reseat.choose', { n: tickets.length })}</p>
      {@render changes()}
      <p class="row"><button class="button main" type="button" disabled={!steps.length || busy} onclick={() => (asks = true)}>{tell('reseat.do', { n: steps.length })}</button><button class="button" type="button" onclick={onno}>{tell('confirm.no')}</button></p>
    </aside>
  </div>
{:else}<div class="skeleton" aria-hidden="true"><div></div><div></div></div>{/if}
<p class="vh" role="status" aria-live="polite">{said}</p>
{#if asks}
  <Confirm title={tell('reseat.sure')} does={tell('reseat.do', { n: steps.length })} {busy} onyes={move} onno={() => (asks = false)}>
    {@render changes()}
    <p>{tell('reseat.sure.more')}</p>
  </Confirm>
{/if}

<style>
  li { padding-block: var(--s2); border-block-end: 1px solid var(--hair); overflow-wrap: anywhere; }
</style>
