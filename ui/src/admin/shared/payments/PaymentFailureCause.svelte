<!-- Why a payment or refund failed. A cause that has no text is kept, folded, for the provider's support. -->
<script lang="ts">
  import { sayIf } from '$lib/i18n/words.svelte';
  import { t } from 'texts:admin';

  let { why }: { why: string } = $props();
  const known = $derived(sayIf(`failure.${why}`));
</script>

<div class="small">
  {known ?? t('failure.other')}
  {#if !known && why}
    <details>
      <summary>{t('refused.details')}</summary>
      <div lang="en">{why}</div>
    </details>
  {/if}
</div>
