<!-- Asks for a member's link by e-mail. The answer is the same for every address. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { client, given } from '../api/client';
  import { rememberedBuyer } from '../api/kept';
  import { language, say } from '../i18n/words.svelte';
  import ProblemBox from '../parts/ProblemBox.svelte';
  import { Work } from '../parts/work.svelte';
  import { tell } from './words';

  type Props = {
    organization: string;
    showtime?: string | undefined;
    lead?: string;
    address?: string | undefined;
    isMain?: boolean;
  };
  let { organization, showtime, lead, address, isMain = false }: Props = $props();
  const work = new Work();
  let email = $state(untrack(() => address) ?? rememberedBuyer()?.email ?? '');
  let isSent = $state(false);

  async function send(submitted: SubmitEvent): Promise<void> {
    submitted.preventDefault();
    if (work.busy) return;
    const body = { organization, email: email.trim(), language: language(), showtime: showtime ?? null };
    await work.do(() => given(client.POST('/api/v1/member-links', { body })));
    isSent = !work.problem;
  }
</script>

<form class="stack" onsubmit={send}>
  <p>{lead ?? tell('link.lead')}</p>
  <label class="field">
    <span>{say('form.email')}</span>
    <input type="email" autocomplete="email" required bind:value={email} oninput={() => (isSent = false)} />
  </label>
  {#if work.problem}<ProblemBox problem={work.problem} />{/if}
  <div class="row">
    <button class="button" class:main={isMain}>{tell('link.send')}</button>
    <a class="button quiet small" href="/account">{tell('link.account')}</a>
  </div>
  <div role="status">
    {#if isSent}<p class="note" data-sent>{tell('link.sent')}</p>{/if}
  </div>
</form>
