<!-- How many places are in which state: figures, and a bar that says the same. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { language } from '$lib/i18n/words.svelte';
  import { tell } from 'texts:admin';

  let { of }: { of: Schemas['PlaceCounts'] } = $props();
  const all = $derived(Math.max(1, of.free + of.held + of.sold + of.blocked));
  const n = (value: number) => new Intl.NumberFormat(language()).format(value);
</script>

<dl class="figures small-figures">
  {#each ['sold', 'held', 'free', 'blocked'] as const as state (state)}
    <div><dt>{tell(`count.${state}`)}</dt><dd data-count={state}>{n(of[state])}</dd></div>
  {/each}
</dl>
<div class="bar" aria-hidden="true"><i class="sold" style:inline-size="{(of.sold / all) * 100}%"></i><i class="held" style:inline-size="{(of.held / all) * 100}%"></i><i class="blocked" style:inline-size="{(of.blocked / all) * 100}%"></i></div>

<style>
  .small-figures { margin-block: var(--s2); }
  .small-figures dd { font-size: 1.25rem; }
  .sold { background: var(--ink); }
  .held { background: var(--warn); }
  .blocked { background: var(--line); }
</style>
