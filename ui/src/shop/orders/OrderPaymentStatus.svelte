<!-- How an order's payment stands, and what the buyer can do while it is not paid. -->
<script lang="ts">
  import { tick, untrack } from 'svelte';
  import { client, given, type Schemas } from '$lib/api/client';
  import { allKept, ofHold, queued } from '$lib/api/kept';
  import type { BasketItem } from '$shop/basket/store.svelte';
  import { dayAndTime, list, localZone as ownZone, money, time } from '$lib/i18n/format';
  import { t } from 'texts:order';
  import Filled from '$lib/components/Filled.svelte';
  import ProblemBox from '$lib/components/ProblemBox.svelte';
  import { Work } from '$lib/components/work.svelte';
  import { go, here, renewalLink } from '$lib/navigation/router.svelte';
  import type { OpenOrder } from './open-order.svelte';

  /** `again` is where the buyer can start over. */
  type Props = { open: OpenOrder; order: Schemas['Order']; zone: string; again: string };
  let { open, order, zone, again }: Props = $props();
  /** Cancelling and holding again take a moment, for which a turn in the queue must last. */
  const MARGIN_MS = 15_000;
  const work = new Work();
  const { paying, onlyLines } = $derived(open);
  const payment = $derived(order.payments[0]);
  const renewal = $derived(allKept().find((one) => one.order === order.id && one.renewal)?.renewal);
  const ofGift = $derived(order.gift ? paying : undefined);

  const isPending = $derived(order.state === 'pending');
  const hasEnded = $derived(order.state === 'failed' || order.state === 'cancelled');
  const isConfirming = $derived(order.status === 'confirming');
  const isDeclined = $derived(order.status === 'declined');
  const offer = $derived(order.next?.offers[0]);
  const offerText = $derived(offer && t('order.offer', { when: dayAndTime(offer.until, zone) }));

  async function cancelOrder(): Promise<void> {
    const request = { params: { path: { order: order.id } }, headers: open.headers, body: { reason: '' } as never };
    await open.show(await given(client.POST('/api/v1/orders/{order}/cancel', request)));
  }
  const cancel = () => work.do(cancelOrder);

  // A renewal's seats need its code, which only the device that ordered them has.
  const canRefill = $derived(
    !!order.next?.actions.includes('rebook') &&
      (!order.season_tickets?.some(({ renewal }) => renewal) || order.items.some(({ hold }) => ofHold(hold)?.renewal)),
  );
  const basketLink = $derived(canRefill && `/basket?again=${order.id}`);
  let wantsBasket = $state(false);
  /** Only this browser knows whether it has a turn in the queue. */
  const obstacles = $derived(
    order.items.flatMap(({ hold, title, showtime }) => {
      const reason = order.next?.obstacles.find((one) => one.hold === hold)?.reason;
      const hasTurn = reason === 'queue' && (queued(showtime).until ?? 0) > Date.now() + MARGIN_MS;
      return reason && !hasTurn ? { hold, title, reason } : [];
    }),
  );
  let hasAskedToChange = $state(false);
  let rivals: BasketItem[] = $state.raw([]);
  let question: HTMLElement | undefined = $state();
  let ending: HTMLElement | undefined = $state();
  const reasons = $derived(
    [...new Set(obstacles.map(({ reason, title }) => t(`order.obstacle.${reason}`, { title })))].join(' '),
  );
  /** An order that has ended has nothing to lose, so it is put back if any part of it can be. */
  const isBlocked = $derived(
    isPending
      ? obstacles.length > 0
      : order.items.every(({ hold }) => obstacles.some((obstacle) => obstacle.hold === hold)),
  );

  async function bringIntoView(part: () => HTMLElement | undefined): Promise<void> {
    await tick();
    part()?.focus({ preventScroll: true });
    part()?.scrollIntoView({ block: 'nearest' });
  }

  /** `keeping` is the buyer's answer if the basket has other tickets for the same performance. */
  async function backToBasket(keeping?: 'order' | 'basket'): Promise<void> {
    await work.do(async () => {
      const [{ itemFor, refreshBasket, releaseHold }] = await Promise.all([
        import('$shop/basket/store.svelte'),
        open.load(),
      ]);
      // It may have been paid in another tab, and cancelling would then refund it.
      if (!canRefill) return;
      hasAskedToChange = true;
      refreshBasket();
      // The basket has one hold for each performance, so these and the order's own cannot both be in it.
      const others = [...new Set(order.items.map((item) => item.package ?? item.showtime))]
        .flatMap((id) => itemFor(id) ?? [])
        .filter(({ hold }) => !order.items.some((item) => item.hold === hold));
      rivals = isBlocked || keeping ? [] : others;
      if (isBlocked || rivals.length) return bringIntoView(() => question ?? ending);
      if (isPending) await cancelOrder();
      if (keeping === 'order') await Promise.all(others.map(releaseHold));
      wantsBasket = true;
    });
  }
  const change = () => backToBasket();

  let wasPending = false;
  $effect(() => {
    wasPending ||= isPending;
    if (hasEnded) untrack(() => void showEnding());
  });
  async function showEnding(): Promise<void> {
    rivals = [];
    if (wasPending) await bringIntoView(() => ending);
  }
  // The seats can be held again only once the order has let go of them.
  $effect(() => {
    if (wantsBasket && basketLink && order.state !== 'pending') go(basketLink, true);
  });
</script>

{#snippet payLink()}
  {#if payment?.page}
    <a class="button main" href={payment.page}>
      <span><Filled text={t(isDeclined ? 'pay.again' : 'pay.on')} price={money(payment.amount)} /></span>
    </a>
  {/if}
{/snippet}
{#snippet warning(textId: string, close: () => void)}
  {const canChange = $derived(basketLink && !obstacles.length)}
  <p id={textId}>{offerText ?? t('order.soon')} {canChange ? t('order.soon.change') : ''}</p>
  <div class="row">
    {@render payLink()}
    {#if canChange}
      <button class="button" type="button" disabled={work.busy} onclick={() => (close(), change())}>
        {t('order.change.basket')}
      </button>
    {/if}
    <button class="button quiet" type="button" onclick={close}>{t('order.soon.close')}</button>
  </div>
{/snippet}

{#if isPending && order.items.length && !order.transfer && !isConfirming && !open.keptAt && payment?.pays_until}
  {#await import('./PaymentTimer.svelte') then { default: PayTimer }}
    <PayTimer {order} until={payment.pays_until} load={() => open.load()} {warning} />
  {:catch}{/await}
{/if}
{#if work.problem}<ProblemBox problem={work.problem} />{/if}
{#if isPending && isBlocked && hasAskedToChange && !isConfirming}
  <div class="note warn seen" role="alert" tabindex="-1" bind:this={question}>
    <h2>{t('order.unchanged')}</h2>
    <p>{reasons} {t('order.unchanged.more')}</p>
  </div>
{:else if rivals.length && (isPending || hasEnded)}
  <div class="note warn seen" role="alert" tabindex="-1" bind:this={question}>
    <h2>{t('order.rivals', { titles: list(rivals.map(({ title }) => title)) })}</h2>
    <p>{t('order.rivals.more')}</p>
    <p class="row">
      {#each ['order', 'basket'] as const as keeping (keeping)}
        <button class="button" type="button" disabled={work.busy} onclick={() => backToBasket(keeping)}>
          {t(`order.rivals.${keeping}`)}
        </button>
      {/each}
    </p>
  </div>
{/if}
{#if paying}<paying.Returning {order} /><paying.Withheld {order} />{/if}
{#if order.state === 'pending' && new URLSearchParams(here.query).has('repriced')}
  <p class="note bad" role="alert">{t('order.repriced')}</p>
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
  <div class="note {isDeclined ? 'bad' : 'warn'}" role="status">
    {#if isConfirming}
      <p>
        {ofGift?.tell('gift.confirming') ?? onlyLines?.t('lines.order.confirming') ?? t('order.confirming.more')}
      </p>
    {:else if payment?.page}
      <p>
        {isDeclined
          ? t('order.declined.more')
          : (ofGift?.tell('gift.unpaid') ?? onlyLines?.t('lines.order.unpaid') ?? t('order.unpaid.more'))}
        {#if payment.pays_until}<Filled text={t('order.until')} time={time(payment.pays_until, ownZone)} />{/if}
      </p>
      {#if offerText}<p>{offerText}</p>{/if}
      {#if order.buyer.email}<p>{t('order.unpaid.email', { email: order.buyer.email })}</p>{/if}
      <p class="row">
        {@render payLink()}
        {#if basketLink}
          <button class="button" type="button" disabled={work.busy} onclick={change}>
            {t('order.change.basket')}
          </button>
        {/if}
        <button class="button" type="button" disabled={work.busy} onclick={cancel}>{t('order.giveup')}</button>
      </p>
    {:else}
      <h2>{t('order.asking')}</h2>
      <p>{t('order.asking.more')}</p>
    {/if}
  </div>
{:else if order.state === 'failed' || order.state === 'cancelled'}
  {const more = $derived(renewal ? (`order.${order.state}.renewal` as const) : (`order.${order.state}.more` as const))}
  {const offersRefill = $derived(basketLink && !renewal && !isBlocked)}
  <div class="seen" tabindex="-1" data-ending bind:this={ending}>
    <p role="alert">
      {#if order.status === 'timed_out'}<strong>
          {t('order.lapsed')}.
        </strong>{/if}
      {#if offerText}{t(order.payments[0]?.method === 'transfer' ? 'order.offer.transfer' : 'order.offer.ended')}
        {offerText}
      {:else}{onlyLines?.t('lines.order.ended') ?? paying?.endOf(order) ?? t(more)}{/if}
      {reasons}
    </p>
    {#if !onlyLines}<p class="row">
        {#if offersRefill}
          <button class="button main" type="button" disabled={work.busy} onclick={change}>{t('order.refill')}</button>
        {/if}
        {#if !offer}<a class={['button', { main: !offersRefill }]} href={renewal ? renewalLink(renewal.code) : again}>
            {t(renewal ? 'back.renewal' : 'choose.again')}
          </a>{/if}
      </p>{/if}
  </div>
{/if}

<style>
  /* The timer stays at the top of the window, and must not cover what is brought into view. */
  .seen {
    outline: none;
    scroll-margin-block: var(--s8) var(--s4);
  }
</style>
