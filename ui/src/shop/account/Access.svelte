<!-- The address and the password of one's account: what changes them. -->
<script lang="ts">
  import { client, given } from '$lib/api/client';
  import { told } from '$lib/api/problem';
  import { say } from '$lib/i18n/words.svelte';
  import ProblemBox from '$lib/components/ProblemBox.svelte';
  import { Work } from '$lib/components/work.svelte';
  import { tell } from 'texts:account';

  let { changed }: { changed: () => Promise<void> } = $props();
  const work = new Work();
  let [email, password, now, next] = $state(['', '', '', '']);
  /** What was done last, in words. */
  let done = $state('');

  const doing = (what: () => Promise<string>) => (event: Event) => {
    event.preventDefault();
    done = '';
    void work.do(async () => { done = await what(); });
  };
  const move = doing(async () => {
    const to = email.trim();
    await given(client.POST('/api/v1/account/links', { body: { email: to, password } }));
    [email, password] = ['', ''];
    return tell('access.address.sent', { email: to });
  });
  const change = doing(async () => {
    await given(client.PUT('/api/v1/account/password', { body: { current: now, new: next } }));
    [now, next] = ['', ''];
    await changed();
    return tell('access.password.set');
  });
</script>

<h2>{tell('access.title')}</h2>
{#if work.problem?.code === 'rule-violated'}<div class="note bad" role="alert"><p>{told(work.problem)}</p></div>
{:else if work.problem}<ProblemBox problem={work.problem} />
{:else if done}<div class="note good" role="status"><p>{done}</p></div>{/if}
<details>
  <summary>{tell('access.address')}</summary>
  <p>{tell('access.address.more')}</p>
  <form class="stack" onsubmit={move}>
    <label class="field"><span>{tell('access.address.new')}</span><input type="email" autocomplete="email" required maxlength="200" bind:value={email} /></label>
    <label class="field"><span>{say('account.password')}</span><input type="password" autocomplete="current-password" required bind:value={password} /></label>
    <button class="button" disabled={work.busy}>{tell('account.ask')}</button>
  </form>
</details>
<details>
  <summary>{tell('access.password')}</summary>
  <form class="stack" onsubmit={change}>
    <label class="field"><span>{tell('access.password.now')}</span><input type="password" autocomplete="current-password" required bind:value={now} /></label>
    <label class="field"><span>{tell('account.new')}</span><input type="password" autocomplete="new-password" minlength="10" maxlength="256" required bind:value={next} /><span class="hint">{tell('account.new.hint')}</span></label>
    <button class="button" disabled={work.busy}>{tell('access.password')}</button>
  </form>
</details>

<style>
  form { max-inline-size: 32rem; }
  details + details { margin-block-start: var(--s3); }
</style>
