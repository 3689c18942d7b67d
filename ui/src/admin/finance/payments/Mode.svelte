<!-- Where new online payments go, and the switch between test and live. Every switch is asked about first. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import { Work } from '$lib/components/work.svelte';
  import Confirm from '$admin/kit/Confirm.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { organization } from '$admin/shared/session/session.svelte';
  import { method } from '$admin/shared/payments/method';
  import { word } from 'texts:admin-payments';

  type Choice = Schemas['StripeMode'] | 'off';
  let { settings, onchange }: { settings: Schemas['StripeSettings']; onchange: (now: Schemas['StripeSettings']) => void } = $props();
  const CHOICES: Choice[] = ['off', 'test', 'live'];
  const work = new Work();
  let asks: Choice | undefined = $state();

  const now: Choice = $derived(settings.mode ?? 'off');
  const accountOf = (choice: Choice) => settings.accounts.find((account) => account.current && account.mode === choice);
  const meaning = (choice: Choice) => word(choice === 'off' && !settings.fallback ? 'stripe.means.none' : `stripe.means.${choice}`);

  async function change(): Promise<void> {
    const mode = asks && asks !== 'off' ? asks : null;
    await work.do(async () => {
      onchange(await given(client.PUT('/api/v1/stripe/mode', { body: { mode } })));
      await method.load(organization() ?? '');
    });
    asks = undefined;
  }
</script>

{#if work.problem}<Refusal problem={work.problem} />{/if}
<section class="card" aria-labelledby="stripe-mode">
  <header><h2 id="stripe-mode">{word('stripe.mode')}</h2></header>
  <ul class="plain todo">
    {#each CHOICES as choice (choice)}
      <li data-mode={choice}>
        <span class="what"><b>{word(`stripe.mode.${choice}`)}</b><br /><span class="dim small">{meaning(choice)}</span></span>
        {#if choice === now}<span class="tag" class:ok={choice === 'live'} class:warn={choice === 'test'}>{word('stripe.mode.now')}</span>
        {:else if choice === 'off' || accountOf(choice)}<button class="button" type="button" onclick={() => (asks = choice)}>{word(`stripe.switch.${choice}`)}</button>
        {:else}<span class="dim small">{word('stripe.mode.keys')}</span>{/if}
      </li>
    {/each}
  </ul>
</section>
{#if asks}
  <Confirm title={word(`stripe.switch.${asks}.sure`)} does={word(`stripe.switch.${asks}`)} busy={work.busy} onyes={change} onno={() => (asks = undefined)}>
    <p><strong>{meaning(asks)}</strong></p>
    {#if now === 'test' && settings.test_sales}<p class="note warn" data-test-sales>{word('stripe.switch.voids', { n: settings.test_sales })}</p>{/if}
    <p>{word(now === 'test' ? 'stripe.switch.earlier.test' : 'stripe.switch.earlier')}</p>
    {#if asks === 'live'}<p>{word('stripe.switch.check')}</p>{/if}
  </Confirm>
{/if}

<style>
  li { flex-wrap: wrap; }
  .what { flex: 1 1 16rem; min-inline-size: 0; }
</style>
