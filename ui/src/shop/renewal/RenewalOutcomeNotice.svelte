<!-- How a renewal stands when no answer is due, and what can still be done about it. -->
<script lang="ts">
  import { now } from '$lib/api/now.svelte';
  import { orderLink } from '$shop/my-tickets/bookings';
  import { home } from '$lib/components/brand.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import { deadline } from '$shop/subscriptions/subscription-text';
  import { offerLink } from '$domain/subscriptions/offer';
  import type { Right } from './seat-right-api';
  import type { Renewal } from './renewal.svelte';
  import { mayUndo, situationOf } from './renewal-status';
  import SeatWishList from './SeatWishList.svelte';
  import { t } from 'texts:renewal';

  let { renewal, right }: { renewal: Renewal; right: Right } = $props();
  const { state: stage, order, seats } = $derived(right);
  const { offer, house, zone, isBusy } = $derived(renewal);
  const situation = $derived(situationOf(right, now()) as Exclude<Right['state'], 'open'>);
  const isUndoable = $derived(mayUndo(right, now()) && renewal.refusal?.code !== 'renew.right-seat-taken');
  const isOver = $derived(['paused', 'ended', 'lapsed', 'cancelled'].includes(stage));
</script>

<p class={['note small', { good: stage === 'kept' || stage === 'moving', warn: stage === 'ordered' }]}>
  {t(`renew.note.${situation}`, { n: seats.length })}
</p>
{#if stage === 'moving'}<SeatWishList {house} {right} wishes={right.wishes ?? []} />{/if}
{#if order}
  <a class={['button wide', { main: !isOver }]} href={orderLink(order.id, order.token ?? '')}>
    {t(stage === 'kept' ? 'renew.order.kept' : stage === 'ordered' ? 'renew.order.pay' : 'renew.order', {
      n: seats.length,
    })}
  </a>
{:else if stage === 'kept' || stage === 'ordered'}<a class="button wide" href="/find">{t('nav.find')}</a>{/if}
{#if isUndoable}
  <button class="button wide" type="button" disabled={isBusy} onclick={() => renewal.answer({ decision: 'undo' })}>
    {t(stage === 'moving' ? 'renew.undo.wishes' : 'renew.undo')}
  </button>
  {#if isOver && right.answer_by && !right.on_hold}
    <p class="small dim">
      <Filled text={t('renew.undo.until', { n: seats.length })} when={deadline(right.answer_by, zone)} />
    </p>
  {/if}
{:else if isOver && offer?.sale === 'open'}<a class="button wide" href={offerLink(offer)}>{t('renew.anew')}</a>
{:else if isOver}<a class="button wide" href={home()}>{t('back.programme')}</a>{/if}
