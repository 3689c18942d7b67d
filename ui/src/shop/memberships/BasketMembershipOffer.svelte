<!-- Offers a membership with the tickets, or shows the one that is being bought. Only the holds say which that is. -->
<script lang="ts">
  import { onMount, tick, untrack } from 'svelte';
  import SignInLinkForm from '$domain/account/SignInLinkForm.svelte';
  import type { Problem } from '$lib/api/problem';
  import type { BasketContents, Line } from '$shop/basket/contents.svelte';
  import BasketOfferDisclosure from '$shop/basket/BasketOfferDisclosure.svelte';
  import { isFinal } from '$shop/basket/quote.svelte';
  import { list, money } from '$lib/i18n/format';
  import { inLanguage } from '$lib/components/brand.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import ProblemBox from '$lib/components/ProblemBox.svelte';
  import { Access } from './access.svelte';
  import AlreadyJoinedNotice from './AlreadyJoinedNotice.svelte';
  import { type Member, type PricedScheme, readHousehold, readSchemes } from '$domain/memberships/membership-api';
  import MembershipBenefitList from './MembershipBenefitList.svelte';
  import BookingMemberPicker from './BookingMemberPicker.svelte';
  import { hasJoined } from '$domain/memberships/joined.svelte';
  import MembershipPrice from './MembershipPrice.svelte';
  import { currentMemberships, savingOn } from '$domain/memberships/presale-rules';
  import { t } from 'texts:members';

  type Props = { contents: BasketContents; lines: Line[]; organization: string; onloaded: () => void };
  let { contents, lines, organization, onloaded }: Props = $props();
  let schemes: PricedScheme[] = $state.raw([]);
  let people: Member[] = $state.raw([]);
  let asksForLink = $state(false);
  let problem: Problem | undefined = $state.raw();
  /** The performances that cannot do without the membership that the buyer wants to remove. */
  let blocked: { scheme: string; lines: Line[]; isPresale: boolean } | undefined = $state.raw();
  let isBusy = $state(false);
  let section: HTMLElement | undefined = $state();

  const singles = $derived(lines.filter(({ hold }) => !hold.package));
  const joined = $derived([...new Set(lines.flatMap(({ hold }) => hold.joining ?? []))]);
  const without = $derived(singles.filter(({ hold }) => !hold.joining));
  const members = $derived(people.filter((person) => currentMemberships(person).length));
  const isPricedForMember = $derived(without.some(({ tickets }) => tickets.some((one) => one.member_benefit)));
  /** A household keeps its choice of whose membership to book with. */
  const isUsedUp = $derived(
    people.length === 1 &&
      members.length === 1 &&
      currentMemberships(members[0]).every((card) => card.visits && !card.visits_left),
  );
  const offered = $derived(
    (members.length && !isUsedUp) || isPricedForMember
      ? []
      : schemes.filter(({ price }) => price.currency === singles[0]?.hold.total.currency),
  );
  const isJoined = $derived(offered.some(({ id }) => hasJoined(id)));
  const saving = (scheme: PricedScheme) =>
    singles.reduce((sum, { hold, show }) => sum + savingOn(scheme, hold, show.event.id), 0);

  onMount(async () => {
    [schemes, people] = await Promise.all([
      readSchemes(organization).catch(() => []),
      readHousehold(organization).catch(() => []),
    ]);
    onloaded();
    // The widget cannot know a member, and any change prices its holds for them. A waitlist's offer is priced already.
    const unpriced = without.filter((line) => !line.isOffer && !line.tickets.some((one) => one.member_benefit));
    if (members.length) for (const line of unpriced) void contents.setJoining(line, '');
  });

  // The member's link may have been opened in another tab, which has priced these holds.
  $effect(() => {
    if (!isPricedForMember || untrack(() => members.length || !schemes.length)) return;
    readHousehold(organization).then(
      (found) => (people = found),
      () => undefined,
    );
  });

  /** The holds that were given the membership unasked. One that refuses it is not asked over and over. */
  let tried: string[] = [];
  let spreading: Promise<void> | undefined;
  $effect(() => {
    const [[scheme], holds] = [joined, without.map(({ hold }) => hold.id)];
    if (!scheme || isBusy || contents.isChanging || holds.every((id) => tried.includes(id))) return;
    tried = holds;
    spreading = untrack(() => add(scheme));
  });

  /** The button that was pressed is gone afterwards, so the focus moves to what has replaced it. */
  async function act(change: () => Promise<unknown>): Promise<void> {
    if (isBusy) return;
    [isBusy, problem] = [true, undefined];
    await spreading;
    await change();
    tried = [];
    isBusy = false;
    await tick();
    (section?.querySelector<HTMLElement>('[data-keep]') ?? section?.querySelector<HTMLElement>('summary, h2'))?.focus();
  }

  async function add(scheme: string): Promise<void> {
    // All changes are queued at once, so that nobody can pay between two of them.
    const refusals = await Promise.all(without.map((line) => contents.setJoining(line, scheme)));
    problem = refusals.find((refusal) => refusal) ?? problem;
  }

  async function remove(scheme: string): Promise<void> {
    const needing: Line[] = [];
    let isPresale = true;
    for (const line of lines.filter(({ hold, isActive }) => isActive && hold.joining === scheme)) {
      // A subscription's hold cannot be changed, and only has a membership for the sake of a presale.
      const refusal = line.season ? { code: 'not-on-sale', status: 409 } : await contents.setJoining(line, '');
      if (refusal && !isFinal(refusal)) problem = refusal;
      else if (refusal && line.isActive) {
        needing.push(line);
        isPresale &&= refusal.code === 'not-on-sale';
      }
    }
    blocked = needing.length ? { scheme, lines: needing, isPresale } : undefined;
    // While the membership stays in the order, all tickets keep its benefits.
    if (blocked) await add(scheme);
  }

  async function release({ scheme, lines: needing }: NonNullable<typeof blocked>): Promise<void> {
    for (const line of needing) {
      if (!(await contents.remove(line))) return;
      new Access({ id: line.item.showtime, organization }).choose({ joining: '' });
      contents.dismiss(line);
    }
    await remove(scheme);
  }
</script>

{#if !joined.length && offered.length}
  <div bind:this={section}>
    <BasketOfferDisclosure
      title={t(isJoined ? 'members.offer.added' : isUsedUp ? 'members.visits.used' : 'members.offer.title')}
      isChosen={isJoined}
    >
      {#if isJoined}<AlreadyJoinedNotice {organization} />{/if}
      {#each offered.filter(({ id }) => !hasJoined(id)) as scheme (scheme.id)}
        {const amount = $derived(saving(scheme))}
        <div class="panel">
          <h2 class="scheme">{inLanguage(scheme.name)} · <MembershipPrice {scheme} /></h2>
          <MembershipBenefitList {scheme} />
          {#if amount}
            <p><strong><Filled text={t('members.offer.saves')} sum={money({ ...scheme.price, amount })} /></strong></p>
          {/if}
          <button class="button small" onclick={() => act(() => add(scheme.id))}>
            {t('members.offer.add', { name: inLanguage(scheme.name) })}
          </button>
        </div>
      {/each}
      {#if !isJoined && !isUsedUp}
        <details bind:open={asksForLink}>
          <summary>{t('members.join.already')}</summary>
          {#if asksForLink}<SignInLinkForm />{/if}
        </details>
      {/if}
      {#if problem}<ProblemBox {problem} />{/if}
    </BasketOfferDisclosure>
  </div>
{:else if joined.length}
  <section class="stack" aria-labelledby="basket-membership" bind:this={section}>
    <h2 id="basket-membership" tabindex="-1">{t('members.offer.added')}</h2>
    {#each joined as id (id)}
      {const scheme = $derived(schemes.find((one) => one.id === id))}
      <div class="panel" data-joining>
        {#if scheme}
          <h3>{inLanguage(scheme.name)} · <MembershipPrice {scheme} /></h3>
          <MembershipBenefitList {scheme} />
        {/if}
        {#if without.length && !contents.isChanging}
          <p class="note warn">
            {t('members.offer.added.some', { titles: list([...new Set(without.map(({ title }) => title))]) })}
          </p>
        {/if}
        <p class="small dim">{without.length ? '' : t('members.offer.added.more')} {t('members.scheme.once')}</p>
        <p class="small">{t(scheme?.tickets_in_all ? 'members.visits.further' : 'members.scheme.further')}</p>
        {#if blocked?.scheme === id}
          {const asked = $derived(blocked)}
          {const titles = $derived(list([...new Set(asked.lines.map(({ title }) => title))]))}
          <div class="note warn" role="alert">
            <p>{t(asked.isPresale ? 'members.offer.needed.presale' : 'members.offer.needed', { titles })}</p>
            <div class="row">
              <button class="button small" data-keep onclick={() => act(async () => (blocked = undefined))}>
                {t('members.offer.keep')}
              </button>
              <button class="button quiet small" onclick={() => act(() => release(asked))}>
                {t('members.offer.release')}
              </button>
            </div>
          </div>
        {:else}
          <div class="row">
            {#if !isBusy && !contents.isChanging && without.length}
              <button class="button small" onclick={() => act(() => add(id))}>{t('members.offer.all')}</button>
            {/if}
            <button class="button quiet small" onclick={() => act(() => remove(id))}>
              {t('members.offer.remove')}
            </button>
          </div>
        {/if}
      </div>
    {/each}
    {#if problem}<ProblemBox {problem} />{/if}
  </section>
{:else}
  <BookingMemberPicker {contents} {lines} {members} />
  {#if members.length && schemes.length && lines.some(({ item }) => !item.renewal)}
    <p class="small"><a href="/join?of={organization}&another">{t('members.offer.another')}</a></p>
  {/if}
{/if}

<style>
  h2 {
    outline: none;
  }
  h3,
  .scheme {
    font-size: var(--t-m);
  }
  p {
    margin-block: var(--s2);
  }
</style>
