<!-- Exchanges tickets for another ticket type on the same seats. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import Exact from '$lib/components/Exact.svelte';
  import {
    type Bands,
    groupBy,
    namesOf,
    type Ticket,
    typesFor,
    UNGROUPED_MAX,
  } from '$admin/shared/orders/ticket-groups';
  import ExchangeFrameDialog from './ExchangeFrameDialog.svelte';
  import type { Exchanged } from './settlement.svelte';
  import { t } from 'texts:admin-exchange';

  type Props = {
    order: Schemas['Order'];
    tickets: Ticket[];
    bands: Bands;
    ondone: (exchanged: Exchanged) => void;
    onclose: () => void;
  };
  let { order, tickets, bands, ondone, onclose }: Props = $props();
  /** The new type of each group, by the id of its first ticket. */
  const chosen: Record<string, string> = $state({});
  const groups = $derived(
    groupBy(
      tickets.filter((ticket) => typesFor(bands, ticket).length > 1),
      (one) => (tickets.length > UNGROUPED_MAX ? [one.showtime, one.place_tier ?? one.tier, one.ticket_type] : one.id),
    ),
  );
  const changed = $derived(
    groups.flatMap((group) => {
      const type = chosen[group[0].id];
      return type && type !== group[0].ticket_type ? group.map(({ id }) => ({ ticket: id, ticket_type: type })) : [];
    }),
  );
  const change = $derived(changed.length ? { tickets: [], holds: [], ticket_types: changed } : undefined);
  const warning = $derived(tickets.some(({ holder }) => holder) ? t('swap.transferred') : '');
</script>

<ExchangeFrameDialog {order} title={t('swap.type')} {change} {warning} {ondone} {onclose}>
  <div class="stack">
    <p>{t('swap.type.more')}</p>
    {#each groups as group (group[0].id)}
      {const [first] = $derived(group)}
      {const { band, type } = $derived(namesOf(bands, first))}
      <label class="field">
        <span><Exact text={group.length > 1 ? `${group.length} × ${band}` : first.label} /></span>
        <select bind:value={() => chosen[first.id] ?? first.ticket_type ?? '', (id) => (chosen[first.id] = id)}>
          {#each typesFor(bands, first) as { id, name } (id)}<option value={id}>{name}</option>{/each}
        </select>
        {#if type}<span class="hint">{t('swap.type.was', { type })}</span>{/if}
      </label>
    {/each}
  </div>
</ExchangeFrameDialog>
