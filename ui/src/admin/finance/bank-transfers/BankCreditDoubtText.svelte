<!-- Says why a line of a statement paid no order by itself, and what to do about it. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import Filled from '$lib/components/Filled.svelte';
  import { calendarDay } from '$admin/kit/money/format';
  import { t } from 'texts:admin-bank';

  let { line }: { line: Pick<Schemas['BankCredit'], 'doubt' | 'reverses'> } = $props();
</script>

{#if line.reverses}
  {const names = $derived(line.reverses.orders.map((order) => order.buyer || order.booking_reference).join(', '))}
  <Filled text={t('bank.doubt.reversal.assigned')} day={calendarDay(line.reverses.booked)} {names} />
{:else if line.doubt}
  {t(`bank.doubt.${line.doubt}.more`)}
{/if}
