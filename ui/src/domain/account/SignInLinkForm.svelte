<!-- The one form that e-mails a link, which proves the address. The answer is the same for every address. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { client, given } from '$lib/api/client';
  import { knownAs, rememberedBuyer } from '$lib/api/kept';
  import { language } from '$lib/i18n/words.svelte';
  import { brand } from '$lib/components/brand.svelte';
  import ProblemBox from '$lib/components/ProblemBox.svelte';
  import { Work } from '$lib/components/work.svelte';
  import { here } from '$lib/navigation/router.svelte';
  import { keepWayBack } from './return-path';
  import { t } from 'texts:sign-in';

  type Props = {
    /** The link leads to this performance's seats, on any device. */
    showtime?: string | undefined;
    /** Where the link leads on this device, if not back to this page. */
    next?: string | undefined;
    lead?: string | undefined;
    address?: string | undefined;
    isMain?: boolean;
  };
  let { showtime, next, lead, address, isMain = false }: Props = $props();
  const work = new Work();
  const knownAtFirst = knownAs();
  let email = $state(untrack(() => address) ?? rememberedBuyer()?.email ?? '');
  let sentTo = $state('');

  async function send(submitted: SubmitEvent): Promise<void> {
    submitted.preventDefault();
    if (work.busy) return;
    const body = { email: email.trim(), organization: brand()?.id, language: language(), showtime };
    sentTo = '';
    keepWayBack(next ?? here.path + here.query);
    await work.do(() => given(client.POST('/api/v1/sign-in-links', { body })));
    if (!work.problem) sentTo = body.email;
  }

  /** The link usually opens in another tab, and this one would go on treating the visitor as a stranger. */
  function catchUp(): void {
    if (sentTo && !document.hidden && knownAs() !== knownAtFirst) location.reload();
  }
</script>

<svelte:document onvisibilitychange={catchUp} />

<form class="stack" onsubmit={send}>
  <p>{lead ?? t('signin.lead')}</p>
  <label class="field">
    <span>{t('form.email')}</span>
    <input type="email" autocomplete="email" required maxlength="200" bind:value={email} />
  </label>
  {#if work.problem}<ProblemBox problem={work.problem} />{/if}
  <button class={['button', { main: isMain }]}>{t('signin.send')}</button>
  <div role="status">
    {#if sentTo}<p class="note good" data-sent>{t('signin.sent', { email: sentTo })}</p>{/if}
  </div>
</form>

<style>
  form {
    max-inline-size: 32rem;
  }
  [role='status'] {
    margin: 0;
    overflow-wrap: anywhere;
  }
</style>
