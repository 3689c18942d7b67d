<!-- One's account: signing in, asking for a link, following it, one's sessions, second factor and data. -->
<script lang="ts">
  import { withCampaign } from '$lib/api/campaign';
  import { client, given, type Schemas } from '$lib/api/client';
  import { problemOf } from '$lib/api/problem';
  import { signOut } from '$shop/account/forget-customer';
  import { checkSession } from '$shop/account/session';
  import { day, localZone as zone, time } from '$lib/i18n/format';
  import { say } from '$lib/i18n/words.svelte';
  import Exact from '$lib/components/Exact.svelte';
  import ProblemBox from '$lib/components/ProblemBox.svelte';
  import Title from '$lib/components/Title.svelte';
  import { go, here, leaveTo } from '$lib/navigation/router.svelte';
  import Access from '$shop/account/Access.svelte';
  import Records from '$shop/marketing/CustomerRecordList.svelte';
  import Data from '$shop/account/Data.svelte';
  import { deviceOf } from '$shop/account/device';
  import Passkeys from '$shop/account/Passkeys.svelte';
  import { canBeUsed, sign } from '$shop/account/passkeys';
  import SecondFactor from '$shop/account/SecondFactor.svelte';
  import SignOutElsewhereButton from '$shop/account/SignOutElsewhereButton.svelte';
  import { tell } from 'texts:account';
  import { Work } from '$lib/components/work.svelte';
  import TicketList from '$shop/my-tickets/MyTicketList.svelte';

  let { id: _ }: { id: string } = $props();
  let account: Schemas['Account'] | undefined = $state();
  let sessions: Schemas['Session'][] = $state([]);
  let looked = $state(false);
  const work = new Work();
  let sent = $state('');
  let [email, password, name] = $state(['', '', '']);
  /** What the second factor's app shows: asked for once the password is known to be right. */
  let [asksCode, code] = $state([false, '']);
  let byPasskey = $state(false);
  const link = $derived(/^#(usl_[\w-]+)/.exec(here.hash)?.[1]);
  /** To where whoever signs in goes on; and whether to sign in anew, whoever is signed in already. */
  const next = $derived(new URLSearchParams(here.query).get('next'));
  const again = $derived(new URLSearchParams(here.query).has('again'));
  const isOurs = (path: string) => /^\/(admin|find)(\/|$)/.test(path) || path.startsWith('/oauth/authorize?');
  /** What the link in a letter is for, besides a password: an `invitation`, or another `address`. */
  const purpose = $derived(new URLSearchParams(here.query).get('for'));
  /** Whoever is invited may have an account already. */
  let alone = $state(false);


  let isDeleted = $state(false);
  async function look(): Promise<void> {
    account = (await checkSession()).hasAccount ? await given(client.GET('/api/v1/account')).catch(() => undefined) : undefined;
    sessions = account ? (await given(client.GET('/api/v1/sessions'))).items : [];
    looked = true;
  }
  void look();

  /** Only to pages of ours: nobody is sent on by a link that somebody else made. */
  const goOn = async () => { if (next && isOurs(next)) leaveTo(next === '/find' ? withCampaign(next) : next); else await look(); };
  const enter = () => work.do(async () => {
    byPasskey = false;
    try {
      account = await given(client.POST('/api/v1/sessions', { body: { email: email.trim(), password, ...(asksCode ? { code } : {}) } }));
    } catch (error) {
      code = '';
      if (problemOf(error).code !== 'code-missing') throw error;
      asksCode = true;
      return;
    }
    [password, code, asksCode] = ['', '', false];
    await goOn();
  });
  const unlock = () => work.do(async () => {
    byPasskey = true;
    const credential = await sign(await given(client.POST('/api/v1/sessions/challenge', {})));
    if (!credential) return;
    account = await given(client.POST('/api/v1/sessions/passkey', { body: { credential } }));
    await goOn();
  });
  const ask = () => work.do(async () => {
    await given(client.POST('/api/v1/account/links', { body: { email: email.trim() } }));
    sent = email.trim();
  });
  const follow = () => work.do(async () => {
    const body = alone || purpose === 'address' ? { token: link as string } : { token: link as string, name: name.trim() || null, password };
    await given(client.POST('/api/v1/account/links/follow', { body }));
    [password, name] = ['', ''];
    const wasInvited = purpose === 'invitation';
    go('/account', true);
    if (wasInvited) leaveTo('/admin');
    else await look();
  });
  const end = (session: string) => work.do(async () => {
    await given(client.DELETE('/api/v1/sessions/{session}', { params: { path: { session } } }));
    await look();
  });
  const leave = () => work.do(async () => {
    await signOut(true);
    await look();
  });
  const submit = (run: () => Promise<void>) => (event: SubmitEvent) => { event.preventDefault(); void run(); };
</script>

<Title text={say('account')} />
<h1>{say('account')}</h1>
{#if isDeleted && !account}<p class="note" role="status">{tell('data.deleted')}</p>{/if}
{#if work.problem?.code === 'sign-in-failed' && asksCode}
  <div class="note bad" role="alert"><h2>{tell('factor.wrong')}</h2><p>{tell('factor.wrong.more')}</p></div>
{:else if work.problem?.code === 'sign-in-failed' && byPasskey}
  <div class="note bad" role="alert"><h2>{tell('passkeys.wrong')}</h2><p>{tell('passkeys.wrong.more')}</p></div>
{:else if work.problem?.code === 'sign-in-failed'}
  <div class="note bad" role="alert"><h2>{tell('account.wrong')}</h2><p>{tell('account.wrong.more')}</p></div>
{:else if work.problem && link && work.problem.status === 404}
  <div class="note bad" role="alert"><h2>{tell('account.gone')}</h2><p>{tell('account.gone.more')}</p></div>
{:else if link && work.problem?.status === 401}
  <div class="note bad" role="alert"><p>{tell('link.address.in')}</p></div>
{:else if work.problem?.reason === 'name-required'}
  <div class="note bad" role="alert"><p>{say('form.name.missing')}</p></div>
{:else if work.problem}<ProblemBox problem={work.problem} />{/if}

{#if link && purpose === 'address' && account && work.problem?.status !== 404}
  <p class="say">{tell('link.address', { email: account.email })}</p>
  <form onsubmit={submit(follow)}><button class="button main" disabled={work.busy}>{tell('link.address.do')}</button></form>
{:else if link && purpose !== 'address' && work.problem?.status !== 404}
  <p class="say">{tell(purpose === 'invitation' ? 'link.invited' : 'account.follow')}</p>
  <form class="stack narrow" onsubmit={submit(follow)}>
    {#if !alone}
      <div class="field"><label for="name">{tell('account.name')}</label><input id="name" autocomplete="name" bind:value={name} maxlength="200" /><span class="hint">{tell('account.name.hint')}</span></div>
      <div class="field"><label for="new">{tell('account.new')}</label><input id="new" type="password" autocomplete="new-password" minlength="10" maxlength="256" required bind:value={password} /><span class="hint">{tell('account.new.hint')}</span></div>
    {/if}
    {#if purpose === 'invitation'}<label class="check"><input type="checkbox" bind:checked={alone} /> {tell('account.alone')}</label>{/if}
    <button class="button main" disabled={work.busy}>{tell('account.go')}</button>
  </form>
{:else if account && !again}
  <p class="say">{account.name} · {account.email}</p>
  {#if account.organizations.length || account.operator}<p class="staff"><a class="button" href="/admin">{tell('account.staff')}</a></p>{/if}
  {#if account.second_factor_needed}<div class="note warn" role="status"><p>{tell('factor.needed')}</p></div>{/if}
  <div class="columns"><TicketList /><div class="settings">
  <Records />
  <h2>{tell('account.sessions')}</h2>
  <ul class="plain">
    {#each sessions as one (one.id)}
      <li class="row session">
        <span>{deviceOf(one.device)}<br /><span class="small dim">{day(one.began_at, zone)}, <Exact text={time(one.began_at, zone)} />{#if one.by_link}{' · '}{tell('account.by_link')}{/if}{#if one.current}{' · '}{tell('account.this')}{/if}</span></span>
        {#if one.current}<button class="button small" type="button" disabled={work.busy} onclick={leave}>{tell('account.out')}</button>
        {:else}<button class="button quiet small" type="button" disabled={work.busy} onclick={() => end(one.id)}>{tell('account.end')}</button>{/if}
      </li>
    {/each}
  </ul>
  <SignOutElsewhereButton hasAccount ondone={look} />
  <Passkeys {account} changed={look} />
  <SecondFactor {account} changed={look} />
  <Access changed={look} />
  <Data {account} gone={() => { isDeleted = true; return look(); }} />
  </div></div>
{:else if looked && asksCode}
  <p class="say">{tell('factor.ask')}</p>
  <form class="stack narrow" onsubmit={submit(enter)}>
    <label class="field"><span>{tell('factor.code')}</span><input autocomplete="one-time-code" required bind:value={code} /><span class="hint">{tell('factor.code.hint')}</span></label>
    <button class="button main" disabled={work.busy}>{say('account.in')}</button>
  </form>
{:else if looked}
  {#if link && purpose === 'address'}<p class="say">{tell('link.address.in')}</p>{/if}
  <div class="columns"><form class="stack panel" onsubmit={submit(enter)}>
    <div class="field"><label for="email">{say('account.email')}</label><input id="email" type="email" autocomplete="username" required bind:value={email} /></div>
    <div class="field"><label for="password">{say('account.password')}</label><input id="password" type="password" autocomplete="current-password" required bind:value={password} /></div>
    <button class="button main" disabled={work.busy}>{say('account.in')}</button>
    {#if canBeUsed}<button class="button" type="button" disabled={work.busy} onclick={unlock}>{tell('passkeys.in')}</button>{/if}
  </form>
  {#if !account && purpose !== 'address'}
    <section><h2>{tell('account.none')}</h2>
    <p>{tell('account.none.more')}</p>
    {#if sent}<div class="note" role="status"><p>{tell('account.sent', { email: sent })}</p></div>{/if}
    <form class="stack narrow" onsubmit={submit(ask)}>
      <div class="field"><label for="to">{say('account.email')}</label><input id="to" type="email" autocomplete="email" required bind:value={email} /></div>
      <button class="button" disabled={work.busy}>{tell('account.ask')}</button>
    </form></section>
  {/if}
  </div>
{:else if !work.problem}
  <div class="skeleton" aria-hidden="true"><div></div></div>
{/if}

<style>
  .narrow { max-inline-size: 32rem; }
  form.narrow { margin-block-start: var(--s5); }
  .staff { margin-block-start: var(--s4); }
  .columns { display: grid; grid-template-columns: minmax(0, 1fr); gap: var(--s7) var(--s8); margin-block: var(--s6); }
  @media (min-width: 62rem) { .columns { grid-template-columns: minmax(0, 1fr) minmax(0, 1fr); align-items: start; } }
  .columns :global(h2 + :is(p, ul, ol)) { margin-block-start: var(--s3); }
  .settings > :global(h2:not(:first-child)) { margin-block: var(--s7) var(--s3); }
  .session { justify-content: space-between; padding-block: var(--s3); }
  .check { display: flex; gap: var(--s3); align-items: baseline; }
</style>
