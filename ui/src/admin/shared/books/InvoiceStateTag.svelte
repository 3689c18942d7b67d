<!-- Whether an invoice is unpaid, overdue, paid or cancelled. A credit note has no state. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { t } from 'texts:admin-invoices';

  let { invoice }: { invoice: Schemas['Invoice'] } = $props();
  const TONES = { open: 'warn', overdue: 'bad', paid: 'ok', cancelled: '' };
</script>

{#if invoice.state}<span class="tag {TONES[invoice.state]}">{t(`invoices.state.${invoice.state}`)}</span>{/if}
