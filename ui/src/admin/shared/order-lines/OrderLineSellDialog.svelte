<!-- Sells without new tickets: extras for the tickets of an order, or a donation, membership or gift voucher by itself. -->
<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import { client, given, type Schemas } from '$lib/api/client';
  import { Once } from '$lib/api/idempotency';
  import { money } from '$lib/i18n/format';
  import { language } from '$lib/i18n/words.svelte';
  import Exact from '$lib/components/Exact.svelte';
  import { Work } from '$lib/components/work.svelte';
  import Confirm from '$admin/kit/Confirm.svelte';
  import {
    additionsTo,
    buyerOf,
    type Caller,
    callerFor,
    getsRecord,
    meant,
    renamed,
    setContact,
    suggested,
  } from '$admin/shared/customers/caller';
  import { type Customer, type Details, pathOf, readCustomer } from '$admin/shared/customers/customer';
  import ChosenCustomerCard from '$admin/shared/customers/ChosenCustomerCard.svelte';
  import CustomerNameField from '$admin/shared/customers/CustomerNameField.svelte';
  import CustomerMatchPicker from '$admin/shared/customers/CustomerMatchPicker.svelte';
  import { boxOfficePayment } from '$admin/shared/tenders/box-office-payment';
  import { Payment } from '$admin/shared/tenders/payment.svelte';
  import Tenders from '$admin/shared/tenders/Tenders.svelte';
  import { OwnTill } from '$admin/shared/tenders/till.svelte';
  import TillNote from '$admin/shared/tenders/TillNote.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import OrderLineFields from './OrderLineFields.svelte';
  import { focusFirstField } from './dialog-focus';
  import { type Offer, readTyped, type Typed } from './line-form';
  import { bodyOf, joinedIn, obstacleOf, totalOf } from './wanted-lines';
  import { t } from 'texts:admin-lines';

  type Props = {
    offer: Offer;
    addsTo?: string;
    customer?: Customer;
    ondone: (order: Schemas['Order']) => void;
    onno: () => void;
  };
  let { offer, addsTo, customer, ondone, onno }: Props = $props();
  const [work, once, till] = [new Work(), new Once(), new OwnTill()];
  let typed: Typed = $state({});
  let donor = $state(untrack(() => callerFor(customer, language())));
  let badges = $state.raw(untrack(() => customer?.memberships));
  const kind = $derived(addsTo ? 'extra' : offer.schemes ? 'membership' : offer.hasGift ? 'gift_voucher' : 'donation');
  const asksContact = $derived(!addsTo && kind !== 'gift_voucher' && !customer);
  const TITLES = {
    extra: 'sell.later',
    donation: 'sell.donation',
    membership: 'sell.membership',
    gift_voucher: 'sell.gift',
  } as const;
  const WAYS = {
    extra: ['cash', 'card', 'gift', 'invoice', 'free'],
    donation: ['cash', 'card'],
    membership: ['cash', 'card', 'gift'],
    gift_voucher: ['cash', 'card', 'transfer'],
  } as const;
  let reason = $state('');
  const { lines, wrong } = $derived(readTyped(offer, typed));
  const payment = new Payment({
    due: () => ({ amount: totalOf(lines), currency: offer.currency }),
    ways: () => WAYS[kind],
    till,
  });
  const isJoining = $derived(joinedIn(lines).length > 0);
  const obstacle = $derived(isJoining && !getsRecord(donor) ? 'member' : obstacleOf(lines, payment));
  const isEmpty = $derived(!lines.some((line) => line.kind === kind));
  const isReady = $derived(!isEmpty && !wrong.length && !obstacle && !payment.missing);
  onMount(focusFirstField);

  function pick(who: Caller, one?: Customer): void {
    [donor, badges] = [who, one?.memberships];
    work.problem = undefined;
  }
  function sellToOther(): void {
    donor.isOtherPerson = true;
    if (isReady) void work.do(sell);
  }
  /** The server leaves a picked customer's record as it is. This comes first, so that their e-mails have an address. */
  async function completeRecord(id: string): Promise<void> {
    const body = additionsTo(await readCustomer(id), donor) as Details;
    if (Object.keys(body).length) await given(client.PATCH('/api/v1/customers/{customer}', { ...pathOf(id), body }));
  }
  async function sell(): Promise<void> {
    if (donor.customer && asksContact) await completeRecord(donor.customer);
    const body: Schemas['OrderBody'] = {
      holds: [],
      adds_to: addsTo,
      ...bodyOf(lines),
      payment: boxOfficePayment(payment),
      buyer: buyerOf(donor),
      customer: donor.customer,
      ...(payment.way === 'free' ? { waiver: { free_places: 0, fees: false, reason: reason.trim() } } : {}),
    };
    ondone(await once.send((headers) => given(client.POST('/api/v1/orders', { headers, body }))));
  }
</script>

<Confirm
  title={t(TITLES[kind])}
  does={t(payment.way === 'free' ? 'sell.give' : kind === 'donation' ? 'sell.donation.do' : 'sell.do')}
  amount={money(payment.total)}
  busy={work.busy}
  ready={isReady}
  onyes={() => work.do(sell)}
  {onno}
>
  <OrderLineFields offer={{ ...offer, badges }} {wrong} bind:typed />
  {#if donor.customer && kind === 'membership'}
    <ChosenCustomerCard
      id={donor.customer}
      onremove={customer ? undefined : () => pick(callerFor(undefined, donor.language))}
    />
  {:else if asksContact}
    <CustomerNameField
      label={t('form.name')}
      required={isJoining}
      bind:value={() => donor.name, (text) => (donor = renamed(donor, text))}
      onpick={(one) => pick(suggested(donor, one), one)}
    />
  {/if}
  {#if asksContact}
    <label class="field">
      <span>{t('form.email')} <span class="dim">{t('optional')}</span></span>
      <input
        type="email"
        maxlength="200"
        autocomplete="off"
        bind:value={() => donor.email, (text) => setContact(donor, 'email', text)}
      />
    </label>
    {#if isJoining}
      <label class="field">
        <span>{t('form.phone')} <span class="dim">{t('optional')}</span></span>
        <input type="tel" maxlength="64" autocomplete="off" bind:value={donor.phone} />
      </label>
    {/if}
  {/if}
  {#if isEmpty}<p class="dim">{t(`${TITLES[kind]}.empty`)}</p>
  {:else}
    <p class="total">
      <span>{t('sell.total')}</span>
      <b class="num" data-total><Exact text={money(payment.way === 'free' ? payment.total : payment.terms.due())} /></b>
    </p>
    <Tenders {payment} />
    {#if payment.way === 'free'}
      <label class="field">
        <span>{t('sell.give.reason')}</span>
        <input required pattern=".*\S.*" maxlength="200" autocomplete="off" bind:value={reason} />
      </label>
    {/if}
    {#if obstacle}<p class="note warn" role="alert">{t(`sell.refused.${obstacle}`)}</p>{/if}
    <p class="small"><TillNote {till} {payment} currency={offer.currency} /></p>
  {/if}
  {#if work.problem?.reason === 'name-differs'}
    <CustomerMatchPicker
      problem={work.problem}
      caller={donor}
      onpick={(one) => pick(meant(donor, one), one)}
      onother={sellToOther}
    />
  {:else if work.problem}<Refusal problem={work.problem} />{/if}
</Confirm>

<style>
  .total {
    display: flex;
    justify-content: space-between;
    align-items: baseline;
    max-inline-size: none;
    font-weight: 600;
  }
  b {
    font-size: 2.125rem;
    line-height: 1.1;
  }
</style>
