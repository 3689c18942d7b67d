<!-- What the basket has and offers beside tickets: a gift voucher, extras for each performance, and donations. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import type { Schemas } from '$lib/api/client';
  import type { BasketContents, Line } from '$shop/basket/contents.svelte';
  import BasketOfferDisclosure from '$shop/basket/BasketOfferDisclosure.svelte';
  import type { Wanted } from '$shop/basket/wanted-lines.svelte';
  import { dayShort, money, time } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import type { Offers } from '$shop/order-lines/offers.svelte';
  import { type Choice, rowsOf, stepped } from './extra-choices';
  import DonationFields from './DonationFields.svelte';
  import ExtraQuantityList from './ExtraQuantityList.svelte';
  import HeldExtraList from './HeldExtraList.svelte';
  import { t } from 'texts:buying';

  type Props = { contents: BasketContents; lines: Line[]; offers: Offers; wanted: Wanted; organization: string };
  let { contents, lines, offers, wanted, organization }: Props = $props();
  let donations: ReturnType<typeof DonationFields> | undefined = $state();
  const { gift, extras } = $derived(wanted.lines);
  const chosenFor = (id: string) => extras.filter(({ showtime }) => showtime === id);
  const currency = $derived(lines[0]?.hold.total.currency ?? '');
  const visits = $derived(
    lines.flatMap(
      ({ hold, show }) =>
        hold.package?.dates.map((date) => ({ ...date, chosen: chosenFor(date.showtime).map(({ id }) => id) })) ?? {
          showtime: hold.showtime,
          event: show.event.id,
          chosen: hold.extras?.flatMap(({ extra }) => extra ?? []) ?? [],
        },
    ),
  );
  const offeredAt = (showtime: string) => offers.extrasAt(showtime, visits);
  const isForEvent = ({ whole_event }: Schemas['OfferedExtra']) => whole_event;
  const singles = $derived(
    lines.filter(({ hold }) => !hold.package && (offeredAt(hold.showtime).length || hold.extras?.length)),
  );
  /** A pass and a ticket may have the same date. An extra for the whole event then goes with the ticket's hold. */
  const withDate = (showtime: string) =>
    offeredAt(showtime).filter(
      (one) =>
        !isForEvent(one) ||
        !singles.some(({ hold }) => hold.showtime === showtime) ||
        chosenFor(showtime).some(({ id }) => id === one.id),
    );
  const hasOnlyEventExtras = $derived(visits.every(({ showtime }) => offeredAt(showtime).every(isForEvent)));
  const dates = $derived(
    lines.flatMap(({ season }) => season?.evenings ?? []).filter(({ showtime }) => withDate(showtime).length),
  );
  const hasExtras = $derived(extras.length > 0 || singles.some(({ hold }) => hold.extras?.length));
  const hadDonation = untrack(() => wanted.lines.donations.length > 0);
  /** A renewal asks for no donation, but one that is in the basket must stay within reach. */
  const asksForDonation = $derived(hadDonation || lines.some(({ item }) => !item.renewal));

  function step({ showtime }: Schemas['HeldDate'], choice: Choice, by: number): void {
    const own = stepped(chosenFor(showtime), choice, by).map((one) => ({ ...one, showtime }));
    wanted.change({ extras: [...extras.filter((one) => one.showtime !== showtime), ...own] });
  }

  /** Says whether something has to be corrected before paying. */
  export const finish = (): boolean => !!donations?.finish();
</script>

{#if gift}
  <section class="panel" aria-labelledby="basket-gift">
    <h2 id="basket-gift">{t('gift')} · <Exact text={money({ amount: gift.amount, currency })} /></h2>
    {#if gift.message}<p class="small message" translate="no">{gift.message}</p>{/if}
    <div class="row">
      <a class="button quiet small" href="/gift/{organization}">{t('basket.gift.change')}</a>
      <button class="button quiet small" type="button" onclick={() => wanted.change({ gift: null })}>
        {t('basket.gift.remove')}
      </button>
    </div>
  </section>
{/if}
{#if singles.length || dates.length}
  <BasketOfferDisclosure title={t(hasOnlyEventExtras ? 'extras.offer.plain' : 'extras.offer')} isChosen={hasExtras}>
    <p class="small dim">{t('extras.more')}</p>
    {#each singles as line (line)}
      {#if lines.length > 1}<h2>
          {offeredAt(line.hold.showtime).every(isForEvent) ? line.title : `${line.title}, ${line.when}`}
        </h2>{/if}
      <HeldExtraList {line} {contents} {offers} {visits} />
    {/each}
    {#each dates as date, n (n)}
      {const { showtime, title, starts_at: at, zone, places } = $derived(date)}
      {const rows = $derived(rowsOf(withDate(showtime), { chosen: chosenFor(showtime), tickets: places.length }))}
      {const [once, own] = $derived([rows.filter((row) => row.isForEvent), rows.filter((row) => !row.isForEvent)])}
      {#if once.length}
        {#if visits.some(({ event }) => event !== date.event)}<h2>{title}</h2>{/if}
        <ExtraQuantityList rows={once} onstep={(choice, by) => step(date, choice, by)} />{/if}
      {#if own.length}<details>
          <summary>
            {#if date.postponed}{title} · {t('state.postponed')}
            {:else}{title}, {dayShort(at, zone)}, <Exact text={time(at, zone)} />{/if}
          </summary>
          <ExtraQuantityList rows={own} onstep={(choice, by) => step(date, choice, by)} />
        </details>{/if}
    {/each}
  </BasketOfferDisclosure>
{/if}
{#if offers.funds?.length && asksForDonation}
  <BasketOfferDisclosure title={t('donation.title')} isChosen={wanted.lines.donations.length > 0}>
    <DonationFields
      bind:this={donations}
      funds={offers.funds}
      {currency}
      donations={wanted.lines.donations}
      onchange={(donations) => wanted.change({ donations })}
    />
  </BasketOfferDisclosure>
{/if}

<style>
  h2 {
    font-size: var(--t-m);
  }
  p {
    margin-block: var(--s2) 0;
  }
  .panel h2 {
    font-size: var(--t-l);
  }
  .message {
    white-space: pre-line;
    overflow-wrap: anywhere;
  }
</style>
