<!-- The page for an order without tickets. The payment page leads back here, and from here to the order. -->
<script lang="ts">
  import { type Snippet, untrack } from 'svelte';
  import { meta } from '$lib/api/client';
  import { t } from 'texts:base';
  import { home } from '$lib/components/brand.svelte';
  import ProblemBox from '$lib/components/ProblemBox.svelte';
  import Title from '$lib/components/Title.svelte';
  import { Work } from '$lib/components/work.svelte';
  import { go, here } from '$lib/navigation/router.svelte';
  import { linkToPlaced } from './placed-order';

  type Props = {
    offering: 'takes_donations' | 'sells_memberships';
    title: string;
    /** What the page says if nothing is offered. */
    none: string;
    /** Reads what the child needs, and says whether anything is offered. */
    read: (organization: string | undefined) => Promise<boolean>;
    lead?: Snippet<[string | undefined]>;
    children: Snippet<[string]>;
  };
  let { offering, title, none, read, lead, children }: Props = $props();
  const query = new URLSearchParams(here.query);
  const organization = $derived(new URLSearchParams(here.query).get('of') ?? meta('house')[0]);
  const placed = query.get('placed');
  const link = placed && linkToPlaced(placed);
  const work = new Work();
  let isOffered: boolean | undefined = $state();

  function start(): void {
    isOffered = undefined;
    if (link) go(link, true);
    else if (!placed) void work.do(async () => (isOffered = await read(organization)));
  }
  // Choosing an organization changes only the query, for which the page is not made anew.
  $effect(() => {
    void organization;
    untrack(start);
  });
</script>

{#if placed && !link}
  {#await import('$shop/basket/PaymentOutcomeView.svelte') then { default: PaymentOutcome }}
    <PaymentOutcome token={query.get('payment') ?? ''} buying="lines" />
  {/await}
{:else if isOffered !== undefined || work.problem}
  <Title text={title} />
  <div class="page stack">
    <h1>{title}</h1>
    {@render lead?.(organization)}
    {#if !organization}
      {#await import('./OrganizationPicker.svelte') then { default: ChooseHouse }}
        <ChooseHouse path={here.path} {offering} />
      {/await}
    {:else if isOffered}
      {@render children(organization)}
    {:else if work.problem && work.problem.status !== 404}
      <ProblemBox problem={work.problem} retry={start} />
    {:else}
      <p class="say">{none}</p>
      <p><a class="button quiet" href={home()}>{t('back.programme')}</a></p>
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
