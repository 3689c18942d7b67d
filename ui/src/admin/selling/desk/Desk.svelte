<!-- The desk: without a date, the dates to choose from; with one, selling for it. -->
<script lang="ts">
  import ChooseDate from './ChooseDate.svelte';
  import DeskFor from './DeskFor.svelte';
  import { onActivity } from '$admin/shared/desk/hold-time';
  import { leaveSale, setAttended } from '$admin/shared/desk/sale-items.svelte';
  import { hasStoredSale, restoreSale } from './reload';

  let { id }: { id: string } = $props();
  let isRestoring = $state(hasStoredSale());
  void restoreSale().finally(() => (isRestoring = false));
  $effect(() => onActivity(() => setAttended(true)));
  $effect(() => () => {
    if (!location.pathname.startsWith('/admin/desk')) leaveSale();
  });
</script>

{#if isRestoring}<div class="skeleton" aria-hidden="true"><div></div><div></div></div>
{:else if id}<DeskFor {id} />{:else}<ChooseDate />{/if}
