<!-- A cancelled date: all its tickets are given back once somebody says so, and how far that is. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { client, given, type Schemas } from '$lib/api/client';
  import { type Problem, problemOf } from '$lib/api/problem';
  import { say } from '$lib/i18n/words.svelte';
  import Confirm from '$admin/kit/Confirm.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { repeat } from '$admin/kit/repeat.svelte';
  import { may } from '$admin/shared/session/session.svelte';
  import { tell } from 'texts:admin';

  let { showtime, hasChoice, choice }: { showtime: string; hasChoice: boolean; choice: Snippet } = $props();
  const LOOK_EVERY_MS = 2_000;

  let refunds: Schemas['ShowtimeRefunds'] | undefined = $state.raw();
  /** Nobody has asked for them yet. */
  let none = $state(false);
  let refused: Problem | undefined = $state.raw();
  let asks = $state(false);
  let busy = $state(false);
  let keepFees = $state(false);
  let reason = $state('');
  const params = $derived({ path: { showtime } });

  repeat(LOOK_EVERY_MS, async () => {
    try {
      refunds = await given(client.GET('/api/v1/showtimes/{showtime}/refunds', { params }));
      [none, refused] = [false, undefined];
    } catch (error) {
      const problem = problemOf(error);
      if (problem.status === 404) none = true;
      else refused = problem;
    }
  });
  async function begin(): Promise<void> {
    busy = true;
    try {
      refunds = await given(client.POST('/api/v1/showtimes/{showtime}/refunds', { params, body: { keep_fees: keepFees, reason: reason.trim() } }));
      [none, refused] = [false, undefined];
    } catch (error) {
      refused = problemOf(error);
    }
    [busy, asks] = [false, false];
  }
</script>

<div class="note warn" data-refunds={refunds?.state ?? 'none'}>
  <h2>{say('state.cancelled')}</h2>
  {#if refused}<Refusal problem={refused} />{/if}
  {#if refunds}
    <p role="status">{refunds.state === 'done' ? tell('calledoff.done', { n: refunds.orders }) : tell('calledoff.running', { n: refunds.orders, left: refunds.orders_left })}</p>
    <p class="small">{tell('calledoff.money', { done: refunds.money.done, underway: refunds.money.pending - refunds.money.to_pay_out + refunds.money.sent, failed: refunds.money.failed })}{#if refunds.money.failed}&nbsp;<a href="/admin">{tell('today')}</a>{/if}</p>
    {#if refunds.money.to_pay_out}<p><a href="/admin/orders?view=payouts">{tell('calledoff.desk', { n: refunds.money.to_pay_out })}</a></p>{/if}
  {:else if none}
    {#if !hasChoice}<p>{tell('calledoff.not')}</p>{/if}
    {@render choice()}
    {#if may('manage')}<p><button class="button" class:main={!hasChoice} type="button" onclick={() => (asks = true)}>{tell('calledoff.do')}</button></p>{/if}
  {/if}
</div>
{#if asks}
  <Confirm title={tell('calledoff.sure')} does={tell('calledoff.do')} {busy} onyes={begin} onno={() => (asks = false)}>
    <p>{tell('calledoff.sure.more')}</p>
    {#if hasChoice}<p>{tell('calledoff.ends_choice')}</p>{/if}
    <label class="field"><span>{tell('refund.reason')}</span><input maxlength="500" bind:value={reason} /></label>
    <label class="check"><input type="checkbox" bind:checked={keepFees} />{tell('refund.fees')}</label>
  </Confirm>
{/if}
