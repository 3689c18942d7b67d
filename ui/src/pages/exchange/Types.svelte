<!-- The ticket type of each place. -->
<script lang="ts">
  import type { Schemas } from '../../api/client';
  import { money } from '../../i18n/format';
  import Exact from '../../parts/Exact.svelte';
  import { listed } from '../../seats/tiers';
  import { describe, type Place } from './places';
  import { tell } from './words';

  type Props = { showtime: Schemas['Showtime']; places: Place[]; onchange: (places: Place[]) => void };
  let { showtime, places, onchange }: Props = $props();
  const tiers = $derived(listed(showtime));
  const setType = (at: number, type: string) =>
    onchange(places.map((place, n) => (n === at ? { ...place, ticket_type: type || undefined } : place)));
</script>

<div class="stack">
  {#each places as place, n (n)}
    {@const types = tiers.find(({ id }) => id === place.tier)?.types ?? []}
    {@const current = types.find(({ id }) => id === (place.ticket_type ?? undefined))}
    <label class="field small">
      <span><Exact text={describe([place])} /></span>
      <select bind:value={() => place.ticket_type ?? '', (type) => setType(n, type)}>
        {#if !current}<option value={place.ticket_type ?? ''}>{tell('change.types.same')}</option>{/if}
        {#each types as { id = '', name, further } (id)}<option value={id}>{name}, {money(further)}</option>{/each}
      </select>
      {#if current?.description}<span class="hint">{current.description}</span>{/if}
    </label>
  {/each}
</div>
