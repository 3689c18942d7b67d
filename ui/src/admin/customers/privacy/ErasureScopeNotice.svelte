<!-- What an erasure reaches beyond the address that was typed, and what it leaves. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { list, money } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import { readCustomer, startOf } from '$admin/shared/customers/customer';
  import { readRights } from '$admin/subscriptions/renewal/renewal';
  import { readSeasonTickets } from '$admin/shared/subscriptions/subscription';
  import KeptRecordsNotice from './KeptRecordsNotice.svelte';
  import { t } from 'texts:admin-privacy';

  let { found }: { found: Schemas['Erasure'] } = $props();

  /** The warning stands even if the reservations cannot be named. */
  const profileOf = async ({ customer }: Schemas['Erasure']) =>
    customer ? readCustomer(customer).catch(() => undefined) : undefined;

  async function subscribedSeats(customer: string): Promise<string[]> {
    const [tickets, rights] = await Promise.all([readSeasonTickets({ customer }), readRights({ customer })]);
    const active = tickets.filter(({ state }) => state === 'active');
    const offered = rights.filter(({ state }) => ['draft', 'open', 'moving', 'paused'].includes(state));
    return [
      ...active.map(({ package_name, label }) => `${package_name}: ${label}`),
      ...offered.flatMap(({ package_name, seats }) => seats.map(({ label }) => `${package_name}: ${label}`)),
    ];
  }
</script>

{#if found.customer}<p>{t('privacy.record')}</p>{/if}
{#if found.emails.length > 1}<p><strong>{t('privacy.addresses', { emails: list(found.emails) })}</strong></p>{/if}
<p>{t('privacy.reservations')}</p>
{#await profileOf(found) then profile}
  {const reservations = $derived(profile?.next_visits.filter(({ reservation }) => reservation) ?? [])}
  {#if reservations.length}
    <ul>
      {#each reservations as visit (visit)}
        <li><strong>{visit.title}</strong>, <Exact text={startOf(visit)} /></li>
      {/each}
    </ul>
  {/if}
  {#each profile?.memberships ?? [] as { scheme, name } (scheme)}<p>
      <strong>{t('privacy.membership', { name })}</strong>
    </p>{/each}
  {#if profile?.household_members?.length}
    <p>{t('privacy.household', { names: list(profile.household_members.map(({ name }) => name)) })}</p>
  {/if}
{/await}
{#if found.customer}
  {#await subscribedSeats(found.customer) then seats}
    {#if seats.length}
      <p><strong>{t('privacy.subscription')}</strong></p>
      <ul>
        {#each seats as seat, at (at)}<li><Exact text={seat} /></li>{/each}
      </ul>
    {/if}
  {:catch}
    <p>{t('privacy.subscription.any')}</p>
  {/await}
{/if}
{#if found.credit?.length}<p>
    <Filled text={t('privacy.credit')} amount={list(found.credit.map((one) => money(one)))} />
  </p>{/if}
<KeptRecordsNotice {found} />
