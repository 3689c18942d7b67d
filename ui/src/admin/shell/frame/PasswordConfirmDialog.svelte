<!-- Asks for the password before a change to where money goes or how long data is kept, and before an export. -->
<script lang="ts">
  import { onDestroy } from 'svelte';
  import { client, given } from '$lib/api/client';
  import { Work } from '$lib/components/work.svelte';
  import Confirm from '$admin/kit/Confirm.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { who } from '$admin/shared/session/session.svelte';
  import type { Purpose } from '$admin/shared/session/password-confirmation.svelte';
  import { t } from 'texts:admin-frame';

  let { purpose, onanswer }: { purpose: Purpose; onanswer: (token?: string) => void } = $props();
  const work = new Work();
  let password = $state('');
  let isOpen = true;
  onDestroy(() => (isOpen = false));

  const confirm = () =>
    work.do(async () => {
      const { token } = await given(client.POST('/api/v1/account/confirmation', { body: { password } }));
      if (isOpen) onanswer(token);
    });
</script>

<svelte:window onpopstate={() => onanswer()} />

<Confirm
  titleId="password-title"
  title={t('password.title')}
  does={t(purpose === 'download' ? 'password.download.do' : 'password.do')}
  busy={work.busy}
  onyes={confirm}
  onno={() => onanswer()}
>
  <p>{t(purpose === 'download' ? 'password.download.more' : 'password.more')}</p>
  <input hidden readonly autocomplete="username" value={who()} />
  <label class="field">
    <span>{t('password.label')}</span>
    <input
      type="password"
      autocomplete="current-password"
      required
      aria-invalid={work.problem?.status === 422}
      bind:value={password}
    />
  </label>
  {#if work.problem?.status === 422}<p class="bad" role="alert">{t('password.wrong')}</p>
  {:else if work.problem?.status === 429}<p class="bad" role="alert">{t('password.wait')}</p>
  {:else if work.problem}<Refusal problem={work.problem} />{/if}
</Confirm>
