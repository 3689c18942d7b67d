<!-- Buying, renewing or giving a membership without tickets. The payment page leads back here, and from here to the order. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { meta } from '../../api/client';
  import { basketItems } from '../../basket/store.svelte';
  import { say } from '../../i18n/words.svelte';
  import { linkToPlaced } from '../../lines/buying/placed';
  import AlreadyJoined from '../../members/AlreadyJoined.svelte';
  import { type Member, type PricedScheme, readMember, readSchemes } from '../../members/api';
  import { hasJoined } from '../../members/joined.svelte';
  import { currentMemberships } from '../../members/rules';
  import { tell } from '../../members/words';
  import { home, ofHouse } from '../../parts/brand.svelte';
  import ProblemBox from '../../parts/ProblemBox.svelte';
  import Title from '../../parts/Title.svelte';
  import { Work } from '../../parts/work.svelte';
  import { go, here } from '../../router.svelte';
  import JoinForm from './JoinForm.svelte';

  let { id: _ }: { id: string } = $props();
  const query = new URLSearchParams(here.query);
  const organization = $derived(new URLSearchParams(here.query).get('of') ?? meta('house')[0]);
  const placed = query.get('placed');
  const link = placed && linkToPlaced(placed);
  const work = new Work();
  let schemes: PricedScheme[] | undefined = $state.raw();
  let member: Member | undefined = $state.raw();
  let wantsAnother = $state(query.has('gift'));
  const isJoined = $derived(!currentMemberships(member).length && !!schemes?.some(({ id }) => hasJoined(id)));
  const hasTickets = $derived(basketItems().some((item) => item.organization === organization));

  async function read(): Promise<void> {
    [schemes, member] = await Promise.all([
      organization ? readSchemes(organization) : [],
      readMember(organization, query.get('customer') ?? undefined).catch(() => undefined),
    ]);
  }
  function start(): void {
    schemes = undefined;
    if (link) go(link, true);
    else if (!placed) void work.do(read);
  }
  // Choosing an organization changes only the query, for which the page is not made anew.
  $effect(() => {
    void organization;
    untrack(start);
  });
</script>

{#if placed && !link}
  {#await import('../../basket/PaymentOutcome.svelte') then { default: PaymentOutcome }}
    <PaymentOutcome token={query.get('payment') ?? ''} buying="lines" />
  {/await}
{:else if schemes || work.problem}
  {@const title = isJoined || member?.memberships.length ? say('nav.join') : tell('join.title')}
  <Title text={title} />
  <div class="page stack">
    <h1>{title}</h1>
    {#if isJoined && organization && !wantsAnother}<AlreadyJoined {organization} />
    {:else}<p>{tell(isJoined ? 'joined' : 'join.already')} <a href="/member{ofHouse()}">{tell('join.card')}</a></p>{/if}
    {#if isJoined && !wantsAnother}
      <p>
        <button class="button quiet small" type="button" onclick={() => (wantsAnother = true)}>
          {tell('joined.another')}
        </button>
      </p>
    {:else if schemes?.length && organization}
      {#if hasTickets && !isJoined && !currentMemberships(member).length}
        <p class="note">{tell('join.basket')} <a href="/basket">{tell('join.basket.go')}</a></p>
      {/if}
      <JoinForm {organization} {schemes} {member} />
    {:else if !organization}
      {#await import('../../lines/buying/ChooseHouse.svelte') then { default: ChooseHouse }}
        <ChooseHouse path="/join" offering="sells_memberships" />
      {/await}
    {:else if work.problem && work.problem.status !== 404}
      <ProblemBox problem={work.problem} retry={() => work.do(read)} />
    {:else}
      <p class="say">{tell('join.none')}</p>
      <p><a class="button quiet" href={home()}>{say('back.programme')}</a></p>
    {/if}
  </div>
{:else}
  <div class="skeleton" aria-hidden="true">
    <div></div>
    <div></div>
  </div>
{/if}

<style>
  .page {
    max-inline-size: 38rem;
  }
</style>
