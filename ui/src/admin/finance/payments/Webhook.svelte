<!-- What to enter in Stripe's Dashboard so that its webhooks arrive here. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { copy } from '$lib/components/copy';
  import { word } from 'texts:admin-payments';

  let { settings }: { settings: Schemas['StripeSettings'] } = $props();
  const rows = $derived([
    { name: 'url', text: settings.webhook_url },
    { name: 'version', text: settings.webhook_api_version },
    { name: 'events', text: settings.webhook_events.join(', ') },
  ] as const);
  let said = $state('');
  const take = async (name: string, text: string) => (said = word((await copy(text)) ? 'stripe.copied' : 'stripe.copied.not', { name }));
</script>

<section class="card" aria-labelledby="stripe-webhook">
  <header><h2 id="stripe-webhook">{word('stripe.webhook')}</h2><span class="dim small push" role="status">{said}</span></header>
  <div class="in stack">
    <p>{word('stripe.webhook.more')}</p>
    {#each rows as { name, text } (name)}
      {@const label = word(`stripe.webhook.${name}`)}
      <div class="line">
        <span class="dim small">{label}</span>
        <code translate="no" data-webhook={name}>{text}</code>
        <button class="button" type="button" onclick={() => take(label, text)}>{word('stripe.copy')}<span class="vh">: {label}</span></button>
      </div>
    {/each}
  </div>
</section>

<style>
  .line { display: grid; grid-template-columns: minmax(0, 1fr) auto; gap: var(--s1) var(--s3); align-items: start; }
  .line > span { grid-column: 1 / -1; }
  code { padding: var(--s2) var(--s3); background: var(--soft); border-radius: var(--r-control); font-size: var(--t-xs); overflow-wrap: anywhere; user-select: all; }
</style>
