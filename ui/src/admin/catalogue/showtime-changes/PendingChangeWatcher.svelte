<!-- Looks out for waiting changes, and loads the undo bar only once there is one. -->
<script lang="ts">
  import { onDestroy } from 'svelte';
  import { repeat } from '$admin/kit/repeat.svelte';
  import { pending } from './pending.svelte';

  let { address }: { address: string } = $props();
  const POLL_MS = 10_000;
  let Bar: typeof import('./UndoBar.svelte').default | undefined = $state.raw();

  repeat(POLL_MS, () => pending.load());
  onDestroy(() => pending.clear());
  $effect(() => {
    if (pending.changes.length && !Bar)
      import('./UndoBar.svelte').then(
        (module) => (Bar = module.default),
        () => undefined,
      );
  });
</script>

{#if Bar}<Bar {address} />{/if}
