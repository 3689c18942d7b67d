<!-- An organization's gift vouchers: buying one, and looking up what is left on one. The payment page leads back here, and
     from here to the order. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { client, given, type Schemas } from '$lib/api/client';
  import { type Problem, problemOf } from '$lib/api/problem';
  import { say } from '$lib/i18n/words.svelte';
  import { linkToPlaced } from '$shop/order-lines/buying/placed-order';
  import { home, wear } from '$lib/components/brand.svelte';
  import ProblemBox from '$lib/components/ProblemBox.svelte';
  import Title from '$lib/components/Title.svelte';
  import { tell } from '$shop/payments/words';
  import { go, here } from '$lib/navigation/router.svelte';
  import Balance from './Balance.svelte';
  import Buy from './Buy.svelte';

  let { id }: { id: string } = $props();
  let offer: Schemas['GiftShopOffer'] | undefined = $state.raw();
  let problem: Problem | undefined = $state.raw();
  const placed = $derived(new URLSearchParams(here.query).get('placed'));
  const link = $derived(placed && linkToPlaced(placed));

  async function load(): Promise<void> {
    problem = undefined;
    try {
      [offer] = await Promise.all([given(client.GET('/api/v1/organizations/{organization}/gift-shop', { params: { path: { organization: id } } })), wear(id)]);
    } catch (error) {
      problem = problemOf(error);
    }
  }
  onMount(() => (link ? go(link, true) : void load()));
</script>

{#if placed && !link}
  {#await import('$shop/basket/PaymentOutcomeView.svelte') then { default: PaymentOutcome }}<PaymentOutcome token={new URLSearchParams(here.query).get('payment') ?? ''} buying="gift" />{/await}
{:else if offer || problem}
  <Title text={say('gifts')} />
  <h1>{say('gifts')}</h1>
  {#if offer}
    <p class="say">{tell('shop.lead', { house: offer.name })}</p>
    <Buy organization={id} {offer} />
  {:else if problem?.status === 404}
    <p class="say">{tell('shop.none')}</p>
    <p><a class="button quiet" href={home()}>{say('back.programme')}</a></p>
  {:else if problem}<ProblemBox {problem} retry={load} />{/if}
  <Balance organization={id} />
{:else}
  <div class="skeleton" aria-hidden="true"><div></div><div></div></div>
{/if}
