<!-- A list of orders. `owed` adds a column for what is still to be paid, in either direction. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { now } from '$lib/api/now.svelte';
  import { date, dayShort, type Money, money, time } from '$lib/i18n/format';
  import { hasOnlyLines, lineName, linesOf } from '$domain/order-lines/lines';
  import Exact from '$lib/components/Exact.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import { dateOnly, houseZone, isThisYear } from '$admin/kit/time/days';
  import { placesIn } from '$admin/shared/desk/places';
  import { tell } from 'texts:admin';
  import { singlePerformances, subscriptionsOf, withSeasonSeatsOnce } from '$admin/shared/orders/ticket-groups';
  import { awaitsTransfer } from '$admin/shared/orders/owed';
  import State from '$admin/shared/orders/State.svelte';
  import { holdersLike } from './owners';
  import { word } from 'texts:admin-orders';

  let { orders, searched = '', owed }: { orders: Schemas['Order'][]; searched?: string; owed?: { name: string; of: (order: Schemas['Order']) => Money } | undefined } = $props();
  const playedOn = (at: string, local: string) => (isThisYear(at, local) ? dayShort(at, local) : dateOnly(at, local));
</script>

<div class="table-scroll" tabindex="-1">
  <table class="list-table cards">
    <thead><tr><th scope="col">{tell('orders.when')}</th><th scope="col">{tell('orders.who')}</th><th scope="col">{word('orders.event')}</th><th scope="col">{tell('orders.places')}</th><th scope="col">{tell('orders.state')}</th><th scope="col" class="n">{tell('orders.total')}</th>{#if owed}<th scope="col" class="n">{owed.name}</th>{/if}</tr></thead>
    <tbody>
      {#each orders as order (order.id)}
        <tr data-order={order.id}><td class="num when"><a href="/admin/order/{order.id}">{date(order.placed_at, houseZone, { dateStyle: 'short', timeStyle: 'short' })}</a><br /><span class="small dim"><Exact text={order.booking_reference} /></span></td>
          <td>{#if order.buyer.name}{order.buyer.name}{:else if order.payments[0]?.method === 'box_office'}<span class="dim">{tell('orders.desk')}</span>{/if}{#if order.buyer.email}<br /><span class="small dim">{order.buyer.email}</span>{/if}{#each holdersLike(order, searched).slice(0, 3) as name (name)}<div class="small">{word('order.for', { name })}</div>{/each}</td>
          <td class="whole">{#if order.gift}{word('order.gift')}{:else if hasOnlyLines(order)}{linesOf(order).map(lineName).join(' · ')}{/if}{#each subscriptionsOf(order) as { id, name, isPass } (id)}<div>{name}<br /><span class="small dim">{word(isPass ? 'order.pass' : 'order.subscription')}</span></div>{/each}{#each singlePerformances(order) as { showtime, title, starts_at: at, zone: local } (showtime)}<div>{title}<br /><span class="small dim"><Exact text="{playedOn(at, local)}, {time(at, local)}" /></span></div>{/each}</td>
          <td class="whole"><Exact text={placesIn(withSeasonSeatsOnce(order))} /></td>
          <td><State {order} />
            {#if awaitsTransfer(order)}
              {@const [by, until] = [order.transfer?.pay_by, order.payments[0]?.pays_until]}
              <br /><span class="small dim">{#if by}<span class:bad={Date.parse(by) < now()}><Filled text={word('orders.pay_by')} when={dayShort(by, houseZone)} /></span>{/if}{#if until}<br /><Filled text={word('orders.expires')} when="{dayShort(until, houseZone)}, {time(until, houseZone)}" />{/if}</span>
            {/if}</td>
          <td class="n"><Exact text={money(order.exchanges?.length ? order.receipt.total : order.total)} /></td>
          {#if owed}<td class="n strong" data-name={owed.name}><Exact text={money(owed.of(order))} /></td>{/if}</tr>
      {/each}
    </tbody>
  </table>
</div>

<style>
  .when { white-space: nowrap; }
</style>
