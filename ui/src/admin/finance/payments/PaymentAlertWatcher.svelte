<!-- Asks for payment alerts, and loads their texts only if there are any. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import { repeat } from '$admin/kit/repeat.svelte';

  const EVERY_MS = 10_000;
  let alerts: Schemas['PaymentAlerts'] | undefined = $state.raw();

  async function load(): Promise<void> {
    // Staff who may not sell are refused, and see nothing.
    alerts = await given(client.GET('/api/v1/payment-alerts')).catch(() => alerts);
  }
  repeat(EVERY_MS, load);
</script>

{#if alerts && (alerts.refusals || alerts.account_problem || alerts.refunds_awaiting_balance || alerts.refused_methods?.length)}
  {#await import('./PaymentAlertList.svelte') then { default: Alerts }}<Alerts {alerts} onchecked={load} />{/await}
{/if}
