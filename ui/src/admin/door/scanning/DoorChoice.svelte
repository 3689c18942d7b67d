<!-- Which showtime's door one stands at: the soonest first; without a network, those that this device has a list of. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { type Problem, problemOf } from '$lib/api/problem';
  import { dayShort, time } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import { byEntry } from '$admin/catalogue/showtimes/slot-days';
  import { firstDoors } from './entry-slots';
  import { keptShowtimes } from '$domain/offline/kept-door';
  import Head from '$admin/shared/navigation/Head.svelte';
  import { type Listed, OVER_MS } from '$admin/shared/showtimes/programme';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { tell } from 'texts:admin';

  const SHOWN = 12;
  let all: Pick<Listed, 'id' | 'title' | 'starts_at' | 'zone' | 'timed_entry'>[] | undefined = $state.raw();
  let problem: Problem | undefined = $state.raw();
  onMount(async () => {
    try {
      all = await firstDoors(Date.now() - OVER_MS, SHOWN);
    } catch (error) {
      problem = problemOf(error);
      const kept = (await keptShowtimes().catch(() => [])).map(({ showtime, event }) => ({ ...showtime, title: event.title }));
      all = byEntry(kept).map(([first]) => first).sort((a, b) => Date.parse(a.starts_at) - Date.parse(b.starts_at));
    }
  });
</script>

<Head title={tell('door')} />
<p class="lead">{tell('door.which')}</p>
{#if problem}<Refusal {problem} />{/if}
<ul class="plain" class:card={all?.length}>
  {#each all ?? [] as { id, title, starts_at: at, zone, timed_entry: isTimed } (id)}
    <li><a href="/admin/door/{id}"><strong>{title}</strong><span class="dim num">{dayShort(at, zone ?? 'UTC')}, {#if isTimed}{tell('door.slots')}{:else}<Exact text={time(at, zone ?? 'UTC')} />{/if}</span></a></li>
  {/each}
</ul>

<style>
  li + li { border-block-start: 1px solid var(--hair); }
  a:hover { background: var(--hover); }
  a { display: flex; flex-wrap: wrap; justify-content: space-between; gap: 0 var(--s4); align-items: center; min-block-size: 52px; padding-inline: var(--s4); text-decoration: none; }
</style>
