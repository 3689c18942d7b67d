<!-- Withdrawing from the purchase of a gift voucher: choosing the order, or proving the address to find it; then confirming. -->
<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import AskForLink from '../account/AskForLink.svelte';
  import { checkSession } from '../account/session';
  import { allKept, ofOrder, tokenIn } from '../api/kept';
  import { money } from '../i18n/format';
  import { say } from '../i18n/words.svelte';
  import ConfirmWithdrawal from '../legal/ConfirmWithdrawal.svelte';
  import { receivedAt } from '../legal/dates';
  import { giftLineOf } from '../lines/lines';
  import { tell } from 'texts:legal';
  import { brand, ofHouse, sellerLine, wear } from '../parts/brand.svelte';
  import Exact from '../parts/Exact.svelte';
  import ProblemBox from '../parts/ProblemBox.svelte';
  import Title from '../parts/Title.svelte';
  import { Work } from '../parts/work.svelte';
  import { here } from '../router.svelte';
  import { readOwnOrders } from './tickets/own-orders';

  let { id: _ }: { id: string } = $props();
  const work = new Work();
  const kept = allKept().flatMap(({ order, token, gift, addedGift, startsAt }) => {
    const bought = gift ? { value: gift.value, reference: gift.reference, orderedAt: startsAt } : addedGift;
    return order && bought ? [{ order, token, ...bought }] : [];
  });
  let own: typeof kept = $state.raw([]);
  const gifts = $derived([...kept, ...own.filter(({ order }) => !kept.some((one) => one.order === order))]);
  /** The order and the token of a link that did not work. */
  let unknown = $state('');

  const order = $derived(new URLSearchParams(here.query).get('order'));
  const token = $derived(tokenIn(here.hash) ?? ofOrder(order ?? '')?.token ?? '');
  const contact = $derived([sellerLine() || brand()?.name, brand()?.email].filter(Boolean).join(', '));

  // With an order, the page gets the branding of its seller once that has loaded.
  $effect(() => {
    const organization = new URLSearchParams(here.query).get('of') ?? undefined;
    untrack(() => void wear(organization));
  });

  async function loadOwn(): Promise<void> {
    if (!(await checkSession()).email) return;
    own = (await readOwnOrders()).flatMap((one) => {
      const value = one.gift?.value ?? giftLineOf(one)?.total;
      return value
        ? { order: one.id, token: '', value, reference: one.booking_reference, orderedAt: one.placed_at }
        : [];
    });
  }
  onMount(() => void work.do(loadOwn));
</script>

<Title text={say('nav.withdraw')} />
<div class="page">
  <h1>{say('nav.withdraw')}</h1>
  {#if order && order + token !== unknown}
    {#key order + token}<ConfirmWithdrawal id={order} {token} onunknown={() => (unknown = order + token)} />{/key}
  {:else}
    <p class="say">{tell('withdraw.lead')}</p>
    {#if order}<p class="note warn" role="alert">{tell('withdraw.unknown')}</p>{/if}
    {#if gifts.length}
      <h2 class="rule">{tell('withdraw.here')}</h2>
      {#each gifts as { order, token, value, reference, orderedAt } (order)}
        <p>
          <a href="/withdraw?order={order}{token && `#${token}`}">
            {say('gift')}, <Exact text={[reference, money(value)].filter(Boolean).join(', ')} />, {receivedAt(
              orderedAt,
            )}
          </a>
        </p>
      {/each}
    {/if}
    {#if work.problem}<ProblemBox problem={work.problem} retry={() => work.do(loadOwn)} />{/if}
    <div class="panel">
      <AskForLink lead={tell('withdraw.link')} next="/withdraw{ofHouse()}" isMain={!own.length} />
    </div>
  {/if}
  <h2 class="rule">{tell('withdraw.right')}</h2>
  <p>{tell('withdraw.right.period')}</p>
  <p>{tell('withdraw.right.letter')} <a href="/legal{ofHouse()}">{contact || say('nav.legal')}</a></p>
  <p>{tell('withdraw.right.effect')}</p>
  <p>{tell('sale.no_withdrawal')}</p>
</div>

<style>
  .page {
    max-inline-size: 38rem;
  }
  .panel {
    margin-block: var(--s5);
  }
</style>
