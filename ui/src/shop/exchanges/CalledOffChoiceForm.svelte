<!-- Another date, credit, a refund or a donation for a cancelled or postponed performance, and what happens without an answer. -->
<script lang="ts">
  import type { ComponentProps } from 'svelte';
  import type { Schemas } from '$lib/api/client';
  import { Preview } from '$lib/api/refunds.svelte';
  import { dayAndTime, money } from '$lib/i18n/format';
  import { brand } from '$lib/components/brand.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import RefundForm from '$shop/orders/RefundForm.svelte';
  import { mayDonate } from '$shop/orders/refunds';
  import { stepLink } from './step-links';
  import { t } from 'texts:exchange';

  type Props = Pick<ComponentProps<typeof RefundForm>, 'order' | 'headers' | 'nameOf' | 'paying' | 'onrefunded'> & {
    showtime: Schemas['Showtime'];
    options: Record<string, Schemas['TicketOptions']>;
  };
  let { showtime, options, order, onrefunded, ...form }: Props = $props();
  const tickets = $derived(
    order.tickets.filter((one) => one.showtime === showtime.id && one.state === 'valid' && options[one.id]?.choice),
  );
  const choice = $derived(options[tickets[0]?.id ?? '']?.choice);
  const isPaid = $derived(!!order.total.amount && !order.unpaid);
  /** Only a preview tells the buyer of a chargeback. */
  const preview = new Preview(() =>
    isPaid && tickets.length
      ? { order: order.id, body: { tickets: tickets.map(({ id }) => id) }, headers: form.headers }
      : undefined,
  );
  type Kind = 'credit' | 'refund' | 'donation';
  let wanted: Kind | undefined = $state();
  let opener: HTMLElement | undefined;
</script>

{#snippet button(kind: Kind)}
  <button
    class="button"
    type="button"
    aria-expanded={wanted === kind}
    onclick={({ currentTarget }) => ([wanted, opener] = [kind, currentTarget])}
  >
    {t(`choice.${kind}`)}
  </button>
{/snippet}

{#if choice}
  <div class="no-print" data-choice>
    <p>
      <strong><Filled text={t('choice.until')} when={dayAndTime(choice.until, showtime.zone ?? 'UTC')} /></strong>
      {t(`choice.default.${choice.default}`)}
      {#if preview.deducted}
        <Filled text={t('choice.charged_back')} sum={money({ ...order.total, amount: preview.deducted })} />
      {/if}
    </p>
    <p class="row">
      {#if tickets.some(({ id }) => options[id]?.exchange)}
        <a class="button main" href={stepLink({ change: showtime.id })}>{t('choice.date')}</a>
      {/if}
      {#if isPaid && preview.deducted !== preview.amount?.amount}{@render button('credit')}{/if}
      {@render button('refund')}
      {#if brand()?.takes_donations && mayDonate(order)}{@render button('donation')}{/if}
    </p>
    {#if wanted}
      {#key wanted}
        <RefundForm
          {...form}
          {order}
          {tickets}
          preset={wanted}
          keepsFees={() => false}
          onrefunded={(refunded) => ((wanted = undefined), onrefunded(refunded))}
          oncancel={() => ((wanted = undefined), opener?.focus())}
        />
      {/key}
    {:else}<p class="small">{t('choice.more')}</p>{/if}
  </div>
{/if}

<style>
  .button {
    flex: 1 1 auto;
  }
</style>
