<!-- The ticket type of each place. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { money } from '$lib/i18n/format';
  import { inLanguage } from '$lib/components/brand.svelte';
  import Exact from '$lib/components/Exact.svelte';
  import { isSpace } from '$domain/seat-map/wheelchair-need';
  import { listed, type TicketType } from '$domain/seat-map/tiers';
  import { describe, type Place } from './places';
  import { t } from 'texts:exchange';

  type Props = {
    showtime: Schemas['Showtime'];
    places: Place[];
    /** Whether the buyer will have a wheelchair space, which allows a companion's ticket. */
    hasSpace: boolean;
    /** The old tickets whose types are not listed. */
    hidden: Place[];
    onchange: (places: Place[]) => void;
  };
  let { showtime, places, hasSpace, hidden, onchange }: Props = $props();
  const tiers = $derived(listed(showtime));
  const count = (all: Place[], type: Place['ticket_type']) => all.filter((one) => one.ticket_type === type).length;
  const unused = $derived(
    hidden.find(({ ticket_type: type }) => count(places, type) < count(hidden, type))?.ticket_type,
  );
  const suits = ({ id, companion }: TicketType, place: Place) =>
    !companion || id === place.ticket_type || (hasSpace && !place.area && !isSpace(place));
  const setType = (at: number, type: string) =>
    onchange(places.map((place, n) => (n === at ? { ...place, ticket_type: type || undefined } : place)));
</script>

<div class="stack">
  {#each places as place, n (n)}
    {const types = $derived(
      tiers.find(({ id }) => id === place.tier)?.types.filter((type) => suits(type, place)) ?? [],
    )}
    {const current = $derived(types.find(({ id }) => id === (place.ticket_type ?? undefined)))}
    <label class="field small">
      <span><Exact text={describe([place])} /></span>
      <select bind:value={() => place.ticket_type ?? '', (type) => setType(n, type)}>
        {#if !current}<option value={place.ticket_type ?? ''}>{t('change.types.same')}</option>
        {:else if unused && !types.some(({ id }) => id === unused)}<option value={unused}>
            {t('change.types.same')}
          </option>{/if}
        {#each types as { id = '', name, further } (id)}<option value={id}>
            {inLanguage(name)}, {money(further)}
          </option>{/each}
      </select>
      {#if current?.description}<span class="hint">{inLanguage(current.description)}</span>{/if}
    </label>
  {/each}
</div>
