<!-- The second factor of one's account: set up with an app, shown, turned off. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import { told } from '$lib/api/problem';
  import { day, localZone as zone } from '$lib/i18n/format';
  import { say } from '$lib/i18n/words.svelte';
  import ProblemBox from '$lib/components/ProblemBox.svelte';
  import { Work } from '$lib/components/work.svelte';
  import { tell } from 'texts:account';

  let { account, changed }: { account: Schemas['Account']; changed: () => Promise<void> } = $props();
  const factor = $derived(account.second_factor);
  let offer: Schemas['SecondFactorOffer'] | undefined = $state.raw();
  let recovery: string[] | undefined = $state.raw();
  let [code, password] = $state(['', '']);
  const work = new Work();

  const doing = (what: () => Promise<void>) => (event?: Event) => { event?.preventDefault(); void work.do(what); };
  const begin = doing(async () => { offer = await given(client.POST('/api/v1/account/second-factor', {})); });
  const take = doing(async () => {
    const answer = await given(client.PUT('/api/v1/account/second-factor', { body: { seed: offer?.seed ?? '', code, password } }));
    [recovery, offer, code, password] = [answer.recovery_codes, undefined, '', ''];
    await changed();
  });
  const stop = doing(async () => {
    await given(client.POST('/api/v1/account/second-factor/remove', { body: { code } }));
    code = '';
    await changed();
  });
</script>

<h2>{tell('factor')}</h2>
{#if work.problem?.code === 'sign-in-failed'}
  <div class="note bad" role="alert"><h3>{tell('factor.wrong')}</h3><p>{tell('factor.wrong.more')}</p></div>
{:else if work.problem?.code === 'rule-violated'}
  <div class="note bad" role="alert"><p>{told(work.problem)}</p></div>
{:else if work.problem}<ProblemBox problem={work.problem} />{/if}
{#if recovery}
  <div class="note good" role="status">
    <h3>{tell('factor.recovery')}</h3><p>{tell('factor.recovery.more')}</p>
    <ul class="plain codes">{#each recovery as one (one)}<li><code>{one}</code></li>{/each}</ul>
    <button class="button small" type="button" onclick={() => (recovery = undefined)}>{tell('factor.kept')}</button>
  </div>
{:else if factor}
  <p>{tell('factor.on', { when: day(factor.set_at, zone), n: factor.recovery_codes_left })}</p>
  <form class="stack narrow" onsubmit={stop}>
    <label class="field"><span>{tell('factor.code')}</span><input autocomplete="one-time-code" required bind:value={code} /><span class="hint">{tell('factor.code.hint')}</span></label>
    <button class="button" disabled={work.busy}>{tell('factor.stop')}</button>
  </form>
{:else if offer}
  <p>{tell('factor.scan')}</p>
  <img class="qr" src="data:image/svg+xml,{encodeURIComponent(offer.qr)}" alt={tell('factor.qr')} />
  <p>{tell('factor.key')}: <code class="key">{offer.secret.replace(/.{4}(?=.)/g, '$& ')}</code></p>
  <form class="stack narrow" onsubmit={take}>
    <label class="field"><span>{tell('factor.code')}</span><input autocomplete="one-time-code" inputmode="numeric" required bind:value={code} /></label>
    <label class="field"><span>{say('account.password')}</span><input type="password" autocomplete="current-password" required bind:value={password} /></label>
    <button class="button main" disabled={work.busy}>{tell('factor.do')}</button>
  </form>
{:else}
  <p>{tell('factor.off')}</p>
  <button class="button" type="button" disabled={work.busy} onclick={begin}>{tell('factor.begin')}</button>
{/if}

<style>
  .narrow { max-inline-size: 32rem; }
  .qr { inline-size: 220px; block-size: 220px; display: block; margin-block: var(--s3); }
  .codes { display: grid; grid-template-columns: repeat(auto-fill, minmax(130px, 1fr)); gap: var(--s2); margin-block: var(--s3); }
  .key { overflow-wrap: anywhere; }
</style>
