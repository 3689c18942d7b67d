<!-- Leaves an order's tickets at the box office, which puts them on the sheet for front of house. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { Work } from '$lib/components/work.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { may } from '$admin/shared/session/session.svelte';
  import TicketHandOverButton from './TicketHandOverButton.svelte';
  import { setPickup } from './pickup';
  import { t } from 'texts:admin-front-of-house';

  type Props = { order: Schemas['Order']; offersHandOver?: boolean; onchange: (order: Schemas['Order']) => void };
  let { order, offersHandOver = true, onchange }: Props = $props();
  const work = new Work();
  const hasTickets = $derived(order.tickets.some(({ state }) => state === 'valid'));

  async function leave(box: HTMLInputElement): Promise<void> {
    await work.do(async () => onchange(await setPickup(order.id, box.checked ? 'waiting' : null)));
    box.checked = !!order.pickup;
  }
</script>

{#if hasTickets && (order.pickup || may('sell'))}
  <div class="row" data-pickup={order.pickup ?? 'none'}>
    <label class="check">
      <input
        type="checkbox"
        checked={!!order.pickup}
        disabled={!may('sell') || order.pickup === 'collected'}
        onchange={({ currentTarget }) => leave(currentTarget)}
      />
      {t('pickup.leave')}
    </label>
    {#if order.pickup && offersHandOver}
      {const name = $derived(order.buyer.name || order.booking_reference)}
      <TicketHandOverButton order={order.id} {name} isCollected={order.pickup === 'collected'} {onchange} />
    {/if}
    {#if work.problem}<Refusal problem={work.problem} />{/if}
  </div>
{/if}
