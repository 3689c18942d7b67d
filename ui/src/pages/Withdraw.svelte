<!-- Withdrawing from the purchase of a gift voucher: choosing the order, or having its link sent; then confirming. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { client, given } from '../api/client';
  import { allKept, ofOrder, tokenIn } from '../api/kept';
  import { money } from '../i18n/format';
  import { say } from '../i18n/words.svelte';
  import ConfirmWithdrawal from '../legal/ConfirmWithdrawal.svelte';
  import { receivedAt } from '../legal/dates';
  import { tell } from 'texts:legal';
  import { brand, ofHouse, sellerLine, wear } from '../parts/brand.svelte';
  import Exact from '../parts/Exact.svelte';
  import ProblemBox from '../parts/ProblemBox.svelte';
  import Title from '../parts/Title.svelte';
  import { Work } from '../parts/work.svelte';
  import { here } from '../router.svelte';

  let { id: _ }: { id: string } = $props();
  const work = new Work();
  const kept = allKept().flatMap(({ order, token, gift, addedGift, startsAt }) => {
    const bought = gift ? { value: gift.value, reference: gift.reference, orderedAt: startsAt } : addedGift;
    return order && bought ? [{ order, token, ...bought }] : [];
  });
  let email = $state('');
  let isSent = $state(false);
  /** The order whose link did not work. */
  let unknown = $state('');

  const order = $derived(new URLSearchParams(here.query).get('order'));
  const contact = $derived([sellerLine() || brand()?.name, brand()?.email].filter(Boolean).join(', '));

  // With an order, the page gets the branding of its seller once that has loaded.
  $effect(() => {
    const organization = new URLSearchParams(here.query).get('of') ?? undefined;
    untrack(() => void wear(organization));
  });

  function sendLinks(event: SubmitEvent): void {
    event.preventDefault();
    if (work.busy) return;
    isSent = false;
    void work.do(async () => {
      await given(client.POST('/api/v1/withdrawal-links', { body: { email: email.trim() } }));
      isSent = true;
    });
  }
</script>

<Title text={say('nav.withdraw')} />
<div class="page">
  <h1>{say('nav.withdraw')}</h1>
  {#if order && order !== unknown}
    {#key order}
      <ConfirmWithdrawal
        id={order}
        token={tokenIn(here.hash) ?? ofOrder(order)?.token ?? ''}
        onunknown={() => (unknown = order)}
      />
    {/key}
  {:else}
    <p class="say">{tell('withdraw.lead')}</p>
    {#if order}<p class="note warn" role="alert">{tell('withdraw.unknown')}</p>{/if}
    {#if kept.length}
      <h2 class="rule">{tell('withdraw.here')}</h2>
      {#each kept as { order, token, value, reference, orderedAt } (order)}
        <p>
          <a href="/withdraw?order={order}#{token}">
            {say('gift')}, <Exact text={[reference, money(value)].filter(Boolean).join(', ')} />, {receivedAt(
              orderedAt,
            )}
          </a>
        </p>
      {/each}
    {/if}
    <form class="panel stack" onsubmit={sendLinks}>
      <p>{tell('withdraw.link')}</p>
      <div class="field">
        <label for="email">{say('account.email')}</label>
        <input id="email" type="email" autocomplete="email" required maxlength="200" bind:value={email} />
      </div>
      <button class="button main">{tell('withdraw.link.send')}</button>
      {#if work.problem}<ProblemBox problem={work.problem} />{/if}
      <div role="status">
        {#if isSent}<p class="note good">{tell('withdraw.link.sent')}</p>{/if}
      </div>
    </form>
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
  form {
    margin-block: var(--s5);
  }
</style>
