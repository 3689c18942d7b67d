<!-- What belongs to a place on a waitlist: offers at extra dates, and the place that is kept meanwhile. -->
<script lang="ts">
  import type { Entry } from '$lib/api/waitlist';
  import { day, time } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import { tell, type Key as WaitlistKey } from 'texts:waitlist';

  let { entry, zone }: { entry: Entry; zone: string } = $props();
  const groups = $derived([
    { title: 'extra' as const, all: entry.extra_dates ?? [] },
    { title: 'extra.kept' as const, all: (entry.invited_from ?? []).filter((one) => one.state === 'waiting') },
  ].filter((group) => group.all.length));
</script>

{#each groups as group (group.title)}
  <section data-related>
    <h2>{tell(group.title)}</h2>
    <ul class="plain">
      {#each group.all as one (one.entry)}
        <li data-state={one.state}><div><strong>{day(one.starts_at, zone)}, <Exact text={time(one.starts_at, zone)} /></strong><br />{tell(`extra.${one.state}` as WaitlistKey)}</div>
          <a class="button small" href="/w/{one.entry}#{one.token}" aria-label="{tell('joined.see')}, {day(one.starts_at, zone)}">{tell('joined.see')}</a></li>
      {/each}
    </ul>
  </section>
{/each}

<style>
  section { margin-block: var(--s5); }
  li { display: flex; flex-wrap: wrap; align-items: center; gap: var(--s2) var(--s4); padding-block: var(--s3); }
  li > div { flex: 1 1 14rem; }
</style>
