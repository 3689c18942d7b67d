<!-- The month end at /admin/month/2026-12, and at /admin/month/settings the accounting settings. -->
<script lang="ts">
  import { today } from '$admin/kit/time/days';
  import MonthPage from './MonthPage.svelte';
  import { addMonths } from './months';
  import AccountingSettingsPage from './AccountingSettingsPage.svelte';

  let { id }: { id: string } = $props();
  const thisMonth = today().slice(0, 7);
  /** A house that began this month has nothing to show for the last one. */
  let isNew = $state(false);
  const name = $derived(/^\d{4}-(0[1-9]|1[0-2])$/.test(id) ? id : addMonths(thisMonth, isNew ? 0 : -1));
</script>

{#if id === 'settings'}<AccountingSettingsPage />{:else}{#key name}<MonthPage
      {name}
      onempty={() => (isNew = true)}
    />{/key}{/if}
