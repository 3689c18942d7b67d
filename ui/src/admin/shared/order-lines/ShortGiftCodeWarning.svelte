<!-- Warns while the code of a pre-printed gift voucher is short enough to be guessed. -->
<script lang="ts">
  import { t } from 'texts:admin-lines';

  let { code = '' }: { code: string | undefined } = $props();
  const SAFE_LENGTH = 10;
  const length = $derived(code.replace(/[^a-z0-9]/gi, '').length);
</script>

{#if length && length < SAFE_LENGTH}
  <p class="note warn small" role="status">{t('sell.gift.code.short', { n: SAFE_LENGTH })}</p>
{/if}
