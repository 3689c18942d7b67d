<!-- How an order's payment stands, and what the buyer can do while it is not paid. -->
<script lang="ts">
  import { client, given, type Schemas } from '../../api/client';
  import { allKept, isOffer, ofHold } from '../../api/kept';
  import { now } from '../../api/now.svelte';
  import { localZone as ownZone, money, time } from '../../i18n/format';
  import { say } from 'texts:order';
  import Filled from '../../parts/Filled.svelte';
  import ProblemBox from '../../parts/ProblemBox.svelte';
  import { Work } from '../../parts/work.svelte';
  import { go, here, renewalLink } from '../../router.svelte';
  import type { OpenOrder } from './open-order.svelte';

  /** `again` is where the buyer can start over. */
  type Props = { open: OpenOrder; order: Schemas['Order']; zone: string; again: string };
  let { open, order, zone, again }: Props = $props();
  /** A day ticket is still sold after its start. */
  const ON_SALE_AFTER_START_MS = 24 * 3_600_000;
  const work = new Work();
  const { paying, onlyLines } = $derived(open);
  const payment = $derived(order.payments[0]);
  const renewal = $derived(allKept().find((one) => one.order === order.id && one.renewal)?.renewal);
  const ofGift = $derived(order.gift ? paying : undefined);

  const cancel = () =>
    work.do(async () => {
      const request = { params: { path: { order: order.id } }, headers: open.headers, body: { reason: '' } as never };
      await open.show(await given(client.POST('/api/v1/orders/{order}/cancel', request)));
    });

  // The seats of an offer go to the next person on the waitlist, so they cannot be held again.
  // A renewal's seats need its code, which only the device that ordered them has.
  const canRefill = $derived(
    !order.tickets.length &&
      (!order.season_tickets?.some(({ renewal }) => renewal) ||
        order.items.some(({ hold }) => ofHold(hold)?.renewal)) &&
      order.items.some(({ starts_at }) => now() < Date.parse(starts_at) + ON_SALE_AFTER_START_MS) &&
      !order.items.some(({ hold }) => isOffer(hold)),
  );
  const basketLink = $derived(canRefill && `/basket?again=${order.id}`);
  let wantsBasket = $state(false);
  async function change(): Promise<void> {
    await cancel();
    wantsBasket = !work.problem;
  }
  // The seats can be held again only once the order has let go of them.
  $effect(() => {
    if (wantsBasket && basketLink && order.state !== 'pending') go(basketLink, true);
  });
</script>

{#if work.problem}<ProblemBox problem={work.problem} />{/if}
{#if paying}<paying.Returning {order} /><paying.Withheld {order} />{/if}
{#if order.state === 'pending' && new URLSearchParams(here.query).has('repriced')}
  <p class="note bad" role="alert">{say('order.repriced')}</p>
{/if}
{#if paying && order.state === 'pending' && order.transfer}
  <paying.Awaited
    {order}
    transfer={order.transfer}
    {zone}
    busy={work.busy}
    oncancel={cancel}
    onchange={basketLink ? change : undefined}
  />
{:else if order.state === 'pending'}
  <div class="note {payment?.declined ? 'bad' : 'warn'}" role="status">
    {#if payment?.state === 'capturing' || payment?.state === 'captured'}
      <p>
        {ofGift?.tell('gift.confirming') ?? onlyLines?.tell('lines.order.confirming') ?? say('order.confirming.more')}
      </p>
    {:else if payment?.page}
      <p>
        {payment.declined
          ? say('order.declined.more')
          : (ofGift?.tell('gift.unpaid') ?? onlyLines?.tell('lines.order.unpaid') ?? say('order.unpaid.more'))}
        {#if payment.pays_until}<Filled text={say('order.until')} time={time(payment.pays_until, ownZone)} />{/if}
      </p>
      {#if order.buyer.email}<p>{say('order.unpaid.email', { email: order.buyer.email })}</p>{/if}
      <p class="row">
        <a class="button main" href={payment.page}>
          <Filled text={say(payment.declined ? 'pay.again' : 'pay.on')} price={money(payment.amount)} />
        </a>
        {#if basketLink}
          <button class="button" type="button" disabled={work.busy} onclick={change}>
            {say('order.change.basket')}
          </button>
        {/if}
        <button class="button" type="button" disabled={work.busy} onclick={cancel}>{say('order.giveup')}</button>
      </p>
    {:else}
      <h2>{say('order.asking')}</h2>
      <p>{say('order.asking.more')}</p>
    {/if}
  </div>
{:else if order.state === 'failed' || order.state === 'cancelled'}
  {@const more = renewal ? (`order.${order.state}.renewal` as const) : (`order.${order.state}.more` as const)}
  <p>{onlyLines?.tell('lines.order.ended') ?? paying?.endOf(order) ?? say(more)}</p>
  {#if !onlyLines}<p class="row">
      {#if basketLink && !renewal}<a class="button main" href={basketLink}>{say('order.refill')}</a>{/if}
      <a class="button" class:main={!basketLink || renewal} href={renewal ? renewalLink(renewal.code) : again}>
        {say(renewal ? 'back.renewal' : 'choose.again')}
      </a>
    </p>{/if}
{/if}
