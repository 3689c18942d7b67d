<!-- The layout of the seat page. A phone asks who is coming and then shows the plan; a wide screen shows both.
     Prices, status line, notices and the bar have rows of their own, so that they never cover the plan. -->
<script lang="ts">
  import { onMount, type Snippet, tick, untrack } from 'svelte';
  import { MediaQuery } from 'svelte/reactivity';
  import type { Schemas } from '$lib/api/client';
  import { problemOf } from '$lib/api/problem';
  import { sells } from '$lib/api/sells.svelte';
  import { basketItems } from '$shop/basket/store.svelte';
  import Exact from '$lib/components/Exact.svelte';
  import Poster from '$lib/components/Poster.svelte';
  import ProblemBox from '$lib/components/ProblemBox.svelte';
  import { go } from '$lib/navigation/router.svelte';
  import { places } from '$domain/seat-map/cart';
  import { hasSpaces } from '$domain/seat-map/wheelchair-need';
  import SeatMap from '$domain/seat-map/SeatMap.svelte';
  import { isSelling } from '$domain/showtimes/sale-status';
  import type List from './PlaceListView.svelte';
  import TicketQuantityList from './TicketQuantityList.svelte';
  import './picker.css';
  import PriceFilter from './PriceFilter.svelte';
  import type { Filter, Selection } from './selection.svelte';
  import type Questions from './SeatSelectionQuestions.svelte';
  import { currentStep, enterPlan } from './history-steps';
  import { placesLine, totalLine } from './selection-text';
  import { t } from 'texts:seats';

  type Props = {
    selection: Selection;
    event: Pick<Schemas['Event'], 'title' | 'organization' | 'images'>;
    heading: Snippet;
    paused: boolean;
    map: ReturnType<typeof SeatMap> | undefined;
    list: ReturnType<typeof List> | undefined;
  };
  let { selection, event, heading, paused = $bindable(), map = $bindable(), list = $bindable() }: Props = $props();
  const { house, showtime, live, lines, mine, shows, size, missing, asList } = $derived(selection);

  type Later = typeof import('./deferred-parts');
  let later: Later | undefined = $state.raw();
  /** All actions wait for one import. Separate ones finish late and in any order, so a tap could undo the next. */
  let loading: Promise<Later> | undefined;
  let section = $state(0);
  let question: HTMLElement | undefined = $state();
  let prices: HTMLElement | undefined = $state();
  let plan: HTMLElement | undefined = $state();
  let questions: ReturnType<typeof Questions> | undefined = $state();
  const path = location.pathname;
  /** With very large text or zoom the prices would fill the first screen, so they come after the plan and the bar. */
  const cramped = new MediaQuery('(max-height: 30rem) and (max-width: 33.99rem)');

  const selling = $derived(sells() && isSelling(selection.status) && selection.status !== 'holders_only');
  const soldOut = $derived(
    selection.knowsAvailability &&
      !lines.length &&
      !house.areas.some((area) => live.availableIn(area)) &&
      !house.states.some((_, seat) => house.isFree(seat)),
  );
  const canChoose = $derived(selling && !soldOut && size > 0);
  const status = $derived(paused ? 'paused' : live.status);
  const [firstSeat] = $derived(selection.seats);
  const action = $derived.by(() => {
    if (selection.busy) return t('holding');
    if (missing && house.count) return t('pick.best', { n: size });
    return t(selection.isInBasket ? 'pick.basket' : selection.hold ? 'pick.update' : 'pick.add');
  });

  /** Runs an action once its code has loaded and the page knows what is available. */
  async function whenReady(action: (code: Later) => unknown): Promise<void> {
    try {
      later = await (loading ??= import('./deferred-parts'));
      await live.known;
      await action(later);
    } catch (error) {
      if (!later) loading = undefined;
      selection.refusal = problemOf(error);
    }
  }
  // Without numbered seats there is nothing to look for, so the cheapest area is chosen from the start.
  onMount(() => void whenReady(({ findBest }) => !house.count && canChoose && !lines.length && findBest(selection)));
  onMount(() => void whenReady(({ frame }) => selection.filter !== undefined && !lines.length && frame(selection)));
  if (currentStep() === 'party') untrack(() => (selection.atPlan = false));
  $effect(() => {
    if (!canChoose) untrack(() => (selection.atPlan = true));
  });
  $effect(() => selection.save());
  $effect(() => {
    void [mine, lines];
    untrack(() => map?.recounted());
  });

  const add = () => whenReady(() => tick().then(() => questions?.add()));
  /** Warns before any link to the basket, including the timer's, drops the chosen places. */
  function checkLeaving(click: MouseEvent): void {
    if ((click.target as Element).closest?.('a')?.pathname !== '/basket') return;
    if (!questions || !canChoose || !lines.length || selection.isInBasket) return;
    click.preventDefault();
    questions.leave();
  }
  async function switchView(): Promise<void> {
    selection.asList = !asList;
    if (!cramped.current) return;
    await tick();
    plan?.focus({ preventScroll: true });
    plan?.scrollIntoView();
  }
  async function act(): Promise<void> {
    if (selection.busy) return;
    if (!missing) return selection.isInBasket ? go('/basket') : add();
    await whenReady(({ findBestInstead }) => findBestInstead(selection));
    if (!missing && !house.count) await add();
  }
  async function showPlan(atPlan: boolean): Promise<void> {
    if (atPlan) enterPlan();
    selection.atPlan = atPlan;
    await tick();
    scrollTo(0, 0);
    (!atPlan ? question : cramped.current ? plan : prices)?.focus({ preventScroll: true });
  }
  function followHistory(): void {
    const step = location.pathname === path && currentStep();
    // The question was already open again, or cannot be asked, so Back would seem to do nothing.
    if (step === 'party' && (!selection.atPlan || !canChoose)) history.back();
    else if (step) void showPlan(step === 'plan');
  }
  function forgetOffline(): void {
    if (selection.refusal?.code === 'offline') selection.refusal = undefined;
  }
  const showOnly = (filter: Filter) => whenReady(({ setFilter }) => setFilter(selection, filter, canChoose));
  function chooseArea(index: number): void {
    const area = house.areas.find((one) => one.index === index);
    if (area && canChoose && house.tiers[area.tier]?.types.length) later?.chooseArea(selection, area);
  }
</script>

<svelte:window onpopstate={followHistory} onclickcapture={checkLeaving} ononline={forgetOffline} />

{#snippet icon(path: string)}<svg class="icon" viewBox="0 0 24 24" aria-hidden="true"><path d={path} /></svg>{/snippet}

{#snippet filters()}
  <div class="pick-prices" tabindex="-1" bind:this={prices}>
    <PriceFilter {selection} onfilter={showOnly} />
    <div class="pick-status">
      <p role="status" data-said>
        {#if status === 'stale' || status === 'paused'}<b>{t(`live.${status}`)}.</b>{/if}
        {later?.statusLine(selection) || (canChoose ? t(asList ? 'pick.hint.list' : 'pick.hint') : '')}
      </p>
      {#if later && showtime.venue && firstSeat !== undefined}<later.Sight
          venue={showtime.venue}
          {house}
          seat={firstSeat}
        />{/if}
      <button class="button quiet small" type="button" onclick={switchView}>
        {t(asList ? 'view.plan' : 'view.list')}
      </button>
    </div>
  </div>
{/snippet}

<div
  class={[
    'pick',
    {
      listed: asList,
      asking: !selection.atPlan || !house.count,
      posterless: !event.images?.[0],
      seatless: !house.count,
    },
  ]}
  data-status={status}
>
  <header class="paper">
    {@render heading()}
    {#if basketItems().some((item) => item.showtime !== showtime.id)}
      <a class="round" href="/basket" aria-label={t('pick.basket')}>
        {@render icon('M3 9h18l-2 11H5zM8 9l4-6 4 6')}
      </a>
    {/if}
    {#if selling}
      <button
        class="button small party"
        type="button"
        aria-label={t('pick.who.change', { n: size })}
        onclick={() => showPlan(false)}
      >
        {@render icon(
          'M5.500 8a3.500 3.500 0 1 0 7 0a3.500 3.500 0 1 0-7 0M2.500 20a6.500 6.500 0 0 1 13 0M16 4.700a3.500 3.500 0 0 1 0 6.600m2.500 3.500a6.500 6.500 0 0 1 3 5.200',
        )}{size}{@render icon('m6 9 6 6 6-6')}
      </button>
    {/if}
  </header>
  {#if event.images?.[0]}<div class="pick-poster paper">
      <Poster image={{ ...event.images[0], alt: '' }} sizes="100vw" />
    </div>{/if}

  <div class="pick-who">
    {#if canChoose}
      <h2 tabindex="-1" bind:this={question}>{t('pick.who')}</h2>
      {#if later && house.count}<div class="pick-early"><later.CannotPay {selection} /></div>{/if}
      <TicketQuantityList {selection} />
      {#if hasSpaces(house) || (house.count && selection.spaces)}
        <label class="check small">
          <input
            type="checkbox"
            checked={selection.spaces > 0}
            onchange={({ currentTarget: { checked } }) => whenReady(({ setNeed }) => setNeed(selection, checked))}
          />
          {t('pick.wheelchair')}
        </label>
        {#if selection.spaces}
          {#await import('./WheelchairSpaceStepper.svelte') then { default: Spaces }}<Spaces
              {selection}
            />{:catch}{/await}
        {/if}
      {/if}
    {/if}
    {#if house.count}
      <button class="button main to-plan" type="button" onclick={() => showPlan(true)}>
        {canChoose && missing ? t('pick.choose', { n: size }) : t('look')}
      </button>
    {:else if later && house.areas.length > 1}<later.Areas {selection} {canChoose} />{/if}
    {#if later && lines.length && house.count}<later.Chosen {selection} />{/if}
    {#if selling && selection.most && selection.status !== 'code_only'}
      <div class="small dim">
        {selection.season?.priceNote}
        {t('prices.whole')}
        {#if selection.season}<br />{:else}<details>
            <summary>{t('voucher.have')}</summary>
            {#if later}<later.PromoCode {selection} />{/if}
          </details>{/if}
        {#if house.count}
          <button class="button quiet small" type="button" onclick={() => (paused = !paused)}>
            {t(paused ? 'live.resume' : 'live.pause')}
          </button>
        {/if}
      </div>
    {/if}
  </div>

  {#if house.count}
    {#if !cramped.current}{@render filters()}{/if}
    <section class="pick-plan" tabindex="-1" bind:this={plan} aria-label={t('plan')}>
      <div inert={asList}>
        <SeatMap
          bind:this={map}
          {house}
          {mine}
          {shows}
          chosenLabel={mine.size ? t('pick.yours', { n: mine.size }) : ''}
          chosenIn={(area) => places(lines.filter((line) => line.area === area))}
          ontoggle={(seat) => canChoose && later?.toggleSeat(selection, seat)}
          onsection={(to) => (section = to)}
          onarea={chooseArea}
        />
      </div>
      {#if asList}
        <div class="listing">
          {#await import('./PlaceListView.svelte') then { default: Listed }}
            <Listed bind:this={list} bind:section {selection} {canChoose} />
          {:catch error}
            <ProblemBox problem={problemOf(error)} retry={() => location.reload()} />
          {/await}
        </div>
      {/if}
    </section>
  {/if}

  <aside class="pick-bar" aria-label={t('cart')}>
    {#if later}<later.Notices {selection} {selling} {soldOut} onadd={add} />
    {:else if selection.refusal}<ProblemBox problem={selection.refusal} retry={() => location.reload()} />{/if}
    {#if canChoose}
      {#if !house.count && lines.length}<p role="status">{later?.statusLine(selection)}</p>{/if}
      <div class="pick-total">
        <div aria-live="polite">
          <span data-places><Exact text={placesLine(selection)} /></span>
          <strong data-total><Exact text={totalLine(selection)} /></strong>
        </div>
        <button class="button main" type="button" onclick={act}>{action}</button>
      </div>
    {/if}
  </aside>
</div>
{#if cramped.current && house.count && selection.atPlan}<div>{@render filters()}</div>{/if}
{#if later}<later.Questions bind:this={questions} {selection} title={event.title} />{/if}
