<!-- For a date that is not on sale yet: an e-mail shortly before it is. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import { knownAs, rememberedBuyer } from '$lib/api/kept';
  import { now } from '$lib/api/now.svelte';
  import { day, time } from '$lib/i18n/format';
  import { language, say } from '$lib/i18n/words.svelte';
  import ProblemBox from '$lib/components/ProblemBox.svelte';
  import { Work } from '$lib/components/work.svelte';
  import { tell } from 'texts:alert';

  let { showtime, from }: { showtime: Schemas['Showtime']; from: string } = $props();
  /** The e-mail goes out so long before the sale opens. */
  const AHEAD_MS = 1_800_000;
  const zone = $derived(showtime.zone ?? 'UTC');
  const when = $derived(`${day(from, zone)}, ${time(from, zone)}`);
  let dialog: HTMLDialogElement | undefined = $state();
  let email = $state('');
  let done = $state(false);
  const work = new Work();

  function open(): void {
    [done, work.problem] = [false, undefined];
    email ||= rememberedBuyer()?.email ?? knownAs() ?? '';
    dialog?.showModal();
  }
  const ask = (event: SubmitEvent) => {
    event.preventDefault();
    void work.do(async () => {
      await given(client.POST('/api/v1/showtimes/{showtime}/sale-alerts', { params: { path: { showtime: showtime.id } }, body: { email: email.trim(), language: language() } }));
      done = true;
    });
  };
</script>

<button class="button small" type="button" onclick={open} aria-label="{tell('alert')}, {day(showtime.starts_at, zone)}">{tell('alert')}</button>
<dialog class="sheet" bind:this={dialog} aria-labelledby="alert-{showtime.id}">
  {#if done}
    <h2 id="alert-{showtime.id}">{tell('alert.done')}</h2>
    <p role="status">{tell('alert.done.lead')}</p>
    <p><button class="button main" type="button" onclick={() => dialog?.close()}>{tell('alert.close')}</button></p>
  {:else}
    <h2 id="alert-{showtime.id}">{tell('alert.title')}</h2>
    <p>{tell(Date.parse(from) - now() > AHEAD_MS ? 'alert.lead' : 'alert.lead.now', { when })}</p>
    {#if work.problem}<ProblemBox problem={work.problem} />{/if}
    <form class="stack" onsubmit={ask}>
      <div class="field"><label for="email-{showtime.id}">{say('account.email')}</label><input id="email-{showtime.id}" type="email" autocomplete="email" required maxlength="200" bind:value={email} /></div>
      <p class="row"><button class="button main" disabled={work.busy}>{tell('alert.send')}</button><button class="button quiet" type="button" onclick={() => dialog?.close()}>{tell('alert.close')}</button></p>
    </form>
  {/if}
</dialog>

<style>
  dialog p { margin-block: var(--s4) 0; }
  form { margin-block-start: var(--s4); }
</style>
