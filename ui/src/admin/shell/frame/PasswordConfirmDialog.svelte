<!-- Asks for the password before an export, and before a change to access, to where money goes or to how long data is kept. -->
<script lang="ts">
  import { onDestroy } from 'svelte';
  import { client, given } from '$lib/api/client';
  import ActionDialog from '$admin/kit/ActionDialog.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { who } from '$admin/shared/session/session.svelte';
  import type { Purpose } from '$admin/shared/session/password-confirmation.svelte';
  import { t } from 'texts:admin-frame';

  let { purpose, onanswer }: { purpose: Purpose; onanswer: (token?: string) => void } = $props();
  const EXPLANATIONS = {
    change: 'password.more',
    announced_change: 'password.announced.more',
    download: 'password.download.more',
  } as const;
  let password = $state('');
  let isWrong = $state(false);
  let isOpen = true;
  onDestroy(() => (isOpen = false));

  async function confirm(): Promise<void> {
    const request = client.POST('/api/v1/account/confirmation', { body: { password } });
    isWrong = (await request).response.status === 422;
    const { token } = await given(request);
    if (isOpen) onanswer(token);
  }
</script>

<svelte:window onpopstate={() => onanswer()} />

<ActionDialog
  titleId="password-title"
  title={t('password.title')}
  does={t(purpose === 'download' ? 'password.download.do' : 'password.do')}
  run={confirm}
  onno={() => onanswer()}
>
  <p>{t(EXPLANATIONS[purpose])}</p>
  <input hidden readonly autocomplete="username" value={who()} />
  <label class="field">
    <span>{t('password.label')}</span>
    <input type="password" autocomplete="current-password" required aria-invalid={isWrong} bind:value={password} />
  </label>
  {#snippet refusal(problem)}
    {#if problem.status === 422}<p class="bad" role="alert">{t('password.wrong')}</p>
    {:else if problem.status === 429}<p class="bad" role="alert">{t('password.wait')}</p>
    {:else}<Refusal {problem} />{/if}
  {/snippet}
</ActionDialog>
