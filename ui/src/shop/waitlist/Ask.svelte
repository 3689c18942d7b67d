<!-- Asks before something is lost that nobody can bring back. -->
<script lang="ts" module>
  /** Shows a dialog for as long as it is in the page. */
  export function modal(dialog: HTMLDialogElement): { destroy: () => void } {
    const opener = document.activeElement as HTMLElement | null;
    dialog.showModal();
    // The browser returns the focus only from a dialog that is closed, not from one that is removed.
    return { destroy: () => opener?.focus() };
  }
</script>

<script lang="ts">
  import type { Snippet } from 'svelte';

  let { title, more, does, not, onyes, onno, oncancel, children }: { title: string; more: string; does: string; not: string; onyes: () => void; onno: () => void; oncancel?: () => void; children?: Snippet } = $props();
</script>

<dialog class="sheet" aria-labelledby="ask" use:modal oncancel={oncancel ?? onno}>
  <h2 id="ask">{title}</h2>
  <p>{more}</p>
  <p class="row"><button class="button main" type="button" onclick={onno}>{not}</button><button class="button" type="button" onclick={onyes}>{does}</button>{@render children?.()}</p>
</dialog>
