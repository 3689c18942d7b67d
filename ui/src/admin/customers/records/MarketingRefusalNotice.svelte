<!-- Says that the refusal of marketing that counts is another customer's. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { t } from 'texts:admin-customers';

  let { consent }: { consent: Schemas['MarketingConsent'] | undefined } = $props();
</script>

{#if consent?.refused_by}
  <p class="small" data-refused-by>
    {t(['phone', 'sms'].includes(consent.channel) ? 'cus.refused_by.phone' : 'cus.refused_by.address')}
    {t('cus.refused_by.more')}
    <a href="/admin/customer/{consent.refused_by}">{t('cus.refused_by.who')}</a>
  </p>
{/if}

<style>
  p {
    margin: 0;
  }
</style>
