<!-- Other events in the same category. Only the same organization's: its pages do not advertise competitors. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { client, given, type Schemas } from '$lib/api/client';
  import { dayShort, lastDay } from '$lib/i18n/format';
  import { say } from '$lib/i18n/words.svelte';
  import Poster from '$lib/components/Poster.svelte';

  let { event }: { event: Schemas['Event'] } = $props();
  const SHOWN = 4;
  let others: Schemas['FoundEvent'][] = $state.raw([]);

  onMount(async () => {
    const { id, category, organization } = event;
    if (!category) return;
    // The page is complete without them.
    const found = await given(client.GET('/api/v1/search', { params: { query: { category, organization, limit: SHOWN + 1 } } })).catch(() => undefined);
    others = found?.items.filter((other) => other.id !== id).slice(0, SHOWN) ?? [];
  });
</script>

{#if others.length}
  <section class="wrap stack" data-similar>
    <h2>{say('similar')}</h2>
    <ul class="plain">
      {#each others as { id, path = `/e/${id}`, title, image, next_showtime: next } (id)}
        <li><a href={path}>{#if image}<Poster image={{ ...image, alt: '' }} sizes="(min-width: 56rem) 22vw, 45vw" />{/if}<strong>{title.map(({ text }) => text).join('')}</strong></a>
          {#if next}<div class="small dim">{dayShort(next.starts_at, next.zone)}{lastDay(next)}, {next.venue_name}</div>{/if}</li>
      {/each}
    </ul>
  </section>
{/if}

<style>
  section { padding-block-end: var(--s7); }
  ul { display: grid; grid-template-columns: repeat(auto-fill, minmax(min(100%, max(9.5rem, 21%)), 1fr)); gap: var(--s6) var(--s4); }
  a { display: grid; text-decoration: none; }
  a :global(.poster) { inline-size: 100%; aspect-ratio: 4 / 5; margin-block-end: var(--s3); border-radius: var(--r-paper); object-fit: cover; }
</style>
