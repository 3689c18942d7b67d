<!-- A customer's orders, credit, visits, answers about marketing and merges, latest first. Merges are undone here. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { client, given, type Schemas } from '$lib/api/client';
  import { money } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import { signedIn } from '$admin/kit/money/format';
  import { dateOnly } from '$admin/kit/time/days';
  import { Paged } from '$admin/kit/paged.svelte';
  import State from '$admin/shared/orders/State.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { type Profile } from '$admin/shared/customers/customer';
  import { type Entry, historyOf } from './history';
  import CustomerUnmergeDialog from './CustomerUnmergeDialog.svelte';
  import { t } from 'texts:admin-customers';

  let { customer, onchange }: { customer: Profile; onchange: () => Promise<void> } = $props();
  const orders = new Paged<Schemas['Order']>();
  let separating: Entry['record'] = $state.raw();
  const close = () => (separating = undefined);

  $effect(() => {
    const wanted = { customer: customer.id, sort: 'newest' } as const;
    void untrack(() =>
      orders.load((page) => given(client.GET('/api/v1/orders', { params: { query: { ...wanted, ...page } } }))),
    );
  });
  const entries = $derived.by(() => {
    // Older entries wait for the orders of their time, so that the list has no gaps.
    const from = orders.next ? Date.parse(orders.items?.at(-1)?.placed_at ?? '') || 0 : 0;
    return historyOf(customer, orders.items ?? []).filter(({ at }) => Date.parse(at) >= from);
  });
</script>

<section class="card" data-history>
  <header><h2>{t('cus.history')}</h2></header>
  {#if orders.problem}<Refusal problem={orders.problem} retry={() => orders.load()} />{/if}
  <ol class="plain todo">
    {#each entries as { at, text, more, link, amount, order, record }, nth (nth)}
      <li>
        <time class="dim" datetime={at}>{dateOnly(at)}</time>
        <div class="what">
          <strong>{text}</strong>
          {#if link}<a href={link.href}><Exact text={link.text} /></a>{/if}
          <div class="dim">{more}</div>
        </div>
        {#if order}<span><State {order} /> <Exact text={money(order.total)} /></span>{/if}
        {#if amount}<span class="num"><Exact text={signedIn(amount.currency)(amount.amount)} /></span>{/if}
        {#if record?.merged_into === customer.id}
          <button class="button" type="button" onclick={() => (separating = record)}>{t('cus.unmerge')}</button>
        {/if}
      </li>
    {:else}{#if orders.items}<li class="dim">{t('cus.history.none')}</li>{/if}{/each}
  </ol>
  {#if orders.next}<footer>
      <button class="button" type="button" onclick={() => orders.more()}>{t('more')}</button>
    </footer>{/if}
</section>
{#if separating}
  <CustomerUnmergeDialog {customer} other={separating} ondone={() => onchange().then(close)} onno={close} />
{/if}

<style>
  li {
    flex-wrap: wrap;
    row-gap: var(--s1);
  }
  time {
    min-inline-size: 6em;
  }
  .what {
    flex: 1 1 11rem;
    overflow-wrap: anywhere;
  }
</style>
