<!-- What visitors should know of a venue, and what they see from its seats. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { client, given, type Schemas } from '$lib/api/client';
  import { Work } from '$lib/components/work.svelte';
  import Head from '$admin/shared/navigation/Head.svelte';
  import { VENUE_NOTE_CHARS_MAX } from '$admin/kit/limits';
  import Refusal from '$admin/kit/Refusal.svelte';
  import Views from './Views.svelte';
  import { tell } from 'texts:admin-venue';

  let { id }: { id: string } = $props();
  const NOTES = ['entrance', 'travel', 'access'] as const;

  let venue: Schemas['Venue'] | undefined = $state.raw();
  let notes = $state({ entrance: '', travel: '', access: '' });
  let saved = $state(false);
  const work = new Work();
  const path = $derived({ params: { path: { venue: id } } });

  const load = () => work.do(async () => {
    venue = await given(client.GET('/api/v1/venues/{venue}', path));
    notes = { ...notes, ...venue.notes };
  });
  onMount(() => void load());

  const save = (event: SubmitEvent) => {
    event.preventDefault();
    saved = false;
    void work.do(async () => {
      notes = { ...notes, ...(await given(client.PUT('/api/v1/venues/{venue}/notes', { ...path, body: { ...notes } }))) };
      saved = true;
    });
  };
</script>

<Head title={venue?.name ?? tell('notes')} window={venue ? `${tell('notes')}: ${venue.name}` : undefined} />
{#if work.problem}<Refusal problem={work.problem} retry={venue ? undefined : load} />{/if}
{#if saved}<div class="note good" role="status"><p>{tell('notes.saved')}</p></div>{/if}
{#if venue}
  <h2 class="rule">{tell('notes')}</h2>
  <p class="dim">{tell('notes.lead')}</p>
  <form class="slip stack" onsubmit={save}>
    {#each NOTES as name (name)}
      <label class="field"><span>{tell(`notes.${name}`)}</span><textarea class="input" rows="3" maxlength={VENUE_NOTE_CHARS_MAX} bind:value={notes[name]}></textarea><span class="hint">{tell(`notes.${name}.hint`)}</span></label>
    {/each}
    <p><button class="button main" disabled={work.busy}>{tell('notes.save')}</button></p>
  </form>
  <Views venue={venue.id} />
{/if}

<style>
  form { max-inline-size: 760px; }
</style>
