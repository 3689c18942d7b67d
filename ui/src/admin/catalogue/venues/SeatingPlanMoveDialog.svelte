<!-- The preview of moving performances to a plan, from the list of plans and from the editor. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import ChangePreviewDialog from '$admin/catalogue/showtime-changes/ChangePreviewDialog.svelte';
  import { type Edit, type Row, rowsForPlan } from '$admin/catalogue/showtime-changes/preview-rows';
  import AffectedSeatList from './AffectedSeatList.svelte';
  import { t } from 'texts:admin-venues';

  type Props = {
    plan: Schemas['Plan'];
    edits: Edit[];
    lead: string;
    ondone: (changed: Row[]) => unknown;
    onclose: () => void;
  };
  let { plan, edits, lead, ondone, onclose }: Props = $props();
  // The dry run that names the seats knows nothing of renamed price bands, and would report them as obstacles.
  const canNameSeats = $derived(!edits.some(({ patch }) => patch.price_tiers));
</script>

<ChangePreviewDialog
  title={t('venues.move.to', { name: plan.name })}
  {edits}
  partSize={rowsForPlan(plan.places)}
  action={(n) => t('venues.move.dates', { n })}
  {ondone}
  {onclose}
>
  <p>{lead}</p>
  {#snippet detail(row)}
    {#if plan.id && canNameSeats && (row.refusal?.reason === 'places-in-use' || row.warnings.some(({ kind }) => kind === 'moved_seats'))}
      <AffectedSeatList showtime={row.id} plan={plan.id} />
    {/if}
  {/snippet}
</ChangePreviewDialog>
