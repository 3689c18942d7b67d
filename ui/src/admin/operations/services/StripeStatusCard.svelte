<!-- Whether this organisation takes card payments through its own Stripe account, which its owners connect. -->
<script lang="ts">
  import { client, given } from '$lib/api/client';
  import { Work } from '$lib/components/work.svelte';
  import { Query } from '$admin/kit/query.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { role } from '$admin/shared/session/session.svelte';
  import type { Standing } from './status-text';
  import ServiceStatusBadge from './ServiceStatusBadge.svelte';
  import { t } from 'texts:admin-services';

  const CONFIG = '[payments]\nown_accounts = true';
  const checking = new Work();
  const stripe = new Query(
    () => role() === 'owner' || undefined,
    () => given(client.GET('/api/v1/stripe')),
  );
  const settings = $derived(stripe.value);
  let hasPassed = $state(false);
  const mode = $derived(settings?.available ? settings.mode : undefined);
  const account = $derived(settings?.accounts.find((one) => one.current && one.mode === mode));
  const standing: Standing = $derived(
    mode
      ? { text: t(`services.stripe.${mode}`), tone: mode === 'live' ? 'ok' : 'warn' }
      : { text: t('services.off'), tone: '' },
  );

  const check = () =>
    checking.do(async () => {
      hasPassed = false;
      stripe.set(await given(client.POST('/api/v1/stripe/check')));
      hasPassed = true;
    });
</script>

<section class="card" id="stripe" aria-labelledby="stripe-title">
  <header>
    <h2 id="stripe-title">{t('services.stripe')}</h2>
    {#if settings}<ServiceStatusBadge {standing} />{/if}
  </header>
  <div class="in stack">
    {#if role() !== 'owner'}<p>{t('services.stripe.owners')}</p>{/if}
    {#if stripe.problem}<Refusal problem={stripe.problem} retry={stripe.reload} />{/if}
    {#if settings}
      {#if !settings.available}
        <p>{t('services.stripe.unavailable')}</p>
        <pre translate="no">{CONFIG}</pre>
      {:else if !account}
        <p>{t('services.stripe.none')}</p>
      {:else}
        <p>
          {t(account.webhook_seen_at ? 'services.stripe.heard' : 'services.stripe.unheard', {
            account: account.account,
          })}
        </p>
      {/if}
      {#if !mode && settings.fallback}<p>{t('services.stripe.fallback', { name: settings.fallback })}</p>{/if}
      {#if checking.problem}<Refusal problem={checking.problem} />{/if}
      {#if settings.available}
        <p class="row">
          {#if account}
            <button class="button" type="button" disabled={checking.busy} onclick={check}>
              {t('services.stripe.check')}
            </button>
          {/if}
          <a class="button" href="/admin/payments">{t(account ? 'services.change' : 'services.stripe.set_up')}</a>
          <span role="status">
            {#if checking.busy}{t('services.trying')}{:else if hasPassed}{t('services.stripe.passed')}{/if}
          </span>
        </p>
      {/if}
    {/if}
  </div>
</section>

<style>
  pre {
    padding: var(--s2) var(--s3);
    border-radius: var(--r-control);
    background: var(--soft);
  }
</style>
