<!-- Money that came into the account, the newest first: all of it, or only what needs a decision. -->
<script lang="ts">
  import { onMount, tick } from 'svelte';
  import { SvelteSet } from 'svelte/reactivity';
  import { client, given, type Schemas } from '$lib/api/client';
  import { money } from '$lib/i18n/format';
  import { say } from '$lib/i18n/words.svelte';
  import Exact from '$lib/components/Exact.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import { Work } from '$lib/components/work.svelte';
  import { calendarDay } from '$admin/kit/money/format';
  import { Paged } from '$admin/kit/paged.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import AnswerQuestion from './DuplicateTransferCard.svelte';
  import ConfirmAmount from './TransferAmountConfirmDialog.svelte';
  import CorrectCredit from './BankCreditCorrectDialog.svelte';
  import { type Decision, decisionsFor, namesInvoice, openDoubt } from './credits';
  import Decide from './Decide.svelte';
  import Doubt from './BankCreditDoubtText.svelte';
  import IgnoreCredits from './BankCreditIgnoreDialog.svelte';
  import { findById, isCreditFoundBy, readAtLeast, signedAmount, totals } from './credit-lists';
  import Suggestion from './BankCreditMatchReason.svelte';
  import Verdict from './BankCreditVerdictText.svelte';
  import { TONES } from './state-colours';
  import { may } from '$admin/shared/session/session.svelte';
  import { type Key as BankKey, word } from 'texts:admin-bank';

  type Credit = Schemas['BankCredit'];
  let { open }: { open: boolean } = $props();
  /** How many credits a search reads at a time. */
  const SEARCHED = 1_000;
  let search = $state('');
  const read = (query: { limit: number; cursor?: string }) => given(client.GET('/api/v1/bank-credits', { params: { query: { ...query, ...(open ? { state: 'open' } : {}) } } }));
  // After a decision the list is read as far as it was shown, so that staff keep their place.
  const list: Paged<Credit> = new Paged<Credit>((query) => readAtLeast(Math.max(search ? SEARCHED : 0, query.cursor ? 0 : (list.items?.length ?? 0)), query, read));
  let isSearching = $state(false);
  const found = $derived((list.items ?? []).filter((credit) => isCreditFoundBy(credit, search)));
  const ticked = new SvelteSet<string>();
  /** A credit that may be for an order can only be ignored in its own dialog, which names that order. */
  const canTick = ({ state, suggestions }: Credit) => state === 'unmatched' && !suggestions?.length;
  const selected = $derived(found.filter((credit) => canTick(credit) && ticked.has(credit.id)));
  const unrelated = $derived(found.filter((credit) => canTick(credit) && !credit.doubt));
  let ignoring: Credit[] | undefined = $state.raw();
  let ignored = $state(0);
  let asks: { credit: Credit; decision: Decision | 'answer' | 'confirm' | 'correct' } | undefined = $state.raw();
  let decided: Credit | undefined = $state.raw();
  let note: HTMLElement | undefined = $state();
  const finding = new Work();
  onMount(() => void list.load());

  function stateOf(credit: Credit): string {
    const doubt = openDoubt(credit);
    if (!doubt && credit.state === 'unmatched' && namesInvoice(credit)) return word('bank.is.to_assign');
    return word(doubt ? `bank.doubt.${doubt}` : (`bank.is.${credit.payout ? 'payout' : credit.state}` as BankKey));
  }
  const needsCheck = ({ state, unconfirmed }: Credit) => unconfirmed && state === 'to_return';
  const correctionOf = ({ payout }: Credit, { action }: Schemas['BankCreditCorrection']) => word(action === 'reverse' ? 'bank.reverse' : `bank.correct.${payout ? 'payout' : action}.do`);
  function select(credits: Credit[], isTicked: boolean): void {
    for (const { id } of credits) {
      if (isTicked) ticked.add(id);
      else ticked.delete(id);
    }
  }
  async function readForSearch(): Promise<void> {
    if (isSearching || !list.next || (list.items?.length ?? 0) >= SEARCHED) return;
    isSearching = true;
    await list.load();
    isSearching = false;
  }
  /** The credit that a reversal takes back is seldom in the list that is shown. */
  const correctReversed = (id: string) => finding.do(async () => {
    const credit = await findById<Credit>(id, (query) => given(client.GET('/api/v1/bank-credits', { params: { query } })));
    if (credit?.correction && credit.orders.length) [asks, decided, ignored] = [{ credit, decision: 'correct' }, undefined, 0];
    else await list.load();
  });
  async function done(credit: Credit | undefined, count = 0): Promise<void> {
    [asks, ignoring, decided, ignored] = [undefined, undefined, credit, count];
    await tick();
    // The button that had the focus is about to go with its row.
    note?.focus({ preventScroll: true });
    await list.load();
  }
</script>

{#snippet orders(credit: Credit)}{#each credit.orders as { id, booking_reference: reference, buyer } (id)}{' '}<a href="/admin/order/{id}">{buyer ? word('bank.order.of', { name: buyer }) : reference}</a>{/each}{/snippet}

{#snippet act(credit: Credit, decision: NonNullable<typeof asks>['decision'], label: string)}<button type="button" aria-label="{label}: {credit.payer} {money(signedAmount(credit))}" onclick={() => ([asks, decided, ignored] = [{ credit, decision }, undefined, 0])}>{label}</button>{/snippet}

{#if finding.problem}<Refusal problem={finding.problem} />{/if}
{#if list.problem}<Refusal problem={list.problem} retry={() => list.load()} />
{:else if !list.items}<div class="skeleton" aria-hidden="true"><div></div><div></div></div>
{:else if !list.items.length && !list.next}<div class="card empty"><h2>{word(open ? 'bank.open.none' : 'bank.credits.none')}</h2><p>{word(open ? 'bank.open.none.more' : 'bank.credits.none.more')}</p></div>
{:else}
  <div class="card table-scroll" tabindex="-1">
    <div class="filters">
      <input class="input" type="search" autocomplete="off" aria-label={word('bank.search')} placeholder={word('bank.search')} bind:value={search} oninput={readForSearch} />
      <span class="dim" role="status">{isSearching ? word('bank.search.busy') : !list.next ? word('bank.count', { n: found.length }) : word(search ? 'bank.search.newest' : 'bank.count.newest', { n: found.length, read: list.items.length })}</span>
      {#if open && may('bank') && unrelated.length > 1}<button class="button" type="button" onclick={() => select(unrelated, true)}>{word('bank.select.all', { n: unrelated.length })}</button>{/if}
    </div>
    <table class="list-table cards stacked">
      <thead><tr><th scope="col">{word('bank.booked')}</th><th scope="col" class="n">{word('bank.amount')}</th><th scope="col">{word('bank.payer')}</th><th scope="col">{word('bank.state')}</th><td></td></tr></thead>
      <tbody>
        {#each found as credit (credit.id)}
          <tr data-credit={credit.id}>
            <td class="day">{#if open && may('bank')}<input type="checkbox" class:absent={!canTick(credit)} checked={ticked.has(credit.id)} aria-label="{word('bank.select')}: {credit.payer} {money(signedAmount(credit))}" onchange={(e) => select([credit], e.currentTarget.checked)} />{/if}<Exact text={calendarDay(credit.booked)} /></td>
            <td class="n strong" class:gone={credit.state === 'reversed' || credit.state === 'repeated'}><Exact text={money(signedAmount(credit))} /></td>
            <th scope="row" class="whole said"><Exact text={credit.payer} /><span class="small dim more"><Exact text={credit.text} /></span>{#if credit.by_hand}<span class="small dim more">{word('bank.by_hand')}</span>{/if}</th>
            <td class="whole said"><span class="tag {TONES[credit.payout ? 'payout' : credit.state] ?? ''}">{stateOf(credit)}</span>{@render orders(credit)}
              {#each credit.suggestions ?? [] as suggestion (suggestion.order)}<Suggestion {suggestion} />{/each}
              {#if credit.payout}<span class="small dim more"><Filled text={word('bank.why.payout')} reference={credit.payout.reference} /></span>
              {:else if openDoubt(credit)}<span class="small dim more"><Doubt line={credit} /></span>
              {:else if credit.state === 'uncertain' || credit.state === 'repeated' || credit.state === 'reversed'}<span class="small dim more">{word(`bank.why.${credit.state}`)}</span>
              {:else if credit.missing || credit.why}<span class="small dim more"><Verdict line={credit} />{#if needsCheck(credit)}{' '}{word('bank.why.unconfirmed')}{/if}</span>{/if}</td>
            <td class="n">{#if may('bank')}<span class="acts">
              {#if credit.question}{@render act(credit, 'answer', word('bank.answer'))}{/if}
              {#if credit.reverses}{@const { id } = credit.reverses}<button type="button" aria-busy={finding.busy} onclick={() => correctReversed(id)}>{word('bank.correct.unassign.do')}</button>{/if}
              {#if needsCheck(credit)}{@render act(credit, 'confirm', word('bank.confirm'))}{/if}
              {#each decisionsFor(credit) as decision (decision)}{@render act(credit, decision, word(`bank.${decision}`))}{/each}
              {#if credit.correction}{@render act(credit, 'correct', correctionOf(credit, credit.correction))}{/if}
            </span>{/if}</td>
          </tr>
        {/each}
      </tbody>
    </table>
    {#if list.next}<footer><button class="button" type="button" onclick={() => list.more()}>{say('more')}</button></footer>{/if}
  </div>
{/if}
{#if decided || ignored || selected.length}
  <div class="pinned">
    {#if decided || ignored}
      <div class="note good row" role="status" tabindex="-1" bind:this={note}>
        {#if decided}
          <p><Filled text={word('bank.decided', { state: stateOf(decided) })} amount={money(signedAmount(decided))} />{@render orders(decided)}</p>
          {#if decided.correction}<span class="acts">{@render act(decided, 'correct', correctionOf(decided, decided.correction))}</span>{/if}
        {:else}<p>{word('bank.ignore.several.done', { n: ignored })}</p>{/if}
      </div>
    {/if}
    {#if selected.length}
      <div class="bulk">
        <strong role="status"><Filled text={word('bank.selected', { n: selected.length })} amount={totals(selected)} /></strong>
        <button class="button" type="button" onclick={() => (ignoring = selected)}>{word('bank.ignore.several')}</button>
        <button class="button quiet" type="button" onclick={() => ticked.clear()}>{word('bank.select.none')}</button>
      </div>
    {/if}
  </div>
{/if}
{#if ignoring}<IgnoreCredits credits={ignoring} onclose={(count: number) => done(undefined, count)} />{/if}
{#if asks}
  {@const { credit, decision } = asks}
  {@const events = { ondone: done, onrefused: () => list.load(), onno: () => (asks = undefined) }}
  {#if decision === 'answer'}{#if credit.question}<AnswerQuestion {credit} question={credit.question} {...events} />{/if}
  {:else if decision === 'correct'}{#if credit.correction}<CorrectCredit {credit} correction={credit.correction} isTakenBack={!!list.items?.some(({ reverses }) => reverses?.id === credit.id)} {...events} />{/if}
  {:else if decision === 'confirm'}<ConfirmAmount {credit} {...events} />
  {:else}<Decide {credit} {decision} {...events} />{/if}
{/if}

<style>
  .day { white-space: nowrap; }
  .day input { margin-inline-end: var(--s3); vertical-align: middle; }
  .absent { visibility: hidden; }
  .filters input { flex: 0 1 20rem; min-inline-size: 0; }
  .filters button { margin-inline-start: auto; }
  .pinned { position: sticky; inset-block-end: var(--s3); z-index: 3; margin-block-start: var(--s3); border-radius: var(--r-control); overflow: clip; box-shadow: var(--float); }
  .pinned .note { margin: 0; border-radius: 0; outline-offset: -2px; }
  @media (max-width: 40em) { .pinned { inset-block-end: 4rem; } }
  .said { overflow-wrap: anywhere; }
  .more { display: block; font-weight: 400; }
  @media (max-width: 73.75em) { .acts { flex-wrap: wrap; } thead th { white-space: normal; } }
  @media (min-width: 40.01em) and (max-width: 73.75em) { td .acts { justify-content: end; } td .acts button { white-space: normal; text-align: end; } .tag { white-space: normal; overflow-wrap: normal; } }
</style>
