<!-- Buying, renewing or giving a membership without tickets. -->
<script lang="ts">
  import { basketItems } from '$shop/basket/store.svelte';
  import { t } from 'texts:members';
  import TicketlessPurchaseLayout from '$shop/order-lines/buying/TicketlessPurchaseLayout.svelte';
  import AlreadyJoinedNotice from './AlreadyJoinedNotice.svelte';
  import { type Member, type PricedScheme, readMember, readSchemes } from '$domain/memberships/membership-api';
  import { hasJoined } from '$domain/memberships/joined.svelte';
  import { currentMemberships } from '$domain/memberships/presale-rules';
  import { ofHouse } from '$lib/components/brand.svelte';
  import { here } from '$lib/navigation/router.svelte';
  import MembershipJoinForm from './MembershipJoinForm.svelte';

  let { id: _ }: { id: string } = $props();
  const query = new URLSearchParams(here.query);
  let schemes: PricedScheme[] = $state.raw([]);
  let member: Member | undefined = $state.raw();
  let wantsAnother = $state(query.has('gift'));
  const isMember = $derived(currentMemberships(member).length > 0);
  const isJoined = $derived(!isMember && schemes.some(({ id }) => hasJoined(id)));
  const title = $derived(isJoined || member?.memberships.length ? t('nav.join') : t('members.join.title'));

  async function read(organization: string | undefined): Promise<boolean> {
    [schemes, member] = await Promise.all([
      organization ? readSchemes(organization) : [],
      readMember(organization, query.get('customer') ?? undefined).catch(() => undefined),
    ]);
    return schemes.length > 0;
  }
</script>

<TicketlessPurchaseLayout offering="sells_memberships" {title} none={t('members.join.none')} {read}>
  {#snippet lead(organization)}
    {#if isJoined && organization && !wantsAnother}<AlreadyJoinedNotice {organization} />
    {:else}<p>
        {t(isJoined ? 'members.joined' : 'members.join.already')}
        <a href="/member{ofHouse()}">{t('members.join.card')}</a>
      </p>{/if}
  {/snippet}
  {#snippet children(organization)}
    {#if isJoined && !wantsAnother}
      <p>
        <button class="button quiet small" type="button" onclick={() => (wantsAnother = true)}>
          {t('members.joined.another')}
        </button>
      </p>
    {:else}
      {#if !isJoined && !isMember && basketItems().some((item) => item.organization === organization)}
        <p class="note">{t('members.join.basket')} <a href="/basket">{t('members.join.basket.go')}</a></p>
      {/if}
      <MembershipJoinForm {organization} {schemes} {member} />
    {/if}
  {/snippet}
</TicketlessPurchaseLayout>
