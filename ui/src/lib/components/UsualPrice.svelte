<!-- The usual price, beside a member's. -->
<script lang="ts">
  import { say } from '$lib/i18n/words.svelte';

  let { price }: { price: string | undefined } = $props();
</script>

{#if price}<s><span class="vh">{say('price.usual')}</span> <span translate="no">{price}</span></s>{/if}

<style>
  s {
    position: relative;
    font-weight: 400;
  }
</style>
