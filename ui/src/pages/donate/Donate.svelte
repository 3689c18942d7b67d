<!-- Donating without buying anything. The payment page leads back here, and from here to the order, which is the receipt. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { client, given, meta, type Schemas } from '../../api/client';
  import { say } from '../../i18n/words.svelte';
  import { linkToPlaced } from '../../lines/buying/placed';
  import { tell } from 'texts:buying';
  import { readFunds } from '../../lines/offers.svelte';
  import { home, houseName } from '../../parts/brand.svelte';
  import ProblemBox from '../../parts/ProblemBox.svelte';
  import Title from '../../parts/Title.svelte';
  import { Work } from '../../parts/work.svelte';
  import { go, here } from '../../router.svelte';
  import DonationForm from './DonationForm.svelte';

  let { id: _ }: { id: string } = $props();
  const query = new URLSearchParams(here.query);
  const organization = $derived(new URLSearchParams(here.query).get('of') ?? meta('house')[0]);
  const placed = query.get('placed');
  const link = placed && linkToPlaced(placed);
  const work = new Work();
  let funds: Schemas['Fund'][] | undefined = $state.raw();
  let options: Schemas['PaymentOptions'] | undefined = $state.raw();

  async function read(): Promise<void> {
    const found = organization ? await readFunds(organization) : [];
    // Only a quote names the currency, and says whether a bank transfer is offered. Any amount does for that.
    const donations = found.slice(0, 1).map(({ id, amounts }) => ({ fund: id, amount: amounts[0] ?? 1_000 }));
    if (donations.length) options = await given(client.POST('/api/v1/payment-options', { body: { donations } }));
    funds = found;
  }
  function start(): void {
    funds = undefined;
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
{:else if funds || work.problem}
  <Title text={tell('donate.title')} />
  <div class="page stack">
    <h1>{tell('donate.title')}</h1>
    {#if funds && options && organization}
      <p class="say">{tell('donate.lead', { house: houseName() })}</p>
      <DonationForm {organization} {funds} {options} />
    {:else if !organization}
      {#await import('../../lines/buying/ChooseHouse.svelte') then { default: ChooseHouse }}
        <ChooseHouse path="/donate" offering="takes_donations" />
      {/await}
    {:else if work.problem && work.problem.status !== 404}
      <ProblemBox problem={work.problem} retry={() => work.do(read)} />
    {:else}
      <p class="say">{tell('donate.none')}</p>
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
