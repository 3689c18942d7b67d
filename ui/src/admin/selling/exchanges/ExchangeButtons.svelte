<!-- The buttons that add tickets to an order or exchange the ticked ones, with their dialogs. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { problemOf } from '$lib/api/problem';
  import { money } from '$lib/i18n/format';
  import { feeFor } from '$domain/exchanges/season-showtimes';
  import { type Bands, isOnResale, onlyValid, type Ticket, typesFor } from '$admin/shared/orders/ticket-groups';
  import { printTickets } from '$admin/selling/printing/tickets';
  import TicketTypeChangeDialog from './TicketTypeChangeDialog.svelte';
  import TicketExchangeDialog from './TicketExchangeDialog.svelte';
  import type { Exchanged } from './settlement.svelte';
  import { type OrderPage, Task } from './ticket-action.svelte';
  import { t } from 'texts:admin-exchange';

  /** `upcoming` are the tickets that further ones can join. */
  type Props = { order: Schemas['Order']; picked: Ticket[]; upcoming: Ticket[]; bands: Bands; page: OrderPage };
  let { order, picked, upcoming, bands, page }: Props = $props();
  const task = new Task(() => page);
  const isDisabled = $derived(!picked.length || picked.some(isOnResale));
  const hasTypes = (ticket: Ticket) => typesFor(bands, ticket).length > 1;

  function ondone({ order: now, prints, change }: Exchanged): void {
    const words = task.kind === 'add' ? 'swap.add' : 'swap';
    task.finish(
      now,
      change ? t(`${words}.done.change`, { amount: money({ ...now.total, amount: change }) }) : t(`${words}.done`),
    );
    if (prints)
      printTickets(now, now.exchanges?.at(-1)?.new_tickets).catch((error) => page.onproblem(problemOf(error)));
  }
</script>

{#if upcoming.length}
  <button class="button" type="button" onclick={() => task.open('add', order.id, [])}>{t('swap.add.do')}…</button>
{/if}
<button class="button" type="button" disabled={isDisabled} onclick={() => task.open('exchange', order.id, picked)}>
  {t('swap.open')}
</button>
{#if onlyValid(order.tickets).some(hasTypes)}
  <button
    class="button"
    type="button"
    disabled={isDisabled || !picked.some(hasTypes)}
    onclick={() => task.open('type', order.id, picked)}
  >
    {t('swap.type')}…
  </button>
{/if}

{#if task.kind === 'add'}
  <TicketExchangeDialog {order} tickets={upcoming} isAddition {bands} {ondone} onclose={task.close} />
{:else if task.kind === 'exchange'}
  {const fee = $derived(feeFor(task.tickets, (id) => task.options.find((one) => one.id === id)?.exchange?.fee.amount))}
  <TicketExchangeDialog {order} tickets={task.tickets} {bands} {fee} {ondone} onclose={task.close} />
{:else if task.kind === 'type'}
  <TicketTypeChangeDialog {order} tickets={task.tickets} {bands} {ondone} onclose={task.close} />
{/if}
