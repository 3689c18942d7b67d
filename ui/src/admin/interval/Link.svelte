<!-- The link to a performance's extras, if it has any. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { tell } from 'texts:admin';
  import { hasExtras } from './has-extras';

  /** `of` tells the link from those of other performances on the page. */
  let { showtime, of = '' }: { showtime: { id: string; event: string }; of?: string } = $props();
  const reading = untrack(() => hasExtras(showtime)).catch(() => false);
</script>

{#await reading then has}
  {#if has}
    <a class="button" href="/admin/interval/{showtime.id}" aria-label="{tell('interval')}{of}">{tell('interval')}</a>
  {/if}
{/await}
