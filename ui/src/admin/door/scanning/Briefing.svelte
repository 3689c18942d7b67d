<!-- What door staff need to know about one showtime. Everybody sees changes within seconds; `editable` adds the form. -->
<script lang="ts">
  import { tick } from 'svelte';
  import { client, given } from '$lib/api/client';
  import { Work } from '$lib/components/work.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { repeat } from '$admin/kit/repeat.svelte';
  import { tell } from 'texts:admin';

  let { showtime, editable = false }: { showtime: string; editable?: boolean } = $props();
  const EVERY_MS = 10_000;
  const path = $derived({ params: { path: { showtime } } });
  let text: string | undefined = $state();
  let draft: string | undefined = $state();
  let field: HTMLElement | undefined = $state();
  let opener: HTMLElement | undefined = $state();
  const work = new Work();

  repeat(EVERY_MS, async () => {
    const before = text;
    // A door without a network keeps the last text, and its page already says that it is offline.
    const read = await given(client.GET('/api/v1/showtimes/{showtime}/briefing', path)).catch(() => undefined);
    // What was saved here in the meantime is newer.
    if (read && text === before) text = read.text;
  });

  async function edit(to: string | undefined): Promise<void> {
    draft = to;
    await tick();
    (field ?? opener)?.focus();
  }
  function save(event: SubmitEvent): void {
    event.preventDefault();
    void work.do(async () => {
      ({ text } = await given(client.PUT('/api/v1/showtimes/{showtime}/briefing', { ...path, body: { text: draft ?? '' } })));
      await edit(undefined);
    });
  }
</script>

<div aria-live="polite">
  {#if text && draft === undefined}<div class="note" data-briefing><h2>{tell('briefing')}</h2><p class="text">{text}</p></div>{/if}
</div>
{#if draft !== undefined}
  <form class="stack" onsubmit={save}>
    <label class="field"><span>{tell('briefing')}</span><textarea rows="4" maxlength="2000" bind:this={field} bind:value={draft}></textarea><span class="hint">{tell('briefing.hint')}</span></label>
    {#if work.problem}<Refusal problem={work.problem} />{/if}
    <div class="row">
      <button class="button main" disabled={work.busy}>{tell('briefing.save')}</button>
      <button class="button quiet" type="button" onclick={() => edit(undefined)}>{tell('briefing.cancel')}</button>
    </div>
  </form>
{:else if editable && text !== undefined}
  <p><button class="button small" type="button" bind:this={opener} onclick={() => edit(text)}>{tell(text ? 'briefing.edit' : 'briefing.add')}</button></p>
{/if}

<style>
  .text { white-space: pre-line; overflow-wrap: anywhere; }
  form, .note, p:not(.text) { margin-block: var(--s3); }
</style>
