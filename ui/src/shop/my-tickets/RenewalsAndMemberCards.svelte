<!-- What the people with an address have besides orders: renewals to answer, and members' cards. -->
<script lang="ts">
  import type { OwnRecord } from '$shop/account/session';
  import { client, given } from '$lib/api/client';
  import { localZone } from '$lib/i18n/format';
  import { type Member, readHousehold } from '$domain/memberships/membership-api';
  import { memberToken } from '$domain/memberships/proof';
  import { cardsOf } from '$domain/memberships/presale-rules';
  import { t } from 'texts:members';
  import { brandOf } from '$lib/components/brand.svelte';
  import RenewalInvitationNotice from '$shop/subscriptions/RenewalInvitationNotice.svelte';
  import MemberCard from '$shop/memberships/MemberCard.svelte';

  /** `offered` has the codes of the renewals that a season ticket on the page leads to already. */
  let { records, offered }: { records: OwnRecord[]; offered: string[] } = $props();
  const ANSWERABLE = ['open', 'moving', 'waiting', 'impossible'];
  /** A couple may each have a renewal of the same subscription. */
  function titleOf({ organization, details }: OwnRecord, { package_name }: { package_name: string }): string {
    const isShared = records.filter((record) => record.organization === organization).length > 1;
    return isShared ? `${package_name} (${details.name})` : package_name;
  }
  const renewals = $derived(
    records
      .flatMap((record) => record.seat_rights.map((right) => ({ ...right, package_name: titleOf(record, right) })))
      .filter(({ state, code }) => ANSWERABLE.includes(state) && !offered.includes(code)),
  );

  /** A member's own link shows their card here too, although it proves nothing else. */
  async function readMembers(of: OwnRecord[]): Promise<Member[]> {
    const read = ({ organization, id: customer }: OwnRecord) =>
      given(client.GET('/api/v1/member', { params: { query: { organization, customer } } })).catch(() => []);
    const found = await Promise.all([...of.map(read), memberToken() ? readHousehold(undefined).catch(() => []) : []]);
    const people = new Map(found.flat().map((member) => [member.customer, member]));
    return [...people.values()].filter(({ memberships }) => memberships.length);
  }
</script>

{#each renewals as renewal (renewal.right)}<RenewalInvitationNotice {renewal} zone={localZone} />{/each}
{#await readMembers(records) then members}
  {#if members.length}
    <section class="stack" data-memberships>
      <h2>{t('members.member.cards')}</h2>
      {#each members as member (member.customer)}
        {#await brandOf(member.organization) then house}
          {#each cardsOf(member.memberships) as card (card.id)}
            <MemberCard {card} {member} house={house?.name ?? ''} isBrief />
          {/each}
        {/await}
      {/each}
    </section>
  {/if}
{/await}

<style>
  section {
    margin-block-end: var(--s6);
  }
</style>
