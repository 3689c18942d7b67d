<!-- The records that keep somebody's name after their data is deleted. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { t } from 'texts:admin-privacy';

  let { found }: { found: Schemas['Erasure'] } = $props();
</script>

{#if found.invoices_kept}<p data-kept>{t('privacy.kept.invoices', { n: found.invoices_kept })}</p>{/if}
{#if found.transfers_kept}<p data-kept>{t('privacy.kept.transfers', { n: found.transfers_kept })}</p>{/if}
