<!-- How many of the party need a wheelchair space. -->
<script lang="ts">
  import { t } from 'texts:base';
  import { WHEELCHAIR } from '$domain/seat-map/house';
  import type { Selection } from './selection.svelte';
  import { setSpaces } from './wheelchair-spaces';

  let { selection }: { selection: Selection } = $props();
  const id = $props.id();
  const { house, spaces, size } = $derived(selection);
  const inHouse = $derived(house.attributes.filter((is) => is & WHEELCHAIR).length);
  const most = $derived(Math.min(size, inHouse));
</script>

<!-- The buttons are never `disabled`: a focused button that becomes so loses the focus. -->
{#snippet step(sign: string, label: string, to: number, isAllowed: boolean)}
  <button
    type="button"
    aria-label={label}
    aria-disabled={!isAllowed}
    onclick={() => isAllowed && setSpaces(selection, to)}
  >
    {sign}
  </button>
{/snippet}

{#if most > 1 || spaces > 1}
  <div class="row">
    <span class="small" {id}>{t('only.wheelchair')}</span>
    <span class="stepper" role="group" aria-labelledby={id}>
      {@render step('−', t('fewer'), spaces - 1, spaces > 1)}
      <output translate="no">{spaces}</output>
      {@render step('+', t('more.one'), spaces + 1, spaces < most)}
    </span>
  </div>
{/if}

<style>
  .row {
    justify-content: space-between;
  }
  [aria-disabled='true'] {
    opacity: 0.35;
    cursor: not-allowed;
  }
</style>
