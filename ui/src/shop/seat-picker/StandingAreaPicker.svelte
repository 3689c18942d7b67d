<!-- Standing and other unreserved areas. The whole party goes to the one that is chosen. -->
<script lang="ts">
  import { money } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import UsualPrice from '$lib/components/UsualPrice.svelte';
  import { chooseArea } from './find-places';
  import type { Selection } from './selection.svelte';
  import { suggested } from '$domain/seat-map/tiers';
  import { t } from 'texts:seats';

  let { selection, canChoose }: { selection: Selection; canChoose: boolean } = $props();
</script>

<div class="chips" role="group" aria-label={t('pick.areas')}>
  {#each selection.areas as area (area.id)}
    {const type = $derived((void selection.offers, suggested(selection.house.tiers[area.tier])))}
    {const isSoldOut = $derived(!selection.live.availableIn(area) && selection.house.known)}
    <button
      class="chip area"
      type="button"
      disabled={!canChoose || isSoldOut}
      aria-pressed={selection.lines.some((line) => line.area === area.index)}
      onclick={() => chooseArea(selection, area)}
    >
      {area.name}
      <b>
        {#if isSoldOut}{t('state.soldout')}{:else if type}<Exact text={money(type.total, true)} />
          <UsualPrice price={type.usual && money(type.usual.total, true)} />{/if}
      </b>
    </button>
  {/each}
</div>

<style>
  div {
    margin-block-end: var(--s4);
  }
</style>
