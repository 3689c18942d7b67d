<!-- Says why no wheelchair space could be proposed, and offers the ways on. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { shortage } from '$domain/seat-map/wheelchair-need';
  import { dropNeed, findBest, findWithoutSpace, showSpaces } from './find-places';
  import type { Selection } from './selection.svelte';
  import { t } from 'texts:seats';

  /** `children` is offered when the performance has no space left. */
  type Props = { selection: Selection; canDropNeed?: boolean; onwithout?: () => void; children?: Snippet };
  let { selection, canDropNeed = false, onwithout = () => findWithoutSpace(selection), children }: Props = $props();
  const why = $derived((void selection.live.version, shortage(selection.house, selection.tiers)));
  function needNone(): void {
    const chosen = selection;
    dropNeed(chosen);
    findBest(chosen);
  }
</script>

<div class="note warn" role="alert" data-no-space>
  <h2>{t(`pick.space.none.${why}`)}</h2>
  <div class="row">
    {#if why === 'price' || why === 'party'}
      <button class="button small" type="button" onclick={() => showSpaces(selection)}>
        {t('pick.space.show')}
      </button>
    {:else if why === 'date'}{@render children?.()}{/if}
    <button class="button small" type="button" onclick={() => onwithout()}>
      {t('pick.space.without')}
    </button>
    {#if canDropNeed}<button class="button small" type="button" onclick={needNone}>
        {t('pick.space.needless')}
      </button>{/if}
  </div>
</div>

<style>
  .row {
    gap: var(--s2);
    margin-block-start: var(--s2);
  }
</style>
