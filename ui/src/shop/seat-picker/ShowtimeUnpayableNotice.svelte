<!-- Says so if this performance cannot be paid for online. -->
<script lang="ts">
  import { dayAndTime } from '$lib/i18n/format';
  import type { Selection } from './selection.svelte';

  let { selection }: { selection: Selection } = $props();
  const { sale, starts_at: start, zone } = $derived(selection.showtime);
</script>

{#if selection.status === 'box_office'}
  {#await import('$shop/showtimes/UnpayableNotice.svelte') then { default: Unpayable }}
    <Unpayable dates={sale.transfer_days ? [dayAndTime(start, zone ?? 'UTC')] : []} />
  {/await}
{/if}
