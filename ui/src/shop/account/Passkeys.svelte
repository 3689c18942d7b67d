<!-- The passkeys of one's account: which there are, a new one, removing one. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import { told } from '$lib/api/problem';
  import { day, localZone as zone } from '$lib/i18n/format';
  import { say } from '$lib/i18n/words.svelte';
  import ProblemBox from '$lib/components/ProblemBox.svelte';
  import { Work } from '$lib/components/work.svelte';
  import { canBeUsed, make } from './passkeys';
  import { tell } from 'texts:account';

  let { account, changed }: { account: Schemas['Account']; changed: () => Promise<void> } = $props();
  const work = new Work();
  let [name, password, code] = $state(['', '', '']);

  const add = (event: Event) => {
    event.preventDefault();
    void work.do(async () => {
      const credential = await make(await given(client.POST('/api/v1/account/passkeys/challenge', {})));
      if (!credential) return;
      await given(client.POST('/api/v1/account/passkeys', { body: { name: name.trim(), password, credential, ...(account.second_factor ? { code } : {}) } }));
      [name, password, code] = ['', '', ''];
      await changed();
    });
  };
  const remove = (passkey: string) => work.do(async () => {
    await given(client.DELETE('/api/v1/account/passkeys/{passkey}', { params: { path: { passkey } } }));
    await changed();
  });
</script>

{#if canBeUsed || account.passkeys.length}
  <h2>{tell('passkeys')}</h2>
  {#if work.problem?.code === 'sign-in-failed'}<div class="note bad" role="alert"><h3>{tell('factor.wrong')}</h3><p>{tell('factor.wrong.more')}</p></div>
  {:else if work.problem?.code === 'rule-violated' || work.problem?.code === 'conflict'}<div class="note bad" role="alert"><p>{told(work.problem)}</p></div>
  {:else if work.problem}<ProblemBox problem={work.problem} />{/if}
  <p>{tell('passkeys.more')}</p>
  <ul class="plain">
    {#each account.passkeys as one (one.id)}
      <li class="row between">
        <span>{one.name}<br /><span class="small dim">{one.used_at ? tell('passkeys.used', { when: day(one.used_at, zone) }) : tell('passkeys.unused')}</span></span>
        <button class="button quiet small" type="button" disabled={work.busy} onclick={() => remove(one.id)} aria-label="{tell('passkeys.remove')}: {one.name}">{tell('passkeys.remove')}</button>
      </li>
    {/each}
  </ul>
  {#if canBeUsed}
    <details>
      <summary>{tell('passkeys.add')}</summary>
      <form class="stack narrow" onsubmit={add}>
        <label class="field"><span>{tell('passkeys.name')}</span><input maxlength="200" required bind:value={name} /><span class="hint">{tell('passkeys.name.hint')}</span></label>
        <label class="field"><span>{say('account.password')}</span><input type="password" autocomplete="current-password" required bind:value={password} /></label>
        {#if account.second_factor}<label class="field"><span>{tell('factor.code')}</span><input autocomplete="one-time-code" required bind:value={code} /><span class="hint">{tell('factor.code.hint')}</span></label>{/if}
        <button class="button" disabled={work.busy}>{tell('passkeys.do')}</button>
      </form>
    </details>
  {/if}
{/if}

<style>
  .between { justify-content: space-between; padding-block: var(--s3); }
  .narrow { max-inline-size: 32rem; }
</style>
