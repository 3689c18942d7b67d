<!-- Says that an exchange cancelled an order's invoice, and what the new one lacks. -->
<script lang="ts">
  import { list } from '$lib/i18n/format';
  import { sayIf } from '$lib/i18n/words.svelte';
  import 'texts:admin-invoices';
  import { may } from '$admin/shared/session/session.svelte';
  import { t } from 'texts:admin-orders';

  let { missing, onissue }: { missing: string[]; onissue: () => void } = $props();
  const details = $derived(missing.flatMap((detail) => sayIf(`invoices.missing.${detail}`) ?? []));
</script>

<div class="note warn row" data-invoice-missing>
  <span>
    <strong>{t('billing.missing')}</strong>
    {#if details.length}{t('billing.missing.details', { details: list(details) })}{/if}
  </span>
  {#if may('sell')}<button class="button main push" type="button" onclick={onissue}>
      {t('billing.issue')}
    </button>{/if}
</div>
