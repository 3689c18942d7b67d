<!-- Asks which extras, donations, memberships and gift voucher go with the tickets on the desk. -->
<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import { money } from '$lib/i18n/format';
  import Confirm from '$admin/kit/Confirm.svelte';
  import OrderLineFields from '$admin/shared/order-lines/OrderLineFields.svelte';
  import { focusFirstField } from '$admin/shared/order-lines/dialog-focus';
  import { type Offer, readTyped, typedOf } from '$admin/shared/order-lines/line-form';
  import { totalOf, type WantedLine } from '$admin/shared/order-lines/wanted-lines';
  import { t } from 'texts:admin-lines';

  type Props = { offer: Offer; lines: WantedLine[]; ondone: (lines: WantedLine[]) => void; onno: () => void };
  let { offer, lines: before, ondone, onno }: Props = $props();
  let typed = $state(untrack(() => typedOf(before, offer.currency)));
  const { lines, wrong } = $derived(readTyped(offer, typed));
  onMount(focusFirstField);
</script>

<Confirm
  title={t('sell.title')}
  does={t(lines.length ? 'sell.add' : 'sell.add.none')}
  amount={money({ amount: totalOf(lines), currency: offer.currency })}
  ready={!wrong.length}
  onyes={() => ondone(lines)}
  {onno}
>
  <OrderLineFields {offer} {wrong} bind:typed />
</Confirm>
