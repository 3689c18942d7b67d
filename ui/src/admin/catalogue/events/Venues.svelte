<!-- What visitors read about the venues that the event is played at, with the way to where it is written. -->
<script lang="ts">
  import { addressLine } from '$lib/components/postal-address';
  import { client, given, type Schemas } from '$lib/api/client';
  import { say } from '$lib/i18n/words.svelte';
  import { word } from 'texts:admin-event';

  let { dates }: { dates: Schemas['Showtime'][] } = $props();
  const NOTES = ['entrance', 'travel', 'access'] as const;
  let venues: Schemas['Venue'][] = $state.raw([]);
  const ids = $derived([...new Set(dates.flatMap(({ venue }) => (venue ? [venue] : [])))].sort().join(' '));
  $effect(() => void load(ids));

  async function load(all: string): Promise<void> {
    const read = all.split(' ').filter(Boolean).map((venue) => given(client.GET('/api/v1/venues/{venue}', { params: { path: { venue } } })));
    const found = await Promise.allSettled(read);
    if (all === ids) venues = found.flatMap((one) => (one.status === 'fulfilled' ? [one.value] : []));
  }
</script>

{#if venues.length}
  <section class="card">
    <header><h2>{word('event.venue')}</h2><span class="dim">{word('event.venue.hint')}</span></header>
    <ul class="plain">
      {#each venues as { id, name, notes, ...venue } (id)}
        <li class="in">
          <div class="row"><strong>{name}</strong><span class="dim">{addressLine(venue)}</span><a class="push" href="/admin/venue/{id}">{word('event.venue.change')}<span class="vh">: {name}</span></a></div>
          {#if notes}<dl class="pairs">{#each NOTES.filter((one) => notes[one]) as one (one)}<dt>{say(`visit.${one}`)}</dt><dd>{notes[one]}</dd>{/each}</dl>
          {:else}<p class="dim">{word('event.venue.none')}</p>{/if}
        </li>
      {/each}
    </ul>
  </section>
{/if}

<style>
  li { padding: var(--s3) var(--s4); }
  li + li { border-block-start: 1px solid var(--hair); }
  dl, p { margin-block: var(--s2) 0; }
  dd { margin: 0; white-space: pre-line; overflow-wrap: anywhere; }
</style>
