<!-- Says, after publishing, what customers can book now or when they will be able to. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { now } from '$lib/api/now.svelte';
  import { costsMoney } from '$domain/showtimes/sale';
  import { when } from '$admin/catalogue/showtime-changes/preview-rows';
  import { statusOf } from '$admin/catalogue/showtimes/showtime-status';
  import { method } from '$admin/shared/payments/method';
  import { t } from 'texts:admin-event';

  let { event, dates }: { event: string; dates: Schemas['Showtime'][] } = $props();
  const withStatus = (status: string) => dates.filter((one) => statusOf(one, true, now()) === status);
  const n = $derived(withStatus('on_sale').length);
  const isUnpayable = $derived(method.isMissing && withStatus('on_sale').some(costsMoney));
  const next = $derived(
    withStatus('later').sort((a, b) => String(a.on_sale_from).localeCompare(String(b.on_sale_from)))[0],
  );
</script>

<div class="note good row" role="status" data-opened={n}>
  <p>
    <strong>{t('event.published')}</strong>
    {#if n}{t(isUnpayable ? 'event.published.desk' : 'event.published.on_sale', { n })}
    {:else if next?.on_sale_from}{t('event.published.later', { when: when(next.on_sale_from, next.zone ?? 'UTC') })}
    {:else}{t('event.publish.none')}{/if}
  </p>
  <a class="button" href="/e/{event}" target="_blank">{t('event.see')}</a>
  <a class="button" href="/admin/event/{event}#event-more">{t('event.published.more')}</a>
</div>
