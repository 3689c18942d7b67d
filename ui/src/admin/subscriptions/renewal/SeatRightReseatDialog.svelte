<!-- Offers a subscriber, or somebody on the waitlist, seats that staff choose. -->
<script lang="ts">
  import ActionDialog from '$admin/kit/ActionDialog.svelte';
  import SubscriptionSeatPicker from './SubscriptionSeatPicker.svelte';
  import { howOffered, obstacleOf } from './seat-right-text';
  import { offer, type Renewal, type Right, seatsOf } from './renewal';
  import { t } from 'texts:admin-renewal';

  let {
    right,
    renewal,
    ondone,
    onno,
  }: { right: Right; renewal: Renewal; ondone: () => Promise<void>; onno: () => void } = $props();
  let chosen: string[] = $state([]);
  const count = $derived(right.seats.length || (right.wanted?.quantity ?? right.former?.length ?? 1));
</script>

<ActionDialog
  title={t('renew.reseat.title', { name: right.name })}
  titleId="reseat-title"
  does={t('renew.reseat.do')}
  ready={chosen.length === count}
  request={chosen}
  run={(headers) => offer(right.id, { places: chosen }, headers).then(ondone)}
  {onno}
>
  {#if seatsOf(right)}<p>{t('renew.now', { seats: seatsOf(right) })} {obstacleOf(right)}</p>{/if}
  <SubscriptionSeatPicker subscription={right.package} {count} bind:chosen />
  <p class="dim">{howOffered(right, renewal)}</p>
</ActionDialog>
