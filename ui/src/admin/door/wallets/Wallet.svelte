<!-- One wallet: what is saved, what is wrong with it, and the form for new credentials. Keys are never shown again. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Schemas } from '$lib/api/client';
  import { now } from '$lib/api/now.svelte';
  import Exact from '$lib/components/Exact.svelte';
  import { Work } from '$lib/components/work.svelte';
  import Confirm from '$admin/kit/Confirm.svelte';
  import { dateTime } from '$admin/kit/time/days';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { word } from 'texts:admin-wallets';

  type Name = Schemas['WalletName'];
  type Props = { name: Name; wallet: Schemas['Wallet'] | null | undefined; save: (form: FormData) => Promise<void>; remove: (name: Name) => Promise<void>; children: Snippet };
  let { name, wallet, save, remove, children }: Props = $props();
  const WARNED_MS = 30 * 86_400_000;
  const work = new Work();
  let saved = $state(false);
  let asks = $state(false);
  const left = $derived(wallet?.expires_at ? Date.parse(wallet.expires_at) - now() : Infinity);
  const isOn = $derived(!!wallet?.issuer && left > 0);

  function submit(event: SubmitEvent & { currentTarget: HTMLFormElement }): void {
    event.preventDefault();
    const form = event.currentTarget;
    saved = false;
    void work.do(async () => {
      await save(new FormData(form));
      form.reset();
      saved = true;
    });
  }
  function turnOff(): void {
    [asks, saved] = [false, false];
    void work.do(() => remove(name));
  }
</script>

<section class="card" aria-labelledby="wallet-{name}" data-wallet={name}>
  <header><h2 id="wallet-{name}">{word(`wallets.${name}`)}</h2><span class="tag push" class:ok={isOn}>{word(isOn ? 'wallets.on' : 'wallets.off')}</span></header>
  <form class="in stack" onsubmit={submit} oninput={() => (saved = false)}>
    {#if wallet}
      {#if !wallet.issuer}<div class="note bad"><p>{word('wallets.unreadable')}</p></div>{/if}
      {#if left <= 0}<div class="note bad"><p>{word('wallets.expired')}</p></div>{:else if left < WARNED_MS}<div class="note warn"><p>{word('wallets.expiring')}</p></div>{/if}
      {#if wallet.trouble}<div class="note warn"><p>{word('wallets.trouble')}</p><p lang="en">{wallet.trouble}</p></div>{/if}
      <dl class="pairs">
        {#if wallet.issuer}<dt>{word(`wallets.${name}.issuer`)}</dt><dd><Exact text={wallet.issuer} /></dd>{/if}
        {#if wallet.account}<dt>{word(`wallets.${name}.account`)}</dt><dd><Exact text={wallet.account} /></dd>{/if}
        {#if wallet.expires_at}<dt>{word('wallets.expires')}</dt><dd>{dateTime(wallet.expires_at)}</dd>{/if}
        <dt>{word('wallets.saved.at')}</dt><dd>{dateTime(wallet.saved_at)}</dd>
      </dl>
    {/if}
    <p class="dim small">{word(`wallets.${name}.hint`)}</p>
    {@render children()}
    {#if work.problem}<Refusal problem={work.problem} />{/if}
    <p class="row">
      <button class="button" disabled={work.busy}>{word(wallet ? 'wallets.replace' : 'wallets.save')}</button>
      {#if wallet}<button class="button quiet" type="button" disabled={work.busy} onclick={() => (asks = true)}>{word('wallets.remove')}</button>{/if}
      <span class="dim" role="status">{saved ? word('wallets.saved') : ''}</span>
    </p>
  </form>
</section>
{#if asks}
  <Confirm title={word('wallets.remove.sure', { name: word(`wallets.${name}`) })} does={word('wallets.remove')} grave onyes={turnOff} onno={() => (asks = false)}><p>{word('wallets.remove.more')}</p></Confirm>
{/if}

<style>
  dd { margin: 0; overflow-wrap: anywhere; }
</style>
