<!-- The extras, donations and gift voucher of an order and of those that add to it, and what has become of each. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { money } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import { lineName, linesOf } from './lines';
  import { statusOf, wasDonated } from './line-status';
  import { t } from 'texts:lines';

  type Props = {
    order: Schemas['Order'];
    /** Empty if the page has named the performance already. */
    performanceOf: (showtime: string) => string;
    linkTo: (addition: Schemas['OrderAddition']) => string;
    isForBuyer?: boolean;
  };
  let { order, performanceOf, linkTo, isForBuyer = false }: Props = $props();

  /** What went back for a membership, if that is less than its price because its savings were deducted. */
  function partRefunded({ line, membership, total }: Schemas['OrderLine']): Schemas['Money'] | undefined {
    const own = order.refunds.flatMap(({ lines = [] }) => lines.filter((one) => one.line === line));
    const amount = own.reduce((sum, one) => sum + one.amount.amount, 0);
    return membership && own.length && amount < total.amount ? { ...total, amount } : undefined;
  }

  $effect(() => {
    const shown = order;
    if (isForBuyer && shown.lines?.some(({ membership }) => membership))
      import('$domain/memberships/joined.svelte').then(
        ({ followOrder }) => followOrder(shown),
        () => undefined,
      );
  });
</script>

{#snippet row(line: Schemas['OrderLine'], state: string, addition?: Schemas['OrderAddition'])}
  {const status = $derived(statusOf(line, state))}
  {const performance = $derived(line.showtime && !line.whole_event && performanceOf(line.showtime))}
  {const part = $derived(!addition && partRefunded(line))}
  <li data-line={line.kind}>
    <div>
      <strong>{lineName(line)}</strong>
      {#if status}
        <span class={['tag', { ok: status === 'to_collect', warn: status === 'unpaid' }]}>
          {#if part}<Filled text={t('lines.partly_refunded')} sum={money(part)} />
          {:else if status === 'refunded' && !addition && wasDonated(order, line)}{t('lines.donated')}
          {:else}{t(`lines.${status}`)}{/if}
        </span>
      {/if}
      {#if line.refunded && status !== 'refunded'}
        <div class="small">{t('lines.some_refunded', { n: line.refunded })}</div>
      {/if}
      {#if performance}<div class="small dim">{performance}</div>{/if}
      {#if line.gift?.code && !status}
        {const code = $derived(line.gift.code)}
        {const { balance, message } = $derived(line.gift)}
        <div data-code><Filled text={t('lines.code')} {code} /></div>
        {#if balance && balance.amount !== line.price.amount}
          <div class="small"><Filled text={t('lines.balance')} sum={money(balance)} /></div>
        {/if}
        {#if message}<div class="small dim message" translate="no">{message}</div>{/if}
      {/if}
      {#if line.membership && !status && isForBuyer}
        {const membership = $derived(line.membership)}
        {#await import('$domain/memberships/BoughtMembershipNotice.svelte') then { default: Bought }}<Bought
            {membership}
            {order}
          />{/await}
      {/if}
      {#if addition}
        <a class="small" href={linkTo(addition)}>
          <Filled text={t('lines.addition')} reference={addition.booking_reference} />
        </a>
      {/if}
    </div>
    <span class="num"><Exact text={money(line.total)} /></span>
  </li>
{/snippet}

<ul class="plain" data-lines>
  {#each linesOf(order) as line (line.line)}{@render row(line, order.state)}{/each}
  {#each order.additions ?? [] as addition (addition.order)}
    {#each addition.lines as line (line.line)}{@render row(line, addition.state, addition)}{/each}
  {/each}
</ul>

<style>
  li {
    display: flex;
    justify-content: space-between;
    gap: var(--s3);
    padding-block: var(--s2);
    overflow-wrap: anywhere;
  }
  li + li {
    border-block-start: 1px solid var(--hair);
  }
  a {
    display: block;
    padding-block: var(--s1);
  }
  .num {
    flex: none;
  }
  .message {
    white-space: pre-line;
  }
</style>
