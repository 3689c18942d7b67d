<!-- What is asked on the way to the basket. Each answer leads on to the next question, or to the basket. -->
<script lang="ts">
  import { isOffer } from '$lib/api/kept';
  import { type BasketItem, ticketCount } from '$shop/basket/store.svelte';
  import { keepBeside } from '$shop/basket/kept-beside';
  import { go } from '$lib/navigation/router.svelte';
  import { places } from '$domain/seat-map/cart';
  import { zone } from '$domain/showtimes/sale';
  import { timesBeside } from '$domain/showtimes/times';
  import Ask from '$shop/waitlist/Ask.svelte';
  import WheelchairSpaceDialog from './WheelchairSpaceDialog.svelte';
  import { dropNeed, showSpaces } from './find-places';
  import { otherTimes } from './other-times';
  import { addToBasket } from './requests';
  import type { Selection } from './selection.svelte';
  import { placesLine } from './selection-text';
  import { t } from 'texts:seats';

  let { selection, title }: { selection: Selection; title: string } = $props();
  const { showtime, hold, lines, unpaid } = $derived(selection);
  let asking: 'leave' | 'space' | 'offer' | 'unpaid' | 'replace' | undefined = $state();
  let others: BasketItem[] = $state.raw([]);
  const close = () => (asking = undefined);

  export function add(): void {
    if (selection.lacksSpace && !selection.goesWithout) asking = 'space';
    else checkOffer();
  }
  export function leave(): void {
    asking = 'leave';
  }
  function goWithout(): void {
    selection.goesWithout = true;
    checkOffer();
  }
  function needNone(): void {
    dropNeed(selection);
    checkOffer();
  }
  function checkOffer(): void {
    if (hold && isOffer(hold.id) && places(lines) < ticketCount(hold)) asking = 'offer';
    else if (!hold && unpaid.length) asking = 'unpaid';
    else answerUnpaid(false);
  }
  function answerUnpaid(isReplaced: boolean): void {
    selection.replacing = isReplaced ? unpaid[0] : undefined;
    if (!isReplaced && !hold) for (const { order } of unpaid) keepBeside(order ?? '');
    void checkTimes();
  }
  async function checkTimes(): Promise<void> {
    close();
    if (selection.busy) return;
    selection.busy = true;
    others = showtime.timed_entry && !hold ? await otherTimes(showtime) : [];
    selection.busy = false;
    if (others.length) asking = 'replace';
    else send();
  }
  function send(replaced: BasketItem[] = []): void {
    close();
    if (!selection.busy) void addToBasket(selection, title, replaced);
  }
  function keepOffer(): void {
    close();
    if (hold) selection.adopt(hold);
  }
  function backToSpaces(): void {
    close();
    selection.atPlan = true;
    showSpaces(selection);
  }
</script>

{#if asking === 'leave'}
  <Ask
    title={t('pick.leave.ask', { n: places(lines) })}
    more={t('pick.leave.more', { places: placesLine(selection) })}
    not={t(hold ? 'pick.update' : 'pick.add')}
    does={t('pick.leave.anyway')}
    onno={add}
    onyes={() => go('/basket')}
    oncancel={close}
  />
{:else if asking === 'space'}
  <WheelchairSpaceDialog
    {selection}
    onspaces={backToSpaces}
    onwithout={goWithout}
    onneedless={needNone}
    oncancel={close}
  />
{:else if asking === 'offer'}
  <Ask
    title={t('pick.offer.ask')}
    more={t('pick.offer.more')}
    does={t('pick.update')}
    not={t('pick.offer.keep')}
    onyes={() => send()}
    onno={keepOffer}
  />
{:else if asking === 'unpaid'}
  <Ask
    title={t('pick.unpaid.ask')}
    more={t('pick.unpaid.more', { n: unpaid[0] ? ticketCount(unpaid[0]) : 0 })}
    not={t('pick.unpaid.replace')}
    does={t('pick.replace.keep', { n: 1 })}
    onno={() => answerUnpaid(true)}
    onyes={() => answerUnpaid(false)}
    oncancel={close}
  />
{:else if asking === 'replace'}
  {const old = $derived(timesBeside(showtime.starts_at, others))}
  {const time = $derived(
    timesBeside(others[0]?.startsAt ?? showtime.starts_at, [{ startsAt: showtime.starts_at, zone: zone(showtime) }]),
  )}
  <Ask
    title={t('pick.replace.ask', { old })}
    more={t('pick.replace.more', { old })}
    not={t('pick.replace.do', { time })}
    does={t('pick.replace.keep', { n: others.length })}
    onno={() => send(others)}
    onyes={() => send()}
    oncancel={close}
  />
{/if}
