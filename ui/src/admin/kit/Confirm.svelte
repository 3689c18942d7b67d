<!-- Asks whether something is really to be done: what happens is named, and the button says what it does; it is red if that is grave. -->
<script lang="ts">
  import { onMount, type Snippet } from 'svelte';
  import Filled from '$lib/components/Filled.svelte';
  import { openAtTop } from './open-dialog';
  import { tell } from 'texts:admin';

  type Props = { title: string; /** For a dialog that may open above another. */ titleId?: string; does: string; /** What stands for `{amount}` on the button. */ amount?: string; busy?: boolean; ready?: boolean; grave?: boolean; children: Snippet; onyes: () => void; onno: () => void };
  let { title, titleId = 'confirm-title', does, amount, busy = false, ready = true, grave = false, children, onyes, onno }: Props = $props();
  let sheet: HTMLDialogElement | undefined = $state();
  onMount(() => sheet && openAtTop(sheet));
</script>

<dialog class="sheet" bind:this={sheet} onclose={onno} aria-labelledby={titleId}>
  <form onsubmit={(e) => { e.preventDefault(); onyes(); }}>
    <h2 id={titleId}>{title}</h2>
    <div class="stack said">{@render children()}</div>
    <p class="row"><button class="button {grave ? 'call-off' : 'main'}" disabled={busy || !ready}>{#if amount}<span><Filled text={does} {amount} /></span>{:else}{does}{/if}</button><button class="button" type="button" data-dismiss onclick={onno}>{tell('confirm.no')}</button></p>
  </form>
</dialog>

<style>
  .said { margin-block: var(--s4); }
</style>
