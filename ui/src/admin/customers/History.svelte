<!-- A customer's orders, visits, answers about marketing and merges, latest first. Merges are undone here. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { client, given, type Schemas } from '../../api/client';
  import { money } from '../../i18n/format';
  import { say } from '../../i18n/words.svelte';
  import Exact from '../../parts/Exact.svelte';
  import { Work } from '../../parts/work.svelte';
  import Confirm from '../Confirm.svelte';
  import { currentPerformances } from '../orders/groups';
  import State from '../orders/State.svelte';
  import { Paged } from '../paged.svelte';
  import Refusal from '../Refusal.svelte';
  import { contactLine, customerName, localDay, pairOf, type Profile } from './customer';
  import { word } from './words';

  type Entry = {
    at: string;
    text: string;
    more?: string;
    order?: Schemas['Order'];
    record?: Schemas['CustomerRecord'];
  };
  let { customer, onchange }: { customer: Profile; onchange: () => Promise<void> } = $props();
  const [orders, work] = [new Paged<Schemas['Order']>(), new Work()];
  let separating: Entry['record'] = $state.raw();

  $effect(() => {
    const wanted = { customer: customer.id, sort: 'newest' } as const;
    void untrack(() =>
      orders.load((page) => given(client.GET('/api/v1/orders', { params: { query: { ...wanted, ...page } } }))),
    );
  });
  const entries = $derived.by(() => {
    const all: Entry[] = [
      ...(orders.items ?? []).map((order) => ({
        at: order.placed_at,
        text: word('cus.history.order'),
        more: order.gift ? say('gift') : [...new Set(currentPerformances(order).map(({ title }) => title))].join(', '),
        order,
      })),
      ...customer.past_visits.map(({ starts_at: at, came, title }) => ({
        at,
        text: word(came ? 'cus.history.came' : 'cus.history.missed'),
        more: title,
      })),
      ...[...customer.consent_history].reverse().map(({ at, channel, state, source, wording }) => ({
        at,
        text: `${word('cus.marketing')} (${word(`cus.channel.${channel}`)}): ${word(`cus.state.${state}`)}`,
        more: [word(`cus.source.${source}`), wording].filter(Boolean).join(' · '),
      })),
      ...customer.merged.map((record) => ({
        at: record.merged_at ?? record.created_at,
        text: word('cus.history.merged', { name: customerName(record) }),
        more: contactLine(record),
        record,
      })),
    ];
    // Older entries wait for the orders of their time, so that the list has no gaps.
    const from = orders.next ? Date.parse(orders.items?.at(-1)?.placed_at ?? '') || 0 : 0;
    return all.filter(({ at }) => Date.parse(at) >= from).sort((a, b) => Date.parse(b.at) - Date.parse(a.at));
  });
  const undo = (other: string) =>
    work.do(async () => {
      await given(client.DELETE('/api/v1/customers/{customer}/merges/{other}', pairOf(customer.id, other)));
      await onchange();
      separating = undefined;
    });
</script>

<section class="card" data-history>
  <header><h2>{word('cus.history')}</h2></header>
  {#if orders.problem}<Refusal problem={orders.problem} retry={() => orders.load()} />{/if}
  <ol class="plain todo">
    {#each entries as { at, text, more, order, record }, nth (nth)}
      <li>
        <time class="dim" datetime={at}>{localDay(at)}</time>
        <div class="what">
          <strong>{text}</strong>
          {#if order}<a href="/admin/order/{order.id}"><Exact text={order.booking_reference} /></a>{/if}
          <div class="dim">{more}</div>
        </div>
        {#if order}<span><State {order} /> <Exact text={money(order.total)} /></span>{/if}
        {#if record?.merged_into === customer.id}
          <button class="button" type="button" onclick={() => (separating = record)}>{word('cus.unmerge')}</button>
        {/if}
      </li>
    {:else}{#if orders.items}<li class="dim">{word('cus.history.none')}</li>{/if}{/each}
  </ol>
  {#if orders.next}<footer>
      <button class="button" type="button" onclick={() => orders.more()}>{say('more')}</button>
    </footer>{/if}
</section>
{#if separating}
  {@const { id } = separating}
  <Confirm
    title={word('cus.unmerge')}
    does={word('cus.unmerge')}
    busy={work.busy}
    onyes={() => undo(id)}
    onno={() => (separating = undefined)}
  >
    <p>{word('cus.unmerge.more', { name: customerName(separating) })}</p>
    {#if work.problem}<Refusal problem={work.problem} />{/if}
  </Confirm>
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
