<!-- How an order's payment stands, and what the buyer can do while it is not paid. -->
<script lang="ts">
  import { tick, untrack } from 'svelte';
  import { client, given, type Schemas } from '$lib/api/client';
  import { allKept, isOffer, ofHold } from '$lib/api/kept';
  import { now } from '$lib/api/now.svelte';
  import type { Obstacle } from '$shop/basket/refill-obstacles';
  import type { BasketItem } from '$shop/basket/store.svelte';
  import { list, localZone as ownZone, money, time } from '$lib/i18n/format';
  import { t } from 'texts:order';
  import Filled from '$lib/components/Filled.svelte';
  import ProblemBox from '$lib/components/ProblemBox.svelte';
  import { Work } from '$lib/components/work.svelte';
  import { go, here, renewalLink } from '$lib/navigation/router.svelte';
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

  const isPending = $derived(order.state === 'pending');
  const hasEnded = $derived(order.state === 'failed' || order.state === 'cancelled');
  const isConfirming = $derived(payment?.state === 'capturing' || payment?.state === 'captured');

  async function cancelOrder(): Promise<void> {
    const request = { params: { path: { order: order.id } }, headers: open.headers, body: { reason: '' } as never };
    await open.show(await given(client.POST('/api/v1/orders/{order}/cancel', request)));
  }
  const cancel = () => work.do(cancelOrder);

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
  let obstacles: Obstacle[] = $state.raw([]);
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
  const loadChecks = () => import('$shop/basket/refill-obstacles');

  async function bringIntoView(part: () => HTMLElement | undefined): Promise<void> {
    await tick();
    part()?.focus({ preventScroll: true });
    part()?.scrollIntoView({ block: 'nearest' });
  }

  /** `keeping` is the buyer's answer if the basket has other tickets for the same performance. */
  async function backToBasket(keeping?: 'order' | 'basket'): Promise<void> {
    await work.do(async () => {
      const { obstaclesTo, releaseHold, rivalsOf } = await loadChecks();
      obstacles = await obstaclesTo(order);
      const others = rivalsOf(order);
      rivals = isBlocked || keeping ? [] : others;
      if (isBlocked || rivals.length) return bringIntoView(() => question ?? ending);
      if (isPending) await cancelOrder();
      if (keeping === 'order') await Promise.all(others.map(releaseHold));
      wantsBasket = true;
    });
  }
  const change = () => backToBasket();

  let mayChange = $state(true);
  /** The timer calls this before its warning, which must not suggest a change that would be refused. */
  async function readBeforeWarning(): Promise<void> {
    const checking = loadChecks().then(({ obstaclesTo }) => obstaclesTo(order));
    const [found] = await Promise.all([checking.catch(() => []), open.load()]);
    mayChange = !found.length;
  }

  let wasPending = false;
  $effect(() => {
    wasPending ||= isPending;
    if (hasEnded) untrack(() => void showEnding());
  });
  async function showEnding(): Promise<void> {
    rivals = [];
    if (wasPending) await bringIntoView(() => ending);
    if (!canRefill) return;
    // If this fails, the button stays, and asks again when it is pressed.
    obstacles = await loadChecks()
      .then(({ obstaclesTo }) => obstaclesTo(order))
      .catch(() => []);
  }
  // The seats can be held again only once the order has let go of them.
  $effect(() => {
    if (wantsBasket && basketLink && order.state !== 'pending') go(basketLink, true);
  });
</script>

{#snippet payLink()}
  {#if payment?.page}
    <a class="button main" href={payment.page}>
      <span><Filled text={t(payment.declined ? 'pay.again' : 'pay.on')} price={money(payment.amount)} /></span>
    </a>
  {/if}
{/snippet}
{#snippet warning(textId: string, close: () => void)}
  {@const canChange = basketLink && mayChange}
  <p id={textId}>{t('order.soon')} {canChange ? t('order.soon.change') : ''}</p>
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
    <PayTimer {order} until={payment.pays_until} load={readBeforeWarning} {warning} />
  {:catch}{/await}
{/if}
{#if work.problem}<ProblemBox problem={work.problem} />{/if}
{#if isPending && isBlocked && !isConfirming}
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
  <div class="note {payment?.declined ? 'bad' : 'warn'}" role="status">
    {#if isConfirming}
      <p>
        {ofGift?.tell('gift.confirming') ?? onlyLines?.t('lines.order.confirming') ?? t('order.confirming.more')}
      </p>
    {:else if payment?.page}
      <p>
        {payment.declined
          ? t('order.declined.more')
          : (ofGift?.tell('gift.unpaid') ?? onlyLines?.t('lines.order.unpaid') ?? t('order.unpaid.more'))}
        {#if payment.pays_until}<Filled text={t('order.until')} time={time(payment.pays_until, ownZone)} />{/if}
      </p>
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
  {@const more = renewal ? (`order.${order.state}.renewal` as const) : (`order.${order.state}.more` as const)}
  {@const offersRefill = basketLink && !renewal && !isBlocked}
  <div class="seen" tabindex="-1" data-ending bind:this={ending}>
    <p role="alert">
      {#if order.history.some(({ step }) => step === 'lapsed') && !order.transfer}<strong>
          {t('order.lapsed')}.
        </strong>{/if}
      {onlyLines?.t('lines.order.ended') ?? paying?.endOf(order) ?? t(more)}
      {reasons}
    </p>
    {#if !onlyLines}<p class="row">
        {#if offersRefill}
          <button class="button main" type="button" disabled={work.busy} onclick={change}>{t('order.refill')}</button>
        {/if}
        <a class="button" class:main={!offersRefill} href={renewal ? renewalLink(renewal.code) : again}>
          {t(renewal ? 'back.renewal' : 'choose.again')}
        </a>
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
