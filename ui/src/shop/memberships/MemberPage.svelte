<!-- Where the links in members' e-mails lead: their cards, a gift to activate, or the form that sends a new link. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import SignInLinkForm from '$domain/account/SignInLinkForm.svelte';
  import { client, given, meta } from '$lib/api/client';
  import { problemOf } from '$lib/api/problem';
  import { type Member, readHousehold } from '$domain/memberships/membership-api';
  import { claimBasket } from './claim-benefits';
  import { forgetJoined } from '$domain/memberships/joined.svelte';
  import { keepMemberToken, memberToken, memberTokenIn } from '$domain/memberships/proof';
  import { cardsOf, isValid } from '$domain/memberships/presale-rules';
  import { t } from 'texts:members';
  import { brand, home, houseName, ofHouse, wear } from '$lib/components/brand.svelte';
  import ProblemBox from '$lib/components/ProblemBox.svelte';
  import Title from '$lib/components/Title.svelte';
  import { Work } from '$lib/components/work.svelte';
  import { go, here, rename, seatsLink } from '$lib/navigation/router.svelte';
  import MemberCard from './MemberCard.svelte';
  import GiftMembershipActivateForm from './GiftMembershipActivateForm.svelte';

  let { id: _ }: { id: string } = $props();
  const query = new URLSearchParams(here.query);
  const gift = $derived(/^#(ugm_.*)/.exec(here.hash)?.[1]);
  const work = new Work();
  let organization = query.get('of') ?? meta('house')[0];
  let people: Member[] = $state.raw([]);
  let isLoaded = $state(false);
  let isDeadLink = $state(false);
  let hasToken = $state(false);
  const member = $derived(people[0]);
  const cards = $derived(people.flatMap(({ memberships }) => cardsOf(memberships)));

  /** A link that does not work must not replace one that does. */
  async function openLink(token: string): Promise<Member[]> {
    try {
      const found = await given(client.GET('/api/v1/member', { headers: { 'X-Member-Token': token } }));
      keepMemberToken(token);
      forgetJoined(found.organization);
      await claimBasket();
      return await readHousehold(found.organization);
    } catch (error) {
      if (![401, 404].includes(problemOf(error).status)) throw error;
      return [];
    }
  }

  async function read(): Promise<void> {
    const token = memberTokenIn(here.hash);
    // On a site with several organizations, "My tickets" has the cards of them all.
    if (!token && !organization && !memberToken()) return go('/find', true);
    people = token ? await openLink(token) : await readHousehold(organization);
    if (here.path !== '/member') return;
    [isDeadLink, hasToken] = [!!token && !member, !!memberToken()];
    organization = member?.organization ?? organization;
    const show = query.get('show');
    if (member && show && /^\w+$/.test(show)) return go(seatsLink(show), true);
    // The token is removed from the URL, so that sharing the page does not share the membership.
    if (token) rename(here.path + here.query);
    void wear(organization);
    isLoaded = true;
  }
  $effect(() => {
    if (!gift && (here.hash || !untrack(() => isLoaded))) void untrack(() => work.do(read));
  });

  function forget(): void {
    keepMemberToken();
    forgetJoined(organization);
    void work.do(read);
  }
</script>

<div class="page stack">
  {#if gift}
    {#key gift}<GiftMembershipActivateForm token={gift} />{/key}
  {:else if isLoaded || work.problem}
    <Title text={t('members.member.title')} />
    <h1>{t('members.member.title')}</h1>
    {#if work.problem}
      <ProblemBox problem={work.problem} retry={() => work.do(read)} />
    {:else}
      {#if isDeadLink}<p class="note warn" role="alert">{t('members.member.dead')}</p>{/if}
      {#each people as person (person.customer)}
        {#each cardsOf(person.memberships) as card (card.id)}
          <MemberCard {card} member={person} house={houseName()} isReminded={query.get('renew') === card.scheme} />
        {/each}
      {/each}
      {#if people.some(({ packages }) => packages.length) || cards.some(({ state }) => isValid(state))}
        <p>{t(cards.some(({ state }) => isValid(state)) ? 'members.member.device' : 'members.member.subscriber')}</p>
        <p><a class={['button', { main: !query.has('renew') }]} href={home()}>{t('members.member.book')}</a></p>
      {:else if !cards.length}
        {#if member}<p class="say">{t('members.member.none', { email: member.email })}</p>{/if}
        <SignInLinkForm showtime={query.get('show') ?? undefined} />
        {#if brand()?.sells_memberships}<p><a href="/join{ofHouse()}">{t('members.join.title')}</a></p>{/if}
      {/if}
      {#if member && hasToken}
        <p><button class="button quiet small" type="button" onclick={forget}>{t('members.member.forget')}</button></p>
      {/if}
    {/if}
  {:else}
    <div class="skeleton" aria-hidden="true">
      <div></div>
      <div></div>
    </div>
  {/if}
</div>

<style>
  .page {
    max-inline-size: 38rem;
  }
</style>
