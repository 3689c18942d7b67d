<!-- What stands in the way of buying, what the buyer already has, and what somebody else was faster to take. -->
<script lang="ts">
  import { minutes } from '$lib/api/clock';
  import { isOffer } from '$lib/api/kept';
  import { now } from '$lib/api/now.svelte';
  import { sells, whyNothingSells } from '$lib/api/sells.svelte';
  import { basketItems, ticketCount } from '$shop/basket/store.svelte';
  import { problemOf } from '$lib/api/problem';
  import { day, time } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import ProblemBox from '$lib/components/ProblemBox.svelte';
  import WaitlistLink from '$shop/waitlist/WaitlistLink.svelte';
  import { placesOf } from '$domain/seat-map/party';
  import { isRestricted, saleText, wayOf } from '$domain/showtimes/sale-status';
  import { inWords } from '$domain/showtimes/rows';
  import ShowtimeUnpayableNotice from './ShowtimeUnpayableNotice.svelte';
  import { findBest } from './find-places';
  import NoWheelchairSpaceNotice from './NoWheelchairSpaceNotice.svelte';
  import PromoCodeForm from './PromoCodeForm.svelte';
  import type { Selection } from './selection.svelte';
  import { t } from 'texts:seats';

  type Props = {
    selection: Selection;
    selling: boolean;
    soldOut: boolean;
    onadd: () => void;
  };
  let { selection, selling, soldOut, onadd }: Props = $props();
  const { showtime, hold, unpaid, lost, refusal, most, season, access, status } = $derived(selection);
  const zone = $derived(showtime.zone ?? 'UTC');
  /** The widget and the shop may each have put tickets for this date into the basket. */
  const alsoHeld = $derived(
    basketItems()
      .filter((item) => item.showtime === showtime.id && item.hold !== hold?.id && (item.expiresAt ?? 0) > now())
      .reduce((sum, item) => sum + (item.tickets ?? 0), 0),
  );

  /** How many people a time of entry still has room for, if that is too few for the party. */
  const tooLittleRoom = $derived.by(() => {
    const { house, live, size } = selection;
    if (!showtime.timed_entry || !selection.knowsAvailability || selection.busy || selection.isInBasket)
      return undefined;
    const seats = house.states.filter((_, seat) => house.isFree(seat)).length;
    const room = house.areas.reduce((sum, area) => sum + live.availableIn(area), seats);
    return room < size && !unpaid.length ? room : undefined;
  });

  /** Takes the neighbouring seats that leave no single seat empty. */
  function takeSuggestion(): void {
    const seats = (refusal?.suggestion ?? []).map(({ id }) => ({ seat: selection.house.ids.indexOf(id) }));
    selection.choose([...seats, ...placesOf(selection.lines).filter(({ seat }) => seat === undefined)]);
    onadd();
  }
  /** On a short screen the page scrolls, and an alert may appear outside it. */
  const reveal = (alert: HTMLElement) => alert.scrollIntoView({ block: 'nearest' });
</script>

{#if !sells()}
  <div class="note bad" role="status" data-sells="no">
    <h2>{t(`problem.${whyNothingSells()}`)}</h2>
    <p>{t(`problem.${whyNothingSells()}.more`)}</p>
  </div>
{:else if access && (status === 'members_only' || status === 'holders_only' || (wayOf(status) === 'later' && showtime.presales?.length))}
  <!-- Members and presales have a notice of their own. -->
{:else if !selling || isRestricted(status)}
  <div class="note warn">
    <h2>{saleText(showtime, status)}</h2>
    {#if status === 'code_only'}<PromoCodeForm {selection} />
    {:else if selection.house.count}<p>{t('look.only')}</p>{/if}
  </div>
{:else if tooLittleRoom !== undefined}
  {#await import('./NextSlotNotice.svelte') then { default: NextTime }}
    <NextTime {selection} room={tooLittleRoom} />
  {:catch error}
    <ProblemBox problem={problemOf(error)} retry={() => location.reload()} />
  {/await}
{:else if soldOut && !unpaid.length}
  <div class="note warn" data-sold-out>
    <h2>{t('state.soldout')}</h2>
    <WaitlistLink {showtime} others={!season} />
  </div>
{:else}
  <ShowtimeUnpayableNotice {selection} />
{/if}
{#if access}<access.Notice {selection} {access} />{/if}
{#each unpaid as ordered (ordered.id)}
  <div class="note good own">
    {t('pick.unpaid', { n: ticketCount(ordered) })}
    <a href="/o/{ordered.order}">{t('pick.order')}</a>
  </div>
{/each}
{#if hold}
  <div class="note good own">
    <span>
      <Filled
        text={t('pick.held', { n: ticketCount(hold) + alsoHeld })}
        time={minutes(Math.max(0, Date.parse(hold.expires_at) - now()))}
      />
    </span>
    {#if !selection.isInBasket || !selling}<a href="/basket">{t('pick.basket')}</a>{/if}
  </div>
{/if}
{#if season}<season.Substitutes {selection} sale={season} />{/if}
{#if lost.length && !(season && refusal?.showtime)}
  <div class="note warn" role="alert" {@attach reveal}>
    <h2>{t('lost.title', { n: lost.length })}</h2>
    <p><Exact text={inWords(lost.map(({ label }) => label)).join('; ')} /></p>
    {#if !soldOut}
      <button class="button small" type="button" onclick={() => findBest(selection, [...lost, ...selection.lines])}>
        {t('lost.similar', { n: selection.size })}
      </button>
    {/if}
  </div>
{/if}
{#if refusal && !(refusal.code === 'not-enough-places' && tooLittleRoom !== undefined)}
  <div {@attach reveal}>
    {#if refusal.code === 'orphan-seat'}
      <div class="note warn" role="alert">
        <h2>{t('problem.orphan-seat')}</h2>
        {#if refusal.suggestion?.length}
          <p>
            {t('orphan.instead')}
            <Exact text={inWords(refusal.suggestion.map(({ label }) => label)).join('; ')} />
          </p>
          <button class="button small" type="button" onclick={takeSuggestion}>{t('orphan.repair')}</button>
        {:else}<p>{t('orphan.more')}</p>{/if}
      </div>
    {:else if refusal.code === 'type-sold-out'}
      <div class="note warn">
        <h2>{t('pick.type_gone', { type: refusal.detail ?? '' })}</h2>
        <p>{t('pick.type_gone.more')}</p>
      </div>
    {:else if refusal.code === 'no-wheelchair'}
      <NoWheelchairSpaceNotice {selection} canDropNeed><WaitlistLink {showtime} /></NoWheelchairSpaceNotice>
    {:else if refusal.code === 'too-many-places' && hold && isOffer(hold.id) && selection.size > ticketCount(hold)}
      <div class="note warn" role="alert"><h2>{t('pick.offer.limit')}</h2></div>
    {:else if refusal.code === 'too-many-places'}
      {const n = $derived(refusal.max ?? most)}
      <div class="note warn" role="alert">
        <h2>{n < most && selection.types.length > 1 ? t('pick.type.limit', { n }) : t('max.reached', { n })}</h2>
      </div>
    {:else if refusal.reason === 'too-many-for-voucher'}
      <div class="note warn" role="alert"><h2>{t('voucher.limit')}</h2></div>
    {:else if refusal.code === 'not-on-sale' && refusal.from}
      <div class="note warn" role="alert">
        <h2><Filled text={t('state.soon')} when="{day(refusal.from, zone)}, {time(refusal.from, zone)}" /></h2>
      </div>
    {:else if season && refusal.showtime}
      <season.Refusal problem={refusal} offer={season.offer} />
    {:else}
      <ProblemBox problem={refusal} />
      {#if refusal.code === 'not-enough-places' && !soldOut}<WaitlistLink {showtime} />{/if}
    {/if}
  </div>
{/if}
{#if hold && (lost.length || (refusal && !selection.unanswered))}<p>{t('pick.unchanged')}</p>{/if}

<style>
  .own {
    display: flex;
    flex-wrap: wrap;
    justify-content: space-between;
    gap: 0 var(--s3);
    font-size: var(--t-xs);
  }
  a {
    margin-block: -0.5rem;
    padding-block: 0.5rem;
    font-weight: 650;
  }
  p {
    margin-block-end: var(--s1);
  }
</style>
