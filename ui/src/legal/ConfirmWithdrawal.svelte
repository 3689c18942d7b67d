<!-- The withdrawal from one order: who withdraws from what and with what effect, the confirmation, and the outcome. -->
<script lang="ts">
  import { onMount, tick } from 'svelte';
  import { client, given, type Schemas } from '../api/client';
  import { holdToken } from '../api/kept';
  import { money } from '../i18n/format';
  import { say } from '../i18n/words.svelte';
  import { giftLineOf } from '../lines/lines';
  import { wear } from '../parts/brand.svelte';
  import Exact from '../parts/Exact.svelte';
  import Filled from '../parts/Filled.svelte';
  import ProblemBox from '../parts/ProblemBox.svelte';
  import { Work } from '../parts/work.svelte';
  import { lastDay, receivedAt } from './dates';
  import { tell } from 'texts:legal';

  type Props = { id: string; token: string; onunknown: () => void };
  let { id, token, onunknown }: Props = $props();

  const OBSTACLES = ['expired', 'spent', 'reserved', 'being_paid', 'closed'] as const;
  const work = new Work();
  let order: Schemas['Order'] | undefined = $state.raw();
  let outcome: HTMLElement | undefined = $state();

  const request = $derived({ params: { path: { order: id } }, headers: holdToken(token) });
  /** Present if the voucher is only a part of the order. */
  const line = $derived(order && giftLineOf(order));
  const withdrawal = $derived((order?.gift ?? line?.gift)?.withdrawal);
  const obstacle = $derived(OBSTACLES.find((state) => state === withdrawal?.state));
  const way = $derived(order?.payments[0]?.method === 'transfer' ? 'transfer' : 'card');

  const read = async () => (order = await given(client.GET('/api/v1/orders/{order}', request)));

  async function load(): Promise<void> {
    await work.do(read);
    if (order) void wear(order.organization);
    else if ([400, 401, 403, 404].includes(work.problem?.status ?? 0)) onunknown();
  }
  onMount(load);

  async function confirm(): Promise<void> {
    if (work.busy) return;
    await work.do(async () => (order = await given(client.POST('/api/v1/orders/{order}/withdrawal', request))));
    // The voucher was used or the period ended since the page was loaded, and the order says which.
    if (work.problem?.status === 409) await work.do(read);
    await tick();
    outcome?.focus();
  }
</script>

{#if order && withdrawal}
  {@const price = line?.total ?? order.total}
  {#if withdrawal.withdrawn_at}
    {@const refund = line
      ? order.refunds.find(({ lines }) => lines?.some((one) => one.line === line.line))
      : order.refunds.at(-1)}
    <div class="note good" tabindex="-1" bind:this={outcome} data-withdrawn>
      <h2>{tell('withdraw.done')}</h2>
      <p>
        {tell('withdraw.received', { time: receivedAt(withdrawal.withdrawn_at) })}
        {tell('withdraw.acknowledged', { email: order.buyer.email ?? '' })}
      </p>
      <p>
        {#if refund}<Filled text={tell(`withdraw.done.${way}`)} amount={money(refund.amount)} />
        {:else}{tell('withdraw.done.unpaid')}{/if}
      </p>
    </div>
  {:else if obstacle}
    <div class="note warn" tabindex="-1" bind:this={outcome}>
      <p>{tell(`withdraw.${obstacle}`, { day: withdrawal.ends_at ? lastDay(withdrawal.ends_at) : '' })}</p>
    </div>
  {:else}
    <p class="say">{tell('withdraw.declaration')}</p>
  {/if}
  <div class="panel stack">
    <dl>
      <dt>{say('gift')}</dt>
      <dd><Exact text={money(price)} /></dd>
      <dt>{tell('withdraw.reference')}</dt>
      <dd><Exact text={order.booking_reference} /></dd>
      <dt>{tell('withdraw.ordered')}</dt>
      <dd>{receivedAt(order.placed_at)}</dd>
      <dt>{tell('withdraw.name')}</dt>
      <dd>{order.buyer.name}</dd>
      <dt>{tell('withdraw.email')}</dt>
      <dd>{order.buyer.email}</dd>
    </dl>
    {#if withdrawal.refund}
      {@const { refund } = withdrawal}
      <p>
        {#if refund.amount}
          {#if refund.amount < price.amount}{tell('withdraw.partly')}{/if}
          <Filled text={tell(`withdraw.effect.${way}`)} amount={money(refund)} />
          {#if line}{tell('withdraw.only_gift')}{/if}
        {:else}{tell('withdraw.effect.unpaid')}{/if}
      </p>
      {#if work.problem}<ProblemBox problem={work.problem} />{/if}
      <button class="button main wide" type="button" onclick={confirm}>{tell('withdraw.confirm')}</button>
    {/if}
  </div>
{:else if order}
  <p class="note">{tell('sale.no_withdrawal')}</p>
{:else if work.problem}
  <ProblemBox problem={work.problem} retry={load} />
{:else}
  <div class="skeleton" aria-hidden="true"><div></div></div>
{/if}
{#if order}<p><a href="/o/{id}{token && `#${token}`}">{tell('withdraw.order')}</a></p>{/if}

<style>
  .panel {
    margin-block: var(--s5);
  }
  dl {
    margin: 0;
    overflow-wrap: anywhere;
  }
  dt {
    color: var(--ink-2);
    font-size: var(--t-s);
  }
  dd {
    margin: 0 0 var(--s3);
  }
</style>
