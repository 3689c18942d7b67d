<!-- When a subscription goes on sale, or that it is not on sale. -->
<script lang="ts">
  import { day, time } from '$lib/i18n/format';
  import { t } from 'texts:base';
  import Filled from '$lib/components/Filled.svelte';
  import type { Offer } from '$domain/subscriptions/offer';

  let { offer }: { offer: Offer } = $props();
  const { sale, on_sale_from: from } = $derived(offer);
  const zone = $derived(offer.dates[0]?.zone ?? 'UTC');
</script>

<b role="status">
  {#if sale === 'not_yet' && from}<Filled text={t('state.soon')} when="{day(from, zone)}, {time(from, zone)}" />
  {:else}{t(sale === 'over' ? 'state.over' : 'notselling')}{/if}
</b>
