<!-- Says that an order's performance is cancelled or postponed, and what its customers may still choose. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { dayAndTime } from '$lib/i18n/format';
  import Filled from '$lib/components/Filled.svelte';
  import { t } from 'texts:admin-orders';

  let { showtime, name, hasTickets }: { showtime: Schemas['Showtime']; name: string; hasTickets: boolean } = $props();
  const { state, reason, choice, zone } = $derived(showtime);
</script>

{#if state === 'cancelled' || state === 'postponed'}
  <div class="note warn">
    <h2>{t(`order.performance.${state}`)}</h2>
    {#if name || reason}<p>{[name, reason].filter(Boolean).join(' · ')}</p>{/if}
    {#if choice && hasTickets}
      <p>
        <Filled text={t('order.choice')} when={dayAndTime(choice.until, zone ?? 'UTC')} />
        {t(`order.choice.${choice.default}`)}
      </p>
    {/if}
  </div>
{/if}
