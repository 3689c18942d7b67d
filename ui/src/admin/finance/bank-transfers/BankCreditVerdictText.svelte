<!-- Says what a credit leaves unpaid, or why its money has to be sent back. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { money } from '$lib/i18n/format';
  import Filled from '$lib/components/Filled.svelte';
  import { t } from 'texts:admin-bank';

  let { line }: { line: Schemas['BankCredit'] | Schemas['BankPreviewLine'] } = $props();
  // A preview does not say by how much an order is overpaid.
  const rest = $derived('rest' in line ? line.rest : line.why === 'too_much' ? undefined : line.amount);
</script>

{#if line.missing}
  <Filled text={t('bank.why.short')} amount={money(line.missing)} />
{:else if line.why && rest}
  <Filled text={t(`bank.why.${line.why}`)} amount={money(rest)} />
{/if}
