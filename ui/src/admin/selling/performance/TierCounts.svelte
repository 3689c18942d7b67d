<!-- How many places of each price are free, held, sold and blocked, exact as of now. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { client, given, type Schemas } from '$lib/api/client';
  import { language } from '$lib/i18n/words.svelte';
  import { tell } from 'texts:admin';

  let { showtime, version }: { showtime: string; version: number } = $props();
  const READ_EVERY_MS = 700;
  const STATES = ['sold', 'held', 'free', 'blocked'] as const;

  let counts: Schemas['Availability'] | undefined = $state.raw();
  let waiting: ReturnType<typeof setTimeout> | undefined;
  let read = -READ_EVERY_MS;
  const n = (value: number) => new Intl.NumberFormat(language()).format(value);

  $effect(() => {
    void version;
    untrack(() => {
      waiting ??= setTimeout(async () => {
        waiting = undefined;
        read = performance.now();
        counts = await given(client.GET('/api/v1/showtimes/{showtime}/availability', { params: { path: { showtime } } })).catch(() => counts);
      }, Math.max(0, read + READ_EVERY_MS - performance.now()));
    });
  });
  $effect(() => () => clearTimeout(waiting));
</script>

{#if counts}
  <!-- svelte-ignore a11y_no_noninteractive_tabindex: whoever has a keyboard alone scrolls it -->
  <div class="table-scroll" tabindex="0" role="group" aria-label={tell('house.now')}>
    <table class="list-table">
      <caption class="vh">{tell('house.now')}</caption>
      <thead><tr><th scope="col">{tell('house.tier')}</th>{#each STATES as state (state)}<th scope="col" class="n">{tell(`count.${state}`)}</th>{/each}</tr></thead>
      <tbody>
        {#each counts.tiers as tier (tier.id)}
          <tr><th scope="row">{tier.name}</th>{#each STATES as state (state)}<td class="n">{n(tier[state])}</td>{/each}</tr>
        {/each}
        <tr class="all"><th scope="row">{tell('house.all')}</th>{#each STATES as state (state)}<td class="n" data-count={state}>{n(counts.places[state])}</td>{/each}</tr>
      </tbody>
    </table>
  </div>
{/if}

<style>
  tbody th { border-block-end: 1px solid var(--hair); color: var(--ink); font-weight: 500; padding-block: var(--s2); }
  .all > * { font-weight: 700; }
  .list-table :is(td, th) { padding-inline: var(--s1); }
  tbody th { overflow-wrap: anywhere; }
</style>
