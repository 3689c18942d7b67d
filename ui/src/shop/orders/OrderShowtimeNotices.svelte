<!-- What has happened to an order's performances, and what the buyer can have instead. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { date, day, money, time } from '$lib/i18n/format';
  import { t } from 'texts:order';
  import Filled from '$lib/components/Filled.svelte';
  import type { OpenOrder } from './open-order.svelte';

  type Props = { open: OpenOrder; zone: string; onrefunded: (order: Schemas['Order']) => Promise<void> };
  let { open, zone, onrefunded }: Props = $props();
  const { order, keptAt, paying, changes, options, headers } = $derived(open);
</script>

{#snippet offer(instead: Schemas['Money'] | undefined)}
  {#if instead && paying && order?.unpaid}
    <p>{paying.tell('deducting.moved')} <paying.InvoiceEffect amount={instead} unpaid={order.unpaid} /></p>
  {:else if instead}<p><Filled text={t('moved.choice')} sum={money(instead)} /></p>{/if}
{/snippet}

{#if keptAt}
  {const when = $derived(`${date(keptAt, zone, { day: 'numeric', month: 'short' })}, ${time(keptAt, zone)}`)}
  <div class="note" role="status"><p><Filled text={t('order.kept')} {when} /></p></div>
{/if}
{#each open.performances as showtime (showtime.id)}
  {const { id, state, reason, moved_from: from } = $derived(showtime)}
  {const zone = $derived(showtime.zone ?? 'UTC')}
  {#if from}
    <div class="note warn" data-moved>
      {#if open.hasSeveral}<p>{open.titleOf(showtime)}</p>{/if}
      <h2><Filled text={t('moved')} from="{day(from, zone)}, {time(from, zone)}" /></h2>
      {@render offer(open.instead[id])}
    </div>
  {/if}
  {#if state === 'cancelled' || state === 'postponed'}
    <div class="note warn" data-notice={id}>
      {#if open.hasSeveral}<p>{open.titleOf(showtime)}</p>{/if}
      <h2>{t(`state.${state}`)}</h2>
      {#if reason}<p>{reason}</p>{/if}
      {#if order && changes && options && open.allows('choice', showtime)}
        <changes.Choice
          {order}
          {showtime}
          {options}
          {headers}
          nameOf={(ticket) => [open.placeOf(ticket), open.typeOf(ticket)].filter(Boolean).join(' · ')}
          {paying}
          {onrefunded}
        />
      {:else if !from}{@render offer(open.instead[id])}{/if}
    </div>
  {/if}
{/each}
