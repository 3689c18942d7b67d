<!-- A customer's access needs, if there are any. -->
<script lang="ts">
  import type { Details } from './customer';
  import { t } from 'texts:admin-customers';

  let { customer }: { customer: Details } = $props();
</script>

{#if customer.access_needs}
  <div class="note warn" data-access>
    <strong>{t('cus.field.access_needs')}:</strong> <span>{customer.access_needs}</span>
  </div>
{/if}

<style>
  div {
    margin: 0;
  }
  span {
    white-space: pre-line;
    overflow-wrap: anywhere;
  }
</style>
