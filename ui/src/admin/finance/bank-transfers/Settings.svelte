<!-- The bank account that buyers pay into, and how long seats wait for their money. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { client, given, type Schemas } from '$lib/api/client';
  import { say } from '$lib/i18n/words.svelte';
  import { loadProfile } from '$domain/legal/seller';
  import { Work } from '$lib/components/work.svelte';
  import { here } from '$lib/navigation/router.svelte';
  import { shared } from '$admin/kit/money/words';
  import Head from '$admin/shared/navigation/Head.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { isUnnamed } from '$admin/identity/seller/seller-form';
  import { organization, role } from '$admin/shared/session/session.svelte';
  import { currencies } from '$admin/shared/books/currencies';
  import { tell } from 'texts:admin';
  import { inFours } from './credits';
  import { word } from 'texts:admin-bank';

  const work = new Work();
  let account: Schemas['BankAccount'] | undefined = $state();
  let saved = $state(false);
  const readonly = $derived(role() !== 'owner');
  const fields: { iban?: HTMLElement; bic?: HTMLElement } = $state({});
  const wrong = $derived((['iban', 'bic'] as const).find((name) => work.problem?.pointer?.endsWith(`/${name}`)));

  async function likelyHolder(): Promise<string> {
    const { seller, name } = await loadProfile(organization() ?? '');
    return seller?.name ?? (isUnnamed(name) ? '' : name);
  }
  const load = () => work.do(async () => {
    const found = await given(client.GET('/api/v1/bank-account'));
    account = found.iban ? { ...found, iban: inFours(found.iban) } : { ...found, holder: await likelyHolder() };
    if (new URLSearchParams(here.query).has('offer')) account.offered = true;
  });
  onMount(load);

  async function submit(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    if (!account || work.busy) return;
    const body = { ...account, holder: account.holder.trim(), iban: account.iban.trim(), bic: account.bic.trim() };
    saved = false;
    await work.do(() => given(client.PUT('/api/v1/bank-account', { body })));
    saved = !work.problem;
    if (wrong) fields[wrong]?.focus();
  }
</script>

<Head title={word('bank.settings')} back={{ href: '/admin/bank', name: tell('nav.bank') }} />
{#if work.problem && !wrong}<Refusal problem={work.problem} retry={account ? undefined : load} />{/if}
{#if account}
  <form class="stack" onsubmit={submit} oninput={() => (saved = false)}>
    <div class="cols even">
      <section class="card" aria-labelledby="bank-account">
        <header><h2 id="bank-account">{word('bank.account')}</h2></header>
        <div class="in stack">
          <p class="dim">{word(readonly ? 'bank.owners.only' : 'bank.owners.told')}</p>
          <label class="field"><span>{word('bank.holder')}</span><input {readonly} required maxlength="70" autocomplete="organization" bind:value={account.holder} /><span class="hint">{word('bank.holder.hint')}</span></label>
          <label class="field"><span>IBAN</span><input {readonly} required maxlength="42" autocomplete="off" autocapitalize="characters" spellcheck="false" aria-invalid={wrong === 'iban'} bind:this={fields.iban} bind:value={account.iban} />{#if wrong === 'iban'}<span class="wrong" role="alert">{word('bank.iban.wrong')}</span>{/if}</label>
          <div class="fields">
            <label class="field"><span>BIC <span class="dim">{say('optional')}</span></span><input {readonly} maxlength="14" autocomplete="off" autocapitalize="characters" spellcheck="false" aria-invalid={wrong === 'bic'} bind:this={fields.bic} bind:value={account.bic} />{#if wrong === 'bic'}<span class="wrong" role="alert">{word('bank.bic.wrong')}</span>{/if}</label>
            <label class="field"><span>{word('bank.currency')}</span><select bind:value={account.currency}>{#each currencies(account.currency) as { code, name } (code)}<option value={code}>{code} · {name}</option>{/each}</select></label>
          </div>
        </div>
      </section>
      <section class="card" aria-labelledby="bank-terms">
        <header><h2 id="bank-terms">{word('bank.terms')}</h2></header>
        <div class="in stack">
          <label class="check"><input type="checkbox" bind:checked={account.offered} />{word('bank.offered')}</label>
          <div class="fields">
            <label class="field"><span>{word('bank.days')}</span><input type="number" required min="1" max="60" bind:value={account.days} /><span class="hint">{word('bank.days.hint')}</span></label>
            <label class="field"><span>{word('bank.grace')}</span><input type="number" required min="0" max="14" bind:value={account.grace_days} /><span class="hint">{word('bank.grace.hint')}</span></label>
          </div>
          <label class="field"><span>{word('bank.share')}</span><input type="number" required min="1" max="100" bind:value={account.share} /><span class="hint">{word('bank.share.hint')}</span></label>
          {#if account.days}<p>{word('bank.terms.sum', { n: account.days + account.grace_days })}</p>{/if}
        </div>
      </section>
    </div>
    <p class="row"><button class="button main" aria-disabled={work.busy}>{shared('books.save')}</button><span class="dim" role="status">{saved ? word(account.offered ? 'bank.saved.on' : 'bank.saved.off') : ''}</span></p>
  </form>
{:else if !work.problem}
  <div class="skeleton" aria-hidden="true"><div></div></div>
{/if}
