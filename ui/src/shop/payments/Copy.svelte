<!-- A button that copies a value, and says so. -->
<script lang="ts">
  import { say } from 'texts:order';
  import { copy } from '$lib/components/copy';
  import { tell } from './words';

  /** With a `label` it stands by itself; without, beside the value. */
  let { what, value, label }: { what: string; value: string; label?: string } = $props();
  let copied = $state(false);

  async function take(): Promise<void> {
    copied = await copy(value);
    // To be copied by hand.
    if (!copied) prompt(what, value);
  }
</script>

<button class="button no-print" class:small={!label} type="button" aria-live="polite" onclick={take} onblur={() => (copied = false)}>{copied ? say('link.copied') : (label ?? tell('copy'))}{#if !label}<span class="vh">: {what}</span>{/if}</button>
