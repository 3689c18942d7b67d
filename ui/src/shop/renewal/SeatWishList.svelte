<!-- Wishes in their order, each with what it would cost. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import Exact from '$lib/components/Exact.svelte';
  import type { House } from '$domain/seat-map/house';
  import type { Right, Wish } from './seat-right-api';
  import { describeWish } from './wishes';
  import { t } from 'texts:renewal';

  type Props = { house: House | undefined; right: Right; wishes: Wish[]; tools?: Snippet<[number, string]> };
  let { house, right, wishes, tools }: Props = $props();
</script>

<ol class="plain" aria-label={t('renew.wishes')}>
  {#each wishes as wish, nth (wish)}
    {const { name, price } = $derived(describeWish(house, right, wish))}
    <li>
      <span class="nth" aria-hidden="true">{nth + 1}</span>
      <span class="name small"><b><Exact text={name} /></b><small class="dim"><Exact text={price} /></small></span>
      {@render tools?.(nth, name)}
    </li>
  {/each}
</ol>

<style>
  ol {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--s2);
  }
  li {
    display: flex;
    align-items: center;
    padding: var(--s2) 0 var(--s2) var(--s3);
    border-radius: var(--r-control);
    background: var(--card);
    line-height: 1.3;
  }
  .nth {
    flex: none;
    inline-size: 1.6rem;
    font: 750 var(--t-xl) / 1 var(--display);
  }
  .name {
    flex: 1;
    min-inline-size: 0;
  }
  small {
    display: block;
    font-size: var(--t-xs);
  }
</style>
