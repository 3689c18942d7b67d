<!-- Warns that a refund does not undo what the sale of its seats has repaid to those who returned them. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { money } from '$lib/i18n/format';
  import Filled from '$lib/components/Filled.svelte';
  import { t } from 'texts:admin-unusual';

  let { preview }: { preview: Schemas['RefundPreview'] | undefined } = $props();
</script>

{#if preview?.repaid_to_sellers}
  <p role="status"><Filled text={t('unusual.resold')} amount={money(preview.repaid_to_sellers)} /></p>
{/if}
