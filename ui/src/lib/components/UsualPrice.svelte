<!-- The usual price, beside a member's. -->
<script lang="ts">
  import { t } from 'texts:base';

  let { price }: { price: string | undefined } = $props();
</script>

{#if price}<s><span class="vh">{t('price.usual')}</span> <span translate="no">{price}</span></s>{/if}

<style>
  s {
    position: relative;
    font-weight: 400;
  }
</style>
