<!-- Everything that staff need while a customer is on the phone. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import { rename } from '$lib/navigation/router.svelte';
  import KeptRecordsNotice from '$admin/customers/privacy/KeptRecordsNotice.svelte';
  import Head from '$admin/shared/navigation/Head.svelte';
  import ReplaceLinkButton from '$admin/shared/customers/ReplaceLinkButton.svelte';
  import { readSchemes } from '$admin/shared/subscriptions/read-memberships';
  import Loaded from '$admin/kit/Loaded.svelte';
  import { Query } from '$admin/kit/query.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import CustomerSeatRightList from '$admin/subscriptions/renewal/CustomerSeatRightList.svelte';
  import { may } from '$admin/shared/session/session.svelte';
  import SeasonTicketList from '$admin/subscriptions/packages/SeasonTicketList.svelte';
  import AccessNeedsNotice from '$admin/shared/customers/AccessNeedsNotice.svelte';
  import CustomerBalanceCard from './CustomerBalanceCard.svelte';
  import MembershipBadges from '$admin/shared/customers/MembershipBadges.svelte';
  import type { Bookings } from '$admin/shared/customers/bookings';
  import CustomerChooseDialog from '$admin/shared/customers/CustomerChooseDialog.svelte';
  import CustomerConsentCard from './CustomerConsentCard.svelte';
  import {
    contactLine,
    type Customer,
    customerName,
    numberText,
    pathOf,
    type Profile,
  } from '$admin/shared/customers/customer';
  import CustomerDuplicateButtons from './CustomerDuplicateButtons.svelte';
  import CustomerEditDialog from '$admin/shared/customers/CustomerEditDialog.svelte';
  import CustomerHistoryCard from './CustomerHistoryCard.svelte';
  import HouseholdCard from './HouseholdCard.svelte';
  import CustomerMergeDialog from './CustomerMergeDialog.svelte';
  import PersonalDataCard from './PersonalDataCard.svelte';
  import CustomerVisitsCard from './CustomerVisitsCard.svelte';
  import { t } from 'texts:admin+admin-customers';

  let { id }: { id: string } = $props();
  const DUPLICATES_SHOWN = 2;
  const back = { href: '/admin/customers', name: t('nav.customers') };
  /** A merged record leads to the customer that it is part of. */
  let mergedInto: string | undefined;
  let other: Customer | undefined = $state.raw();
  let asks: 'edit' | 'merge' | undefined = $state();
  let erasure: Schemas['Erasure'] | undefined = $state.raw();
  let bookings: Bookings | undefined = $state.raw();

  const page = Query.of(async () => {
    const wanted = mergedInto ?? id;
    bookings = undefined;
    const request = client.GET('/api/v1/customers/{customer}', pathOf(wanted));
    // Everything appears at once, so that no notice moves a button from under the pointer.
    const [customer, { response }, duplicates, list, schemes] = await Promise.all([
      given(request),
      request,
      client.GET('/api/v1/customer-duplicates', { params: { query: { customer: wanted } } }),
      client.GET('/api/v1/customers', { params: { query: { limit: 1 } } }),
      readSchemes().catch(() => []),
    ]);
    if (customer.id !== wanted) {
      mergedInto = customer.id;
      if (location.pathname.endsWith(wanted)) rename(`/admin/customer/${customer.id}`);
    }
    const etag = response.headers.get('etag')?.replace(/^W\//, '');
    return { customer, etag, schemes, pairs: duplicates.data?.pairs ?? [], isLinking: !!list.data?.linking };
  });
  const load = page.reload;
  const close = () => (asks = other = undefined);
  const changed = () => load().then(close);
  const saved = (_: Profile, outcome: Bookings) => changed().then(() => (bookings = outcome));
</script>

{#if erasure || page.problem?.status === 404}
  <Head title={t('cus.customer')} {back} />
  <p class="note" role="status">{t(erasure ? 'cus.erased' : 'cus.unknown')}</p>
  {#if erasure}<KeptRecordsNotice found={erasure} />{/if}
{:else if page.value}
  {const { customer, etag, schemes, pairs, isLinking } = $derived(page.value)}
  {const { totals, memberships, tags, emails, phone, postal_address, notes } = $derived(customer)}
  {const facts = $derived([numberText(customer), t('cus.visits.n', { n: totals.visits })])}
  <Head title={customerName(customer)} {back}>
    {#snippet sub()}
      <span class="row">
        <MembershipBadges customer={{ memberships }} />
        {#each tags as tag (tag)}<span class="tag">{tag}</span>{/each}
        {facts.filter(Boolean).join(' · ')}
      </span>
    {/snippet}
    <button class="button" type="button" onclick={() => (asks = 'edit')}>{t('cus.edit')}</button>
    <button class="button" type="button" onclick={() => (asks = 'merge')}>{t('cus.merge')}</button>
    <a class="button main" href="/admin/desk?customer={customer.id}">{t('cus.sell')}</a>
  </Head>
  {#if page.problem}<Refusal problem={page.problem} retry={load} />{/if}
  <div role="status" class={{ vh: !bookings?.count }}>
    {#if bookings?.count}
      <p class={['note', { warn: !bookings.areUpdated }]}>
        {t('cus.saved')}
        {t(bookings.areUpdated ? 'cus.bookings.updated' : 'cus.bookings.kept', { n: bookings.count })}
      </p>
    {/if}
  </div>
  <div class="record">
    <div class="stack">
      <AccessNeedsNotice {customer} />
      {#if isLinking}<p class="note">{t('cus.linking')}</p>{/if}
      {#each pairs.slice(0, DUPLICATES_SHOWN) as pair (pair.customer.id + pair.other.id)}
        {const twin = $derived(pair.other.id === customer.id ? pair.customer : pair.other)}
        <div class="note row">
          <span>
            <strong>{t('cus.duplicate', { name: customerName(twin) })}</strong>
            {t(`cus.reason.${pair.reason}`)}
            <a class="twin" href="/admin/customer/{twin.id}">{contactLine(twin) || customerName(twin)}</a>
          </span>
          <CustomerDuplicateButtons {customer} other={twin} ondone={load} />
        </div>
      {/each}
      <CustomerVisitsCard {customer}>
        <CustomerSeatRightList customer={customer.id} />
        <SeasonTicketList of={{ customer: customer.id }} onchange={load} />
      </CustomerVisitsCard>
      {#if schemes.length}
        {#await import('$admin/subscriptions/memberships/CustomerMembershipList.svelte') then { default: Memberships }}
          <Memberships {customer} {schemes} onchange={load} />
        {/await}
      {/if}
    </div>
    <div class="stack details">
      <section class="slip">
        <h2>{t('cus.contact')}</h2>
        <dl class="pairs">
          {#if customer.salutation}
            <dt>{t('cus.field.salutation')}</dt>
            <dd>{customer.salutation}</dd>
          {/if}
          {#each [['phone', phone], ['emails', emails.join('\n')], ['postal_address', postal_address], ['notes', notes]] as const as [field, text] (field)}
            <dt>{t(`cus.field.${field}`)}</dt>
            <dd>{text || '–'}</dd>
          {/each}
        </dl>
        <div class="row links">
          <ReplaceLinkButton of="customer" id={customer.id} email={emails[0]} owner={customer} ondone={load} />
        </div>
      </section>
      <HouseholdCard {customer} onchange={load} />
      <CustomerBalanceCard {customer} />
      <CustomerConsentCard {customer} onchange={load} />
      {#if may('manage')}<PersonalDataCard
          {customer}
          onerased={(found: Schemas['Erasure']) => (erasure = found)}
        />{/if}
    </div>
    <CustomerHistoryCard {customer} onchange={load} />
  </div>
  {#if asks === 'edit'}
    <CustomerEditDialog {customer} {etag} onstale={load} onsaved={saved} onno={close} />
  {:else if other}
    <CustomerMergeDialog pair={[customer, other]} ondone={changed} onno={close} />
  {:else if asks === 'merge'}
    <CustomerChooseDialog
      title={t('cus.merge.with')}
      does={t('cus.merge.review')}
      except={customer.id}
      onchosen={(chosen) => (other = chosen)}
      onno={close}
    />
  {/if}
{:else}
  {#if page.problem}<Head title={t('cus.customer')} {back} />{/if}
  <Loaded of={page} />
{/if}

<style>
  .record {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--gap);
    align-items: start;
  }
  .links > :global(button) {
    margin-inline-start: calc(-1 * var(--s2));
  }
  .twin {
    display: block;
    overflow-wrap: anywhere;
  }
  dl {
    margin: 0;
  }
  dd {
    white-space: pre-line;
    overflow-wrap: anywhere;
  }
  @media (min-width: 62em) {
    .record {
      grid-template: auto 1fr / minmax(0, 1fr) minmax(19rem, 30%);
    }
    .details {
      grid-row: span 2;
    }
  }
</style>
