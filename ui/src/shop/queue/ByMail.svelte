<!-- The other ways into a queue, for a device that cannot do the proof of work or a network that has reached its limit. -->
<script lang="ts">
  import { client, given } from '$lib/api/client';
  import { knownAs, rememberedBuyer } from '$lib/api/kept';
  import { language, say } from '$lib/i18n/words.svelte';
  import ProblemBox from '$lib/components/ProblemBox.svelte';
  import { Work } from '$lib/components/work.svelte';
  import { tell } from 'texts:queue';

  let { id }: { id: string } = $props();
  let email = $state(rememberedBuyer()?.email ?? knownAs() ?? '');
  let isSent = $state(false);
  const work = new Work();

  const send = (event: SubmitEvent) => {
    event.preventDefault();
    void work.do(async () => {
      await given(client.POST('/api/v1/showtimes/{showtime}/queue/links', { params: { path: { showtime: id } }, body: { email: email.trim(), language: language() } }));
      isSent = true;
    });
  };
</script>

<form class="stack" onsubmit={send}>
  <h2>{tell('mail')}</h2>
  <label class="field"><span>{say('form.email')}</span><input type="email" autocomplete="email" required maxlength="200" bind:value={email} /></label>
  {#if work.problem}<ProblemBox problem={work.problem} />{/if}
  <p role="status">{isSent ? tell('mail.sent') : ''}</p>
  <p class="row"><button class="button small" disabled={work.busy}>{tell('mail.send')}</button><a href="/account?next=/q/{id}">{tell('mail.sign.in')}</a></p>
</form>
