<!-- The secret key and the webhook secret of one mode. They are sent once and never shown again. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import Exact from '$lib/components/Exact.svelte';
  import { Work } from '$lib/components/work.svelte';
  import { dateTime } from '$admin/kit/time/days';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { word } from 'texts:admin-payments';

  type Props = { mode: Schemas['StripeMode']; account: Schemas['StripeAccount'] | undefined; onchange: (now: Schemas['StripeSettings']) => void };
  let { mode, account, onchange }: Props = $props();
  const work = new Work();
  let key = $state('');
  let secret = $state('');
  let saved = $state(false);
  const needsBoth = $derived(!account?.readable);

  function submit(event: SubmitEvent): void {
    event.preventDefault();
    saved = false;
    void work.do(async () => {
      onchange(await given(client.POST('/api/v1/stripe/keys', { body: { mode, secret_key: key, webhook_secret: secret } })));
      [key, secret, saved] = ['', '', true];
    });
  }
</script>

<section class="card" aria-labelledby="stripe-{mode}" data-keys={mode}>
  <header><h2 id="stripe-{mode}">{word(`stripe.keys.${mode}`)}</h2><span class="tag push" class:ok={account?.readable}>{word(account?.readable ? 'stripe.keys.there' : 'stripe.keys.none')}</span></header>
  <form class="in stack" onsubmit={submit} oninput={() => (saved = false)}>
    {#if account}
      {#if !account.readable}<div class="note bad"><p>{word('stripe.keys.unreadable')}</p></div>{/if}
      <dl class="pairs">
        <dt>{word('stripe.account')}</dt><dd><Exact text={account.account} /></dd>
        <dt>{word('stripe.keys.at')}</dt><dd>{dateTime(account.saved_at)}</dd>
        <dt>{word('stripe.webhook')}</dt><dd data-heard={!!account.webhook_seen_at}>{account.webhook_seen_at ? word('stripe.heard', { when: dateTime(account.webhook_seen_at) }) : word('stripe.heard.not')}</dd>
      </dl>
    {/if}
    <label class="field"><span>{word('stripe.key')}</span><input type="password" autocomplete="new-password" maxlength="255" placeholder="sk_{mode}_…" required={needsBoth || !secret} bind:value={key} /></label>
    <label class="field"><span>{word('stripe.secret')}</span><input type="password" autocomplete="new-password" maxlength="255" placeholder="whsec_…" required={needsBoth} bind:value={secret} /></label>
    <p class="dim small">{word(needsBoth ? 'stripe.keys.hint' : 'stripe.keys.hint.again')}</p>
    {#if work.problem}<Refusal problem={work.problem} />{/if}
    <p class="row"><button class="button" class:main={!!(key || secret)} disabled={work.busy}>{word(`stripe.save.${mode}`)}</button><span class="dim" role="status">{saved ? word('stripe.saved') : ''}</span></p>
  </form>
</section>

<style>
  dd { margin: 0; overflow-wrap: anywhere; }
</style>
