<!-- What the shapes on the seat map mean. -->
<script lang="ts">
  import { t } from 'texts:admin';

  const STATES = ['free', 'held', 'sold', 'blocked', 'selected'] as const;
  let { labels = {} }: { labels?: Partial<Record<(typeof STATES)[number], string>> } = $props();
</script>

<p class="legend" aria-hidden="true">
  {#each STATES as state (state)}<span><i data-shape={state}></i>{labels[state] ?? t(`count.${state}`)}</span>{/each}
</p>

<style>
  p {
    margin-block: var(--s2) 0;
  }
  span {
    display: inline-flex;
    align-items: center;
    gap: var(--s1);
  }
  i {
    inline-size: 0.75rem;
    block-size: 0.75rem;
    border-radius: 50%;
    background: var(--sold);
    forced-color-adjust: none;
  }
  [data-shape='free'] {
    border-radius: 3px;
    background: var(--tier-0);
  }
  [data-shape='held'] {
    border: 2px solid var(--sold);
    background: none;
  }
  [data-shape='sold'] {
    transform: scale(0.6);
  }
  [data-shape='blocked'] {
    block-size: 2px;
    border-radius: 0;
  }
  [data-shape='selected'] {
    background: var(--ok);
  }
</style>
