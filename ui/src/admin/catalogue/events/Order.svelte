<!-- Moves one of a list up or down, or takes it out; the focus stays on the button. -->
<script lang="ts">
  import { tick } from 'svelte';
  import { word } from 'texts:admin-event';

  type Props = { name: string; first: boolean; last: boolean; onmove: (by: -1 | 1) => void; onremove: () => void };
  let { name, first, last, onmove, onremove }: Props = $props();
  async function move(event: MouseEvent, by: -1 | 1, end: boolean): Promise<void> {
    const button = event.currentTarget as HTMLElement;
    if (end) return;
    onmove(by);
    await tick();
    button.focus();
  }
</script>

<span class="acts">
  <button type="button" aria-disabled={first} aria-label={word('event.up', { name })} onclick={(e) => move(e, -1, first)}>↑</button>
  <button type="button" aria-disabled={last} aria-label={word('event.down', { name })} onclick={(e) => move(e, 1, last)}>↓</button>
  <button type="button" class="bad" aria-label={word('event.without', { name })} onclick={onremove}>✕</button>
</span>

<style>
  button { min-inline-size: 2rem; justify-content: center; }
  button.bad { color: var(--bad); }
  button[aria-disabled='true'] { color: var(--ink-2); opacity: 0.5; cursor: default; }
</style>
