<!-- What visitors should know of the houses that something is on in: entrance, travel, access. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { say } from '$lib/i18n/words.svelte';

  let { venues }: { venues: Schemas['Venue'][] } = $props();
  const NOTES = ['entrance', 'travel', 'access'] as const;
</script>

<section data-visit>
  <h2>{say('visit')}</h2>
  {#each venues.filter((venue) => venue.notes) as venue (venue.id)}
    {#if venues.length > 1}<h3>{venue.name}</h3>{/if}
    <dl>
      {#each NOTES.filter((name) => venue.notes?.[name]) as name (name)}
        <div><dt>{say(`visit.${name}`)}</dt><dd>{venue.notes?.[name]}</dd></div>
      {/each}
    </dl>
  {/each}
</section>

<style>
  dl { display: grid; gap: var(--s3); margin-block: var(--s3) 0; max-inline-size: 38em; }
  dt { font-weight: 650; }
  dd { margin: 0; white-space: pre-line; overflow-wrap: anywhere; }
  h3 { margin-block-start: var(--s4); }
</style>
