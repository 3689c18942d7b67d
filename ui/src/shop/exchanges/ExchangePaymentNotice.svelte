<!-- An exchange whose difference has not been paid: paying after all, giving up, or why it has ended. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import { dayAndTime, lastDay, localZone, money, time } from '$lib/i18n/format';
  import { t } from 'texts:order+order-status+exchange';
  import Exact from '$lib/components/Exact.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import ProblemBox from '$lib/components/ProblemBox.svelte';
  import { Work } from '$lib/components/work.svelte';
  import { stepLink } from './step-links';
  import { hasJustFailed } from './outcome';
  import { describe, placesIn } from './places';
  import { explained } from './exchange-text';

  type Props = {
    order: Schemas['Order'];
    exchange: Schemas['ExchangePayment'];
    options: Record<string, Schemas['TicketOptions']> | undefined;
    headers: Record<string, string>;
    onchanged: () => Promise<void>;
  };
  let { order, exchange, options, headers, onchanged }: Props = $props();
  const { payment, refunded } = $derived(exchange);
  const work = new Work();
  let hasGivenUp = $state(false);
  const old = $derived(order.tickets.filter(({ id }) => exchange.tickets.includes(id)));
  const areUntouched = $derived(
    old.every(({ state, holder, inside_since }) => state === 'valid' && !holder && !inside_since),
  );
  const exchangeable = $derived(old.find(({ id, state }) => state === 'valid' && options?.[id]?.exchange));

  async function giveUp(): Promise<void> {
    const params = { path: { order: order.id, exchange: exchange.id } };
    await given(client.DELETE('/api/v1/orders/{order}/exchanges/{exchange}', { params, headers }));
    hasGivenUp = true;
    await onchanged();
  }
</script>

<div class="no-print" role="status" data-exchange={exchange.state}>
  {#if exchange.state === 'pending'}
    {const isConfirming = $derived(payment.state === 'capturing' || payment.state === 'captured')}
    {const isDeclined = $derived(!!payment.declined && !isConfirming)}
    <div class="note {isDeclined ? 'bad' : 'warn'}">
      <h2>
        {#if isConfirming}{t('status.confirming')}
        {:else if payment.state === 'creating'}{t('order.asking')}
        {:else}{t(isDeclined ? 'status.declined' : 'status.unpaid')}{/if}
      </h2>
      {#each exchange.items as item, n (n)}
        <p>
          {t('change.sums.new')}:
          <strong>{item.title}, <Exact text={dayAndTime(item.starts_at, item.zone)} />{lastDay(item)}</strong><br />
          <Exact text={describe(placesIn(item))} />
        </p>
      {/each}
      {#if isConfirming}<p>{t('order.confirming.more')}</p>
      {:else}
        <p>
          {#if isDeclined}{t('order.declined.more')}{/if}
          {t('change.safe')}
          {#if payment.pays_until}
            <Filled text={t('order.until')} time={time(payment.pays_until, localZone)} />
          {/if}
        </p>
        <p class="row">
          {#if payment.page}
            <a class="button main" href={payment.page}>
              <Filled text={t(isDeclined ? 'pay.again' : 'pay.on')} price={money(payment.amount)} />
            </a>
          {/if}
          <button class="button" type="button" disabled={work.busy} onclick={() => work.do(giveUp)}>
            {t('change.give_up')}
          </button>
        </p>
      {/if}
    </div>
    {#if work.problem}<ProblemBox problem={explained(work.problem)} />{/if}
  {:else if hasGivenUp || hasJustFailed(order)}
    <div class={['note', { warn: !hasGivenUp }]}>
      <h2>{t(hasGivenUp ? 'change.given_up' : areUntouched ? 'change.failed.kept' : 'change.failed.none')}</h2>
      <p>
        {#if !hasGivenUp}{t(areUntouched ? 'change.failed.payment' : 'change.failed.tickets')}{/if}
        {#if refunded?.amount}<Filled text={t('change.how.to_card')} sum={money(refunded)} />
        {:else}{t('change.failed.more')}{/if}
      </p>
      {#if exchangeable && !hasGivenUp}
        <p><a class="button main" href={stepLink({ change: exchangeable.showtime })}>{t('retry')}</a></p>
      {/if}
    </div>
  {/if}
</div>
