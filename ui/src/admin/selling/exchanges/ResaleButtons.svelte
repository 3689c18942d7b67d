<!-- Returns an order's ticked tickets for resale, or takes them back. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import { money, sum } from '$lib/i18n/format';
  import Filled from '$lib/components/Filled.svelte';
  import Confirm from '$admin/kit/Confirm.svelte';
  import { isOnResale, type Ticket } from '$admin/shared/orders/ticket-groups';
  import { type OrderPage, Task } from './ticket-action.svelte';
  import { t } from 'texts:admin-exchange';

  let { order, picked, page }: { order: Schemas['Order']; picked: Ticket[]; page: OrderPage } = $props();
  const task = new Task(() => page);

  async function offer(): Promise<void> {
    const request = { params: { path: { order: order.id } }, body: { tickets: task.tickets.map(({ id }) => id) } };
    const now = await given(client.POST('/api/v1/orders/{order}/returns', request));
    task.finish(now, t('swap.resale.done', { n: task.tickets.length }));
  }
  async function takeBack(): Promise<void> {
    const ids = picked.filter(isOnResale).map(({ id }) => id);
    let now = order;
    for (const ticket of ids)
      now = await given(client.DELETE('/api/v1/tickets/{ticket}/return', { params: { path: { ticket } } }));
    const isWaiting = now.tickets.some(({ id, resale }) => ids.includes(id) && resale === 'wanted_back');
    task.finish(now, t(isWaiting ? 'swap.back.waiting' : 'swap.back.done', { n: ids.length }));
  }
</script>

{#if picked.some(isOnResale)}
  <button class="button" type="button" onclick={() => task.attempt(takeBack)}>{t('swap.back')}</button>
{:else}
  <button class="button" type="button" disabled={!picked.length} onclick={() => task.open('resale', order.id, picked)}>
    {t('swap.resale')}…
  </button>
{/if}
{#if task.kind}
  {const n = $derived(task.tickets.length)}
  {const amounts = $derived(task.options.flatMap(({ resale }) => resale?.amount ?? []))}
  <Confirm
    title={t('swap.resale.sure', { n })}
    does={t('swap.resale')}
    busy={task.isBusy}
    onyes={() => task.attempt(offer)}
    onno={task.close}
  >
    <p><Filled text={t('swap.resale.more', { n })} amount={money(sum(amounts, order.total.currency))} /></p>
    {#if task.tickets.some(({ season_ticket }) => season_ticket)}<p>{t('swap.resale.season')}</p>{/if}
  </Confirm>
{/if}
