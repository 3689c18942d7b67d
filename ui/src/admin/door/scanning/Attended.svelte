<!-- How many came, by gate and by price: where the crowd is, and who is still missing. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { language } from '$lib/i18n/words.svelte';
  import { tell } from 'texts:admin';

  let { of }: { of: Schemas['Attendance'] } = $props();
  const n = (value: number) => new Intl.NumberFormat(language()).format(value);
</script>

<h2 class="rule">{tell('door.who')}</h2>
<table class="list-table" data-gates>
  <thead><tr><th scope="col">{tell('door')}</th><th scope="col" class="n">{tell('door.who.came')}</th><th scope="col" class="n">{tell('door.who.inside')}</th></tr></thead>
  <tbody>
    {#each of.gates as gate (gate.gate)}
      <tr><th scope="row">{gate.gate || tell('door.nameless')}</th><td class="n">{n(gate.came)}</td><td class="n">{n(gate.inside)}</td></tr>
    {/each}
  </tbody>
  <thead><tr><th scope="col">{tell('house.tier')}</th><th scope="col" class="n">{tell('door.who.came')}</th><th scope="col" class="n">{tell('door.who.inside')}</th></tr></thead>
  <tbody>
    {#each of.tiers as tier (tier.tier)}
      <tr><th scope="row">{tier.name}</th><td class="n">{n(tier.came)} / {n(tier.tickets)}</td><td class="n">{n(tier.inside)}</td></tr>
    {/each}
  </tbody>
</table>

<style>
  tbody th { border-block-end: 1px solid var(--hair); color: var(--ink); font-weight: 500; padding-block: var(--s2); overflow-wrap: anywhere; }
  td, th { padding-inline-end: var(--s2); }
</style>
