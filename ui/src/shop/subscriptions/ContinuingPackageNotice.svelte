<!-- Under a subscription: that it has ended, or the way to cancel one that continues. -->
<script lang="ts">
  import { now } from '$lib/api/now.svelte';
  import type { OpenOrder } from '$shop/orders/open-order.svelte';
  import { renewalLink } from '$lib/navigation/router.svelte';
  import { hasEnded, nextEvening, type SeasonTicket } from './season-showtimes';
  import { t } from 'texts:subscriptions';

  let { open, order, tickets }: { open: OpenOrder; order: string; tickets: SeasonTicket[] } = $props();
  const ticket = $derived(tickets.find(({ continuing, state }) => continuing && state === 'active'));
  /** The next season, if that has been ordered already. Cancelling this one leaves it as it is. */
  const renewed = $derived(
    tickets.find(({ renewal }) => renewal?.state === 'kept' || renewal?.state === 'ordered')?.renewal,
  );
  const hasDatesLeft = $derived(tickets.some((one) => nextEvening(one, now())));
  const cancelLink = (more = '') => `/withdraw?cancel&order=${order}${more}${open.token ? `#${open.token}` : ''}`;
</script>

{#snippet nextSeason({ package_name: name, code }: NonNullable<typeof renewed>)}
  {t('season.cancel.renewed', { name })} <a href={renewalLink(code)}>{t('season.renew.go')}</a>
{/snippet}

{#if hasEnded(tickets)}
  <p class="note" data-ended>
    <strong>{t('season.ended')}</strong>
    {#if hasDatesLeft}{t('season.ended.valid')}{/if}
    {#if renewed}{@render nextSeason(renewed)}{/if}
    {#if hasDatesLeft && tickets.some(({ continuing }) => continuing) && !open.keptAt}
      <a class="no-print" href={cancelLink('&ends=now')}>{t('season.ended.early')}</a>
    {/if}
  </p>
{:else if ticket && !open.keptAt}
  <div class="row no-print" data-continuing>
    {#if renewed}<p class="small">{@render nextSeason(renewed)}</p>
    {:else if !ticket.renewal || ticket.renewal.state === 'open'}<p class="small dim">
        {t('season.continues')}
      </p>{/if}
    <a class="button small" href={cancelLink()}>
      {t('season.cancel')}
    </a>
  </div>
{/if}

<style>
  .row p {
    flex: 1 1 14rem;
    margin: 0;
  }
</style>
