<!-- The third column: the bill, the payment, and the button for the next step. -->
<script lang="ts">
  import { tick, untrack } from 'svelte';
  import { meta } from '$lib/api/client';
  import type { Problem } from '$lib/api/problem';
  import { dayShort, languageName, time } from '$lib/i18n/format';
  import { LANGUAGES, say } from '$lib/i18n/words.svelte';
  import { type Caller, hasDetails, meant, renamed, setContact, suggested } from '$admin/shared/customers/caller';
  import CallerRecord from '$admin/customers/records/CustomerRecordFields.svelte';
  import Chosen from '$admin/shared/customers/ChosenCustomerCard.svelte';
  import NameField from '$admin/shared/customers/CustomerNameField.svelte';
  import UseCredit from '$admin/customers/records/UseCreditButton.svelte';
  import Former from '$admin/subscriptions/memberships/FormerMemberNotice.svelte';
  import WhoIsMeant from '$admin/shared/customers/CustomerMatchPicker.svelte';
  import { GROUP_PLACES_MAX } from '$admin/kit/limits';
  import Choose from '$admin/selling/order-lines/OrderLineChooseDialog.svelte';
  import { word as linesWord } from 'texts:admin-lines';
  import type { Way } from '$admin/shared/tenders/tenders';
  import Tenders from '$admin/shared/tenders/Tenders.svelte';
  import { printer } from '$admin/shared/printing/printer.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import Substitutes from '$admin/subscriptions/packages/DeskSubstituteSeatNotice.svelte';
  import { sumOf } from '$admin/shared/desk/basket';
  import Bill from './Bill.svelte';
  import { unaccompanied } from './companions';
  import { setBuyer, setCustomer } from './customer';
  import Held from './Held.svelte';
  import { LinesOffer } from './lines-offer.svelte';
  import { lifting } from '$admin/shared/desk/overrides';
  import { ticketsIn } from '$admin/shared/desk/places';
  import type { Sale } from './sale.svelte';
  import Answers from './SaleAnswerFields.svelte';
  import Step from './Step.svelte';
  import { countLeftOut } from './linked-reservations';
  import Waiver from './WaiverFields.svelte';
  import { word } from 'texts:admin-desk';

  let { sale, step, headHeight, lastHeight, onremoved, onreserve }: { sale: Sale; step: number; headHeight: number; lastHeight: number; onremoved: () => void; onreserve: () => void } = $props();
  const KEYS = { cash: 'C', register: 'C', card: 'K', gift: 'V', invoice: 'I', free: 'F' };
  let tenders: ReturnType<typeof Tenders> | undefined = $state();
  let name: ReturnType<typeof NameField> | undefined = $state();
  let next: HTMLElement | undefined = $state();
  let paying: HTMLElement | undefined = $state();
  /** In pixels: the last line of the bill, and the least and the usual room for the customer's details to scroll in. */
  const [TOTAL, DETAILS_MIN, DETAILS] = [60, 64, 220];
  let formHeight = $state(0);
  let payingHeight = $state(0);
  let nextHeight = $state(0);
  let billHeight = $state(0);
  let windowHeight = $state(innerHeight);
  /** What is left for the bill and the details while the payment and the button stay on the screen. */
  const room = $derived(windowHeight - headHeight - lastHeight - nextHeight - (sale.ready ? payingHeight : 0));
  const isRoomy = $derived(room >= TOTAL + DETAILS_MIN);
  const billShown = $derived(Math.min(billHeight, Math.max(TOTAL, room - DETAILS)));
  let naming = $state(false);
  let typedOffer: { hasUnseenOffer: () => Promise<boolean> } | undefined = $state();
  let isAdding = $state(false);
  // svelte-ignore state_referenced_locally
  const linesOffer = new LinesOffer(sale);
  /** In a members' presale, somebody has to join before any seats can be found for them. */
  const mayJoinFirst = $derived(sale.isJoining || (sale.overrides.includes('before_sale') && !!sale.desk.showtime.presales?.some(({ scheme }) => scheme)));
  const offer = $derived(sale.ready || mayJoinFirst ? linesOffer.current : undefined);
  const { hold, payment, ready } = $derived(sale);
  const tickets = $derived(sumOf(sale.items.map((item) => ticketsIn(item.hold))));
  const kind = $derived(sale.items.every((item) => item.hold.package?.pass) ? '.pass' : sale.items.every((item) => item.hold.package) ? '.season' : printer().afterSale ? '.print' : '');
  const seasonHolds = $derived(sale.items.filter((item) => item.hold.package && !item.hold.package.pass && !item.isRenewal).map((item) => item.hold));
  const asked = $derived(sale.questions.byEvent);
  const sellText = $derived(word(`desk.${payment.way === 'free' ? 'give' : 'sell'}${kind}`, { n: tickets }));
  const letInText = $derived(word(payment.way === 'free' ? 'desk.give.let_in' : 'desk.sell.let_in'));
  const letsInFirst = $derived(sale.desk.isAtDoor && !!sale.admitsTo);
  const isBlocked = $derived(sale.busy || !sale.total || !!payment.missing || !!sale.obstacle);
  const leftOut = $derived(countLeftOut(sale.items));
  const loneCompanions = $derived(hold ? unaccompanied(sale.offers, hold) : 0);
  const canFind = $derived(!sale.hasOtherCurrency && (sale.tickets > 0 || (!!sale.held && !sale.reservation)));
  const isOverLimit = $derived(['too-many-for-buyer', 'too-many-places'].includes(sale.refused?.code ?? ''));

  /** Says what the clerk can do, in place of the server's English. */
  function adviceOn(problem: Problem): string | undefined {
    const override = lifting(problem);
    if (problem.reason === 'quota-exceeded') return word('desk.quota');
    if (override && sale.overrides.includes(override) && (!ready || override === 'before_sale') && !sale.allowed.includes(override)) return word('desk.override.tick', { option: word(`desk.override.${override}`) });
    if (override === 'group') return word('desk.limit', { max: problem.max ?? GROUP_PLACES_MAX });
    return isOverLimit ? '' : undefined;
  }

  // The total of several dates arrives after the hold, and the field for cash only appears with it.
  let focusedFor: typeof hold = $state.raw();
  $effect(() => {
    if (!hold) [naming, focusedFor] = [false, undefined];
    else if (hold !== focusedFor) {
      if (sale.total) focusedFor = hold;
      void tick().then(async () => {
        // New prices can arrive while the clerk is typing who the customer is.
        const isNaming = document.activeElement?.matches('[role=combobox], [type=tel], [type=email]');
        if (!isNaming) await tenders?.focus();
        // The focus scrolls further than it has to. A member's prices arrive after they were picked, and must be seen too.
        if (hold === sale.repriced || (!isNaming && isPinned())) showFromTop();
      });
    }
  });
  /** On a phone, the payment scrolls like everything else. */
  const isPinned = () => !!paying && getComputedStyle(paying).position === 'sticky';
  /** Whatever grows above or below the payment must not hide it. */
  function showPayment(): void {
    if (isPinned()) paying?.scrollIntoView({ block: 'nearest' });
  }
  function showFromTop(): void {
    scrollTo(0, 0);
    showPayment();
  }
  $effect(() => {
    if (formHeight && room) untrack(showPayment);
  });
  $effect(() => {
    if (!sale.refused || sale.refused.reason === 'name-differs') return;
    next?.scrollIntoView({ block: 'nearest' });
    const override = lifting(sale.refused);
    if (override) document.querySelector(`[data-override=${override}]`)?.scrollIntoView({ block: 'nearest' });
  });
  export const focus = () => tenders?.focus();
  export const choose = (way: Way) => sale.busy || tenders?.choose(way, true);
  export function addLines(): void {
    if (!offer || sale.busy) return;
    linesOffer.refresh();
    isAdding = true;
  }
  function closeLines(): void {
    [isAdding, focusedFor] = [false, undefined];
    void focus();
  }
  // The dialog must not come back by itself with the next customer's seats.
  $effect(() => {
    if (!offer) isAdding = false;
  });
  function pick(buyer: Caller): void {
    setBuyer(sale, buyer);
    // The clerk stays with the answers, to see what has become of them.
    if (buyer.answers.length || buyer.toAskAgain?.length) return name?.focus();
    showFromTop();
    void focus();
  }
  async function sell(letsIn: boolean): Promise<void> {
    if (typedOffer && (await typedOffer.hasUnseenOffer())) return;
    if (!sale.busy) sale.letsIn = letsIn;
    void sale.sell();
  }
  function sellToOther(): void {
    [sale.buyer.isOtherPerson, sale.replacesOffer] = [true, undefined];
    void sale.sell();
  }
  export async function askName(): Promise<void> {
    naming = true;
    await tick();
    name?.focus();
  }
</script>

<svelte:window onresize={() => (windowHeight = innerHeight)} />
<form class={['stack', { roomy: isRoomy }]} style:--next-height="{nextHeight}px" style:--bill-height="{billHeight}px" style:--bill-shown="{billShown}px" style:--paying-height="{payingHeight}px" bind:offsetHeight={formHeight} onsubmit={(e) => { e.preventDefault(); void sell(letsInFirst); }}>
  <Step number={3} at={step} title={word('desk.pay')}>
    <button class="button quiet" type="button" onclick={askName}>{word('desk.name')}<kbd aria-hidden="true">N</kbd></button>
  </Step>
  {#if meta('closed').length}<p class="note warn" role="status">{word(meta('closed')[0] === 'date' ? 'desk.date_mismatch' : 'desk.sales_closed')}</p>{/if}
  {#if hold?.places.length}<p class="row held"><Held {hold} /></p>{/if}
  {#each ready ? sale.items : [] as { hold: { id, package: held } } (id)}{#if held}<Substitutes {held} />{/if}{/each}
  {#if loneCompanions}<div class="note warn" role="alert"><p><strong>{word('desk.companion', { n: loneCompanions })}</strong><br />{word('desk.companion.more')}</p></div>{/if}
  {#if sale.expired}
    {@const { title, showtime: { starts_at }, zone } = sale.expired}
    <div class="note warn" role="alert"><p>{word('desk.expired', { title, when: `${dayShort(starts_at, zone)}, ${time(starts_at, zone)}` })}</p></div>
  {/if}
  {#if leftOut}<p class="note small" role="status">{word('desk.left_out', { n: leftOut })}</p>{/if}
  <div class="bill" bind:offsetHeight={billHeight}><Bill {sale} onremove={(item) => { sale.remove(item); onremoved(); }} /></div>
  {#if offer}<button class="button wide" type="button" data-add-lines onclick={addLines}>{word(offer.schemes?.length ? (offer.performances.length ? 'desk.lines.all' : 'desk.lines.membership') : !offer.funds.length ? 'desk.lines.extras' : offer.performances.length ? 'desk.lines' : 'desk.lines.donation')}<kbd aria-hidden="true">X</kbd></button>{/if}
  {#if sale.buyer.customer}
    <Chosen id={sale.buyer.customer} onremove={() => setCustomer(sale)}>
      {#snippet children(customer)}
        {#if sale.member.schemes.length && !customer.memberships?.length}<Former customer={customer.id} />{/if}
        <UseCredit {customer} {payment} onused={focus} />
      {/snippet}
    </Chosen>
  {/if}
  {#if sale.buyer.customer && seasonHolds.length}
    {#await import('$admin/subscriptions/renewal/DeskOpenOfferField.svelte') then { default: OpenOffer }}
      {#key sale.buyer.customer}<OpenOffer buyer={{ customer: sale.buyer.customer }} holds={seasonHolds} onanswer={(replaces) => (sale.replacesOffer = replaces)} />{/key}
    {/await}
  {/if}
  {#if sale.hasLostCredit && !payment.parts.some(({ method }) => method === 'gift')}<p class="note warn" role="alert">{word('desk.credit.lost')}</p>{/if}
  {#if ready}<div class="paying" bind:this={paying} bind:offsetHeight={payingHeight}><Tenders bind:this={tenders} {payment} keys={KEYS} isRestLarge={false} /></div>{/if}
  {#if ready && sale.obstacle}<p class="note warn" role="alert" data-obstacle>{linesWord(`sell.refused.${sale.obstacle}`)}</p>{/if}
  {#if ready && payment.cash && sale.desk.till.current?.required === false && !sale.desk.till.current.till}<p class="note warn small" data-no-till>{word('desk.no_till')}</p>{/if}
  {#if ready && asked.length}<Answers events={asked} isHurried={letsInFirst} />{/if}
  {#if ready}<Waiver {sale} {tickets} />{/if}
  {#if ready && sale.isAllReserved && sale.waiver}<button class="button" type="button" onclick={onreserve}>{word('desk.reserve.save')}</button>{/if}
  {#if naming || (sale.needsName && (ready || !sale.hasSubscription)) || sale.buyer.customer || hasDetails(sale.buyer)}
    <NameField label={say('form.name')} required={sale.needsName} bind:this={name} bind:value={() => sale.buyer.name, (text) => setBuyer(sale, renamed(sale.buyer, text))} onfocus={() => (naming = true)} onpick={(customer) => pick(suggested(sale.buyer, customer))} />
    <label class="field"><span>{say('form.phone')} <span class="dim">{say('optional')}</span></span><input type="tel" maxlength="64" autocomplete="off" bind:value={() => sale.buyer.phone, (text) => setContact(sale.buyer, 'phone', text)} onfocus={() => (naming = true)} /></label>
    <label class="field"><span>{say('form.email')} <span class="dim">{say('optional')}</span></span><input type="email" maxlength="200" autocomplete="off" bind:value={() => sale.buyer.email, (text) => setContact(sale.buyer, 'email', text)} onfocus={() => (naming = true)} /></label>
    <!-- The sale goes to whoever has the typed address, and can replace their offer just the same. -->
    {#if !sale.buyer.customer && !sale.buyer.isOtherPerson && seasonHolds.length}
      {#await import('$admin/subscriptions/renewal/DeskOpenOfferField.svelte') then { default: OpenOffer }}
        <OpenOffer bind:this={typedOffer} buyer={{ email: sale.buyer.email }} holds={seasonHolds} onanswer={(replaces) => (sale.replacesOffer = replaces)} />
      {/await}
    {/if}
    <label class="field"><span>{word('desk.language')}</span><select bind:value={sale.buyer.language}>{#each new Set([...Object.keys(LANGUAGES), sale.buyer.language]) as code (code)}<option value={code}>{languageName(code)}</option>{/each}</select></label>
    <CallerRecord caller={sale.buyer} onanswers={(answers) => (sale.buyer.answers = answers)} />
  {/if}
  {#if sale.lostNote}<p class="note warn" role="alert">{word('desk.note.lost', { note: sale.lostNote })}</p>{/if}
  {#if sale.refused?.reason === 'name-differs'}<WhoIsMeant problem={sale.refused} caller={sale.buyer} onpick={(customer) => pick(meant(sale.buyer, customer))} onother={sellToOther} />{/if}
  <!-- Not `disabled`: the focus would be lost while the request is under way. -->
  <div class="next" class:at-door={letsInFirst} bind:this={next} bind:offsetHeight={nextHeight}>
    {#if sale.refused && sale.refused.reason !== 'name-differs'}<Refusal problem={sale.refused} advice={adviceOn(sale.refused)} />{/if}
    {#if ready}
      <button class="button main big wide" aria-disabled={isBlocked}>{letsInFirst ? letInText : sellText}<kbd class="always" aria-hidden="true">↵</kbd></button>
      {#if sale.admitsTo}<button class="button wide" type="button" aria-disabled={isBlocked} onclick={(e) => e.currentTarget.form?.reportValidity() && sell(!letsInFirst)}>{letsInFirst ? sellText : letInText}</button>{/if}
      {#if isOverLimit}<button class="button wide" type="button" disabled={sale.busy} onclick={() => sale.sell(true)}>{word('desk.beyond')}</button>{/if}
    {:else}
      <button class="button main big wide" form="tickets" aria-disabled={sale.busy || !canFind}>{word(sale.reservation ? 'desk.reserve.save' : sale.held ? 'desk.update' : sale.desk.house.count ? 'desk.find' : 'desk.continue')}<kbd class="always" aria-hidden="true">↵</kbd></button>
      {#if !sale.tickets}<p class="dim small">{word(sale.reservation ? 'desk.reserve.empty' : 'desk.find.hint')}</p>{/if}
    {/if}
  </div>
</form>
{#if isAdding && offer}<Choose {offer} lines={sale.lines} ondone={(lines) => { sale.setLines(lines); closeLines(); }} onno={closeLines} />{/if}

<style>
  form > .note, .next > :global(.note) { margin: 0; }
  @media (height <= 58em) { form { gap: var(--s2); } }
  @media (height <= 58em) and (pointer: fine) {
    .paying :global(.tenders) { gap: var(--s2); }
    .paying :global(.tenders .ways button) { min-block-size: var(--control); }
    .paying :global(.tenders :is(.given input, .change)) { min-block-size: 2.75rem; padding-block: 0; }
    .paying :global(.tenders .change:not(.idle) b) { font-size: 2.125rem; }
  }
  /* Only where the seats are further down the page. */
  @media (width > 50em) { .held { display: none; } }
  .next { display: grid; grid-template-columns: minmax(0, 1fr); gap: var(--s2); }
  /* The button stays on the screen, above the bar with the last sale. */
  @media (width > 50em) and (height > 30em) {
    .next { position: sticky; inset-block-end: var(--last-height); margin-block: var(--s2) calc(-1 * var(--s2)); padding-block: var(--s2); background: var(--card); scroll-margin-block-end: var(--last-height); }
    form > :global(:not(.next)), form > :global(:not(.next) *) { scroll-margin-block: calc(var(--head-height) + 1.5rem) calc(var(--last-height) + var(--next-height) + var(--s1)); }
    .next :global(*) { scroll-margin-block-end: var(--last-height); }
  }
  /* Somebody is waiting, so on a phone the button stays above the bar of the menu. */
  @media (width <= 40em) and (height > 36em) {
    .at-door { position: sticky; inset-block-end: 3.5rem; z-index: 2; padding-block: var(--s2); background: var(--card); }
    form :global(input) { scroll-margin-block-end: calc(var(--next-height) + 4rem); }
  }
  /* The end of the bill and the payment stay under the head while the customer's details scroll. */
  @media (width > 50em) and (height >= 40em) {
    form { --below-bill: calc(var(--head-height) + var(--bill-shown)); }
    .bill, .paying { margin: calc(-1 * var(--s1)); padding: var(--s1); background: var(--card); }
    .roomy .bill { position: sticky; inset-block-start: calc(var(--below-bill) - var(--bill-height)); z-index: 2; }
    .roomy .paying { position: sticky; inset-block-start: var(--below-bill); z-index: 1; }
    form.roomy > .bill ~ :global(:not(.next)), form.roomy > .bill ~ :global(:not(.next) *) { scroll-margin-block-start: var(--below-bill); }
    form.roomy > .paying ~ :global(:not(.next)), form.roomy > .paying ~ :global(:not(.next) *) { scroll-margin-block-start: calc(var(--below-bill) + var(--paying-height) + 1.5rem); }
  }
</style>
