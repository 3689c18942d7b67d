<!-- What a subscriber must know at the order button. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import type { Offer } from '$domain/subscriptions/offer';
  import { exchangeRule, refundRule, renewalRule, returnRule } from './terms-text';
  import { t } from 'texts:subscriptions';

  let { hold, offer }: { hold: Schemas['Hold']; offer: Offer } = $props();
  const changed = $derived(
    hold.package?.dates.filter(({ places }) => places.some(({ substitute }) => substitute)).length,
  );
</script>

<p class="small" data-season-terms>
  <strong>{offer.name}:</strong>
  {#if offer.continuing}<strong>{renewalRule(offer)}</strong>{:else}{renewalRule(offer)}{/if}
  {refundRule(offer)}
  {#if offer.exchanges}{exchangeRule(offer.exchanges, offer)}{/if}
  {returnRule(offer)}
  {#if changed}<strong>{t('season.terms.other', { n: changed })}</strong>{/if}
</p>
