<!-- An order's tickets with their type and admission. Those of a large order are folded into groups, and a subscription has one line for each performance. -->
<script lang="ts">
  import { SvelteSet } from 'svelte/reactivity';
  import type { Schemas } from '$lib/api/client';
  import { now } from '$lib/api/now.svelte';
  import { money, time } from '$lib/i18n/format';
  import { sayIf } from '$lib/i18n/words.svelte';
  import Exact from '$lib/components/Exact.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import { dateTime } from '$admin/kit/time/days';
  import { placesIn } from '$admin/shared/desk/places';
  import { OVER_MS } from '$admin/shared/showtimes/programme';
  import { may } from '$admin/shared/session/session.svelte';
  import {
    type Bands,
    byBandAndType,
    byRow,
    currentTickets,
    type Group,
    groupBy,
    isFree,
    isOnResale,
    isSelectable,
    memberBenefitOf,
    namesOf,
    onlyValid,
    placesOf,
    priceOf,
    type Ticket,
    UNGROUPED_MAX,
  } from '$admin/shared/orders/ticket-groups';
  import { t } from 'texts:admin+admin-orders';

  type Props = { order: Schemas['Order']; bands: Bands; chosen: string[]; onundo: (ticket: Ticket) => void };
  let { order, bands, chosen = $bindable(), onundo }: Props = $props();
  const unfolded = new SvelteSet<string>();
  let showsExchanged = $state(false);
  const exchanged = $derived(order.tickets.filter((ticket) => ticket.exchanged));
  const shown = $derived([...currentTickets(order), ...(showsExchanged ? exchanged : [])]);
  const performances = $derived(groupBy(shown, ({ showtime }) => showtime));
  const isSeason = $derived(!!order.season_tickets?.length && shown.length > UNGROUPED_MAX);
  const hasSeats = $derived(shown.some(({ seat }) => seat));
  const EVENINGS_SHOWN = 8;
  let showsAllEvenings = $state(false);
  const evenings = $derived.by(() => {
    const all = performances.toSorted(([a], [b]) => Date.parse(a.starts_at) - Date.parse(b.starts_at));
    const past = all.filter(([first]) => Date.parse(first.starts_at) < now() - OVER_MS).length;
    const first = Math.max(0, Math.min(past, all.length - EVENINGS_SHOWN));
    // A ticked ticket must never be out of sight when it is refunded.
    const isTicked = (tickets: Group) => tickets.some(({ id }) => chosen.includes(id));
    return all.filter(
      (tickets, n) => showsAllEvenings || (n >= first && n < first + EVENINGS_SHOWN) || isTicked(tickets),
    );
  });

  const itemOf = (ticket: Ticket) => order.items.find(({ showtime }) => showtime === ticket.showtime);
  function performanceOf(ticket: Ticket): string {
    const item = itemOf(ticket);
    return item ? `${item.title}, ${dateTime(item.starts_at, item.zone)}` : '';
  }
  function seatsOf(group: Group): string {
    const sections = groupBy(group, ({ seat, label }) => seat?.section ?? label);
    return sections
      .map((tickets) => {
        const [{ seat, label }] = tickets;
        if (!seat) return label;
        const n = byRow(tickets).length;
        return t(n > 1 ? 'order.rows' : 'order.row', { section: seat.section, row: seat.row, n });
      })
      .join(' · ');
  }
  const describe = (seats: string, ticket: Ticket) =>
    [seats, namesOf(bands, ticket).type, performanceOf(ticket)].filter(Boolean).join(' · ');
  function choose(ids: string[], isChosen: boolean): void {
    chosen = [...chosen.filter((id) => !ids.includes(id)), ...(isChosen ? ids : [])];
  }
</script>

{#snippet tick(tickets: Ticket[], label: string)}
  {const ids = $derived(tickets.filter(isSelectable).map(({ id }) => id))}
  {const count = $derived(ids.filter((id) => chosen.includes(id)).length)}
  {#if may('sell')}
    <td class="tick">
      <label class="check">
        <input
          type="checkbox"
          aria-label={label}
          disabled={!ids.length}
          checked={count > 0 && count === ids.length}
          indeterminate={count > 0 && count < ids.length}
          onchange={(event) => choose(ids, event.currentTarget.checked)}
        />
      </label>
    </td>
  {/if}
{/snippet}

{#snippet facts(group: Group)}
  {const [first] = $derived(group)}
  {const { band, type } = $derived(namesOf(bands, first))}
  {const valid = $derived(onlyValid(group))}
  {const amount = $derived(group.reduce((total, ticket) => total + priceOf(order, ticket), 0))}
  {const benefits = $derived(group.flatMap((ticket) => memberBenefitOf(order, ticket) ?? []))}
  {const free = $derived(group.filter((ticket) => isFree(order, ticket) && !memberBenefitOf(order, ticket)).length)}
  <td>
    {band}{#if group.length === 1 && first.place_tier}&nbsp;→ {namesOf(bands, { ...first, tier: first.place_tier })
        .band}{/if}
  </td>
  <td>
    {group.length > 1 ? `${group.length} × ` : ''}{type || (band && t('order.type.only'))}
    {#if free}<span class="tag">{t(group.length > 1 ? 'order.free.count' : 'order.free', { n: free })}</span>{/if}
    {#each groupBy(benefits, (one) => one) as same (same[0])}
      <span class="tag" data-benefit>{group.length > 1 ? `${same.length} × ` : ''}{sayIf(`benefit.${same[0]}`)}</span>
    {/each}
  </td>
  <td data-admission>
    {#if first.exchanged}<span class="tag">{t('order.exchanged')}</span>
    {:else if first.resale}<span class={['tag', { warn: isOnResale(first) }]}>
        {sayIf(`order.resale.${first.resale}`)}
      </span>
    {:else if !valid.length}<span class="tag">{t('order.void')}</span>
    {:else if group.length > 1}
      {t('order.admitted.of', {
        admitted: valid.filter(({ inside_since, left_at }) => inside_since ?? left_at).length,
        n: valid.length,
      })}
      {#if valid.length < group.length}<span class="tag">
          {t('order.void.count', { n: group.length - valid.length })}
        </span>{/if}
    {:else if first.inside_since}<span class="tag ok">
        <Filled text={t('order.admitted')} time={time(first.inside_since, itemOf(first)?.zone ?? 'UTC')} />
      </span>
    {:else if first.left_at}<span class="tag">
        <Filled text={t('order.left')} time={time(first.left_at, itemOf(first)?.zone ?? 'UTC')} />
      </span>
    {:else}<span class="dim">{t('order.admitted.not')}</span>{/if}
    {#if group.length === 1 && valid.length && (first.inside_since ?? first.left_at) && may('sell')}
      <button
        class="button quiet"
        type="button"
        aria-label="{t('door.undo')}: {first.number}"
        onclick={() => onundo(first)}
      >
        {t('door.undo.short')}
      </button>
    {/if}
  </td>
  <td class="n"><Exact text={money({ ...order.total, amount })} /></td>
{/snippet}

{#snippet singles(tickets: Ticket[], depth: number)}
  {#each tickets as ticket (ticket.id)}
    <tr data-ticket={ticket.id}>
      {@render tick(
        [ticket],
        describe([ticket.holder?.name ?? ticket.name, ticket.label].filter(Boolean).join(' · '), ticket),
      )}
      <th scope="row" style:--depth={depth}>
        <Exact text={ticket.label} /> <span class="small dim number"><Exact text={ticket.number} /></span>
        {#if ticket.holder}<div class="small dim holder">{t('order.holder', { name: ticket.holder.name })}</div>
        {:else if ticket.name}<div class="small holder" data-holder><Exact text={ticket.name} /></div>{/if}
      </th>
      {@render facts([ticket])}
    </tr>
  {/each}
{/snippet}

{#snippet folded(groups: Group[], depth: number)}
  {#each groups as group (group[0].id)}
    {const key = $derived(`${depth} ${group[0].id}`)}
    {const rows = $derived(byRow(group))}
    <tr data-group={depth}>
      {@render tick(group, describe(seatsOf(group), group[0]))}
      <th scope="row" style:--depth={depth}>
        <button
          type="button"
          aria-expanded={unfolded.has(key)}
          onclick={() => unfolded.delete(key) || unfolded.add(key)}
        >
          <span aria-hidden="true">{unfolded.has(key) ? '▾' : '▸'}</span>
          {seatsOf(group)}
        </button>
      </th>
      {@render facts(group)}
    </tr>
    {#if unfolded.has(key)}
      {#if rows.length > 1}{@render folded(rows, depth + 1)}{:else}{@render singles(group, depth + 1)}{/if}
    {/if}
  {/each}
{/snippet}

{#snippet evening(tickets: Group)}
  {const [{ showtime }] = $derived(tickets)}
  {const valid = $derived(onlyValid(tickets))}
  {const admitted = $derived(valid.filter(({ inside_since, left_at }) => inside_since ?? left_at).length)}
  {const amount = $derived(tickets.reduce((total, ticket) => total + priceOf(order, ticket), 0))}
  <tr data-evening={showtime}>
    {@render tick(tickets, performanceOf(tickets[0]))}
    <th scope="row" colspan="3" style:--depth={0}>
      <button
        type="button"
        aria-expanded={unfolded.has(showtime)}
        onclick={() => unfolded.delete(showtime) || unfolded.add(showtime)}
      >
        <span aria-hidden="true">{unfolded.has(showtime) ? '▾' : '▸'}</span>
        {performanceOf(tickets[0])}
      </button>
      <span class="small dim holder"><Exact text={placesIn([placesOf(tickets)], 2)} /></span>
    </th>
    <td>
      {#if valid.length}<span class={{ dim: !admitted }}>
          {t('order.admitted.of', { admitted, n: valid.length })}
        </span>{/if}
      {#if valid.length < tickets.length}<span class="tag">
          {t('order.void.count', { n: tickets.length - valid.length })}
        </span>{/if}
      {#if valid.some(({ holder }) => holder)}<span class="tag">{t('order.passed_on')}</span>{/if}
    </td>
    <td class="n"><Exact text={money({ ...order.total, amount })} /></td>
  </tr>
  {#if unfolded.has(showtime)}
    {#if tickets.length > UNGROUPED_MAX}{@render folded(byBandAndType(tickets), 1)}{:else}{@render singles(
        tickets,
        1,
      )}{/if}
  {/if}
{/snippet}

<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<div class="table-scroll" role="group" aria-labelledby="order-tickets" tabindex="0">
  <table class="list-table">
    <thead>
      <tr>
        {@render tick(order.tickets, t('order.select_all'))}
        <th scope="col">{t(!hasSeats ? 'order.tickets' : isSeason ? 'order.evening' : 'order.seats')}</th>
        <th scope="col"><span class={{ vh: isSeason && !unfolded.size }}>{t('order.band')}</span></th>
        <th scope="col"><span class={{ vh: isSeason && !unfolded.size }}>{t('order.type')}</span></th>
        <th scope="col">{t('order.admission')}</th>
        <th scope="col" class="n">{t('order.price')}</th>
      </tr>
    </thead>
    {#if isSeason}<tbody>
        {#each evenings as tickets (tickets[0].showtime)}{@render evening(tickets)}{/each}
      </tbody>{/if}
    {#each isSeason ? [] : performances as tickets (tickets[0].showtime)}
      <tbody>
        {#if performances.length > 1}
          <tr class="performance">
            {@render tick(tickets, performanceOf(tickets[0]))}<th scope="rowgroup" colspan="5">
              {performanceOf(tickets[0])}
            </th>
          </tr>
        {/if}
        {#if shown.length > UNGROUPED_MAX}{@render folded(byBandAndType(tickets), 0)}{:else}{@render singles(
            tickets,
            0,
          )}{/if}
      </tbody>
    {/each}
  </table>
</div>
{#if isSeason && performances.length > EVENINGS_SHOWN}<label class="check exchanged">
    <input type="checkbox" bind:checked={showsAllEvenings} />{t('order.evenings.all', { n: performances.length })}
  </label>{/if}
{#if exchanged.length}<label class="check exchanged">
    <input type="checkbox" bind:checked={showsExchanged} />{t('order.exchanged.show', { n: exchanged.length })}
  </label>{/if}

<style>
  .exchanged {
    display: flex;
    padding: var(--s1) var(--s4);
    border-block-start: 1px solid var(--hair);
  }
  .tick {
    inline-size: 2rem;
    padding-block: 0;
    padding-inline-end: 0;
  }
  th[scope='row'] {
    min-inline-size: 10rem;
    padding-inline-start: calc(var(--s3) + var(--depth) * var(--s4));
  }
  .number {
    font-weight: 400;
    white-space: nowrap;
  }
  .holder {
    font-weight: 400;
    overflow-wrap: anywhere;
  }
  .performance {
    background: var(--soft);
  }
  th button {
    min-block-size: var(--item);
    padding: 0;
    border: 0;
    background: none;
    font: inherit;
    text-align: start;
    cursor: pointer;
  }
  @media (max-width: 40em) {
    tr:not(.performance, [data-evening]) > :nth-last-child(4),
    tr:not(.performance) > :last-child {
      display: none;
    }
    th[scope='row'] {
      min-inline-size: 0;
    }
    tr > :not(.tick) {
      padding-inline-end: 0;
    }
  }
</style>
