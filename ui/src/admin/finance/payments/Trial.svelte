<!-- A test payment with the test key, and what worked, step by step. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import { Work } from '$lib/components/work.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import FailureCause from '$admin/shared/payments/PaymentFailureCause.svelte';
  import { word } from 'texts:admin-payments';

  let { ready }: { ready: boolean } = $props();
  const STEPS = ['page', 'release', 'decline', 'refund', 'methods'] as const;
  /** Above Stripe's minimum in whatever currency the account is paid out. */
  const AMOUNT = { amount: 1_000, currency: 'EUR' };
  const work = new Work();
  let tried: Schemas['TestPaymentStep'][] = $state.raw([]);
  const outcome = $derived(!tried.length ? undefined : tried.some((step) => step.failure) ? 'failed' : 'passed');

  const run = () => work.do(async () => {
    tried = [];
    tried = (await given(client.POST('/api/v1/stripe/test-payment', { body: { amount: AMOUNT } }))).steps;
  });
</script>

<section class="card" aria-labelledby="stripe-trial" data-trial={outcome}>
  <header><h2 id="stripe-trial">{word('stripe.trial')}</h2></header>
  <ol class="plain todo">
    {#each STEPS as name, n (name)}
      {@const step = tried.find((one) => one.step === name)}
      <li><span class="sign" class:ok={step && !step.failure} class:bad={step?.failure} aria-hidden="true">{!step ? n + 1 : step.failure ? '!' : '✓'}</span>
        <div class="what">{word(`stripe.trial.${name}`)}{#if step?.failure}<FailureCause why={step.failure} />{/if}</div>
        {#if step}<span class="dim small">{word(step.failure ? 'stripe.trial.no' : 'stripe.trial.yes')}</span>{/if}</li>
    {/each}
  </ol>
  <footer class="stack">
    {#if work.problem}<Refusal problem={work.problem} />{/if}
    <p class="row"><button class="button" type="button" disabled={!ready || work.busy} onclick={run}>{word('stripe.trial.do')}</button>
      <span class="dim small" role="status">{word(!ready ? 'stripe.mode.keys' : work.busy ? 'stripe.trial.busy' : `stripe.trial.${outcome ?? 'more'}`)}</span></p>
  </footer>
</section>

<style>
  .what { flex: 1; min-inline-size: 0; overflow-wrap: anywhere; }
</style>
