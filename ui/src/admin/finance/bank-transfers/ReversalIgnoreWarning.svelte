<!-- Warns before a reversal is ignored whose credit still pays an order. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import Filled from '$lib/components/Filled.svelte';
  import { calendarDay } from '$admin/kit/money/format';
  import { t } from 'texts:admin-bank';

  let { reverses }: { reverses: NonNullable<Schemas['BankCredit']['reverses']> } = $props();
  const names = $derived(reverses.orders.map((order) => order.buyer || order.booking_reference).join(', '));
</script>

<div class="note bad">
  <p><Filled text={t('bank.ignore.reversal')} day={calendarDay(reverses.booked)} {names} /></p>
  <label class="check"><input type="checkbox" required />{t('bank.ignore.reversal.sure')}</label>
</div>
