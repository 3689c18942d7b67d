<!-- One offer in the basket, folded to a line until the buyer asks for it or has chosen something from it. -->
<script lang="ts">
  import { type Snippet, untrack } from 'svelte';

  type Props = { title: string; isChosen?: boolean; children: Snippet };
  let { title, isChosen = false, children }: Props = $props();
  // It must not fold by itself when the last choice is taken back.
  let isOpen = $state(untrack(() => isChosen));
</script>

<details bind:open={isOpen} data-offer>
  <summary>
    <strong>{title}</strong>
    <svg class="icon" viewBox="0 0 24 24" aria-hidden="true"><path d="m6 9 6 6 6-6" /></svg>
  </summary>
  <div class="stack">{@render children()}</div>
</details>

<style>
  details {
    border-block-end: 1px solid var(--hair);
  }
  summary {
    justify-content: space-between;
    gap: var(--s2);
    inline-size: auto;
    text-decoration: none;
  }
  strong {
    min-inline-size: 0;
    font-weight: 600;
  }
  svg {
    flex: none;
  }
  [open] svg {
    transform: scaleY(-1);
  }
  div {
    padding-block-end: var(--s4);
  }
</style>
