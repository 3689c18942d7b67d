<!-- An organization's own Stripe account: where new payments go, the keys of both modes, the webhook, and a test payment. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import Exact from '$lib/components/Exact.svelte';
  import Head from '$admin/shared/navigation/Head.svelte';
  import { Query } from '$admin/kit/query.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import AlertWatcher from './PaymentAlertWatcher.svelte';
  import Keys from './Keys.svelte';
  import Mode from './Mode.svelte';
  import Trial from './Trial.svelte';
  import Webhook from './Webhook.svelte';
  import { word } from 'texts:admin-payments';

  let { id: _ }: { id: string } = $props();
  const EVERY_MS = 5_000;
  // The first webhook arrives by itself, some seconds after a payment.
  const stripe = Query.of(() => given(client.GET('/api/v1/stripe')), { everyMs: EVERY_MS, isPaused: (): boolean => !settings?.accounts.some((account) => account.current && !account.webhook_seen_at) });
  const { value: settings, problem } = $derived(stripe);
  const current = (mode: Schemas['StripeMode']) => settings?.accounts.find((account) => account.current && account.mode === mode);
  const former = $derived(settings?.accounts.filter((account) => !account.current) ?? []);
  const onchange = (now: Schemas['StripeSettings']) => stripe.set(now);
</script>

<Head title={word('stripe')} sub={word('stripe.more')} />
{#if problem}<Refusal {problem} retry={stripe.reload} />{/if}
{#key settings?.mode}<AlertWatcher />{/key}
{#if settings}
  <div class="stack" data-stripe={settings.mode ?? 'off'}>
    {#if !settings.available}
      <div class="note warn"><h2>{word('stripe.unavailable')}</h2><p>{word('stripe.unavailable.more')}</p><p><code translate="no">payments.own_accounts = true</code></p></div>
    {/if}
    {#if settings.available || settings.mode}<Mode {settings} {onchange} />{/if}
    {#if settings.available}
      <Webhook {settings} />
      <div class="cols even">
        <div class="stack"><Keys mode="test" account={current('test')} {onchange} /><Trial ready={!!current('test')} /></div>
        <Keys mode="live" account={current('live')} {onchange} />
      </div>
    {/if}
    {#if former.length}
      <section class="card" aria-labelledby="stripe-former">
        <header><h2 id="stripe-former">{word('stripe.former')}</h2></header>
        <div class="in stack">
          <p class="dim">{word('stripe.former.more')}</p>
          <ul class="plain">{#each former as { account, mode } (account + mode)}<li><Exact text={account} /> <span class="tag">{word(`stripe.mode.${mode}`)}</span></li>{/each}</ul>
        </div>
      </section>
    {/if}
  </div>
{:else if !problem}
  <div class="skeleton" aria-hidden="true"><div></div></div>
{/if}
