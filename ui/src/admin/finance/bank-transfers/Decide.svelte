<!-- Asks before a credit is assigned to an order, ignored, or marked as sent back. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import { Once } from '$lib/api/idempotency';
  import { money } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import { Work } from '$lib/components/work.svelte';
  import Copy from '$admin/kit/Copy.svelte';
  import { shared } from '$admin/kit/money/words';
  import Confirm from '$admin/kit/Confirm.svelte';
  import { transferDue } from '$admin/shared/orders/owed';
  import TransferEffect from '$admin/selling/orders/TransferEffect.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import ChooseOrder from './ChooseOrder.svelte';
  import { type Decision, inFours, openDoubt, suggestionFor, undecided } from './credits';
  import Doubt from './BankCreditDoubtText.svelte';
  import Suggestion from './BankCreditMatchReason.svelte';
  import StillPays from './ReversalIgnoreWarning.svelte';
  import { word } from 'texts:admin-bank';

  /** `onrefused` is for when somebody else may have decided first. */
  type Props = { credit: Schemas['BankCredit']; decision: Decision; ondone: (credit: Schemas['BankCredit']) => void; onrefused: () => void; onno: () => void };
  let { credit, decision, ondone, onrefused, onno }: Props = $props();
  const [work, once] = [new Work(), new Once()];
  let order: Schemas['Order'] | undefined = $state.raw();
  const amount = $derived(undecided(credit));

  async function decide(): Promise<void> {
    const body = order ? { order: order.id } : decision === 'ignore' ? { ignore: true } : { returned: true };
    await work.do(async () => ondone(await once.send((headers) => given(client.POST('/api/v1/bank-credits/{credit}/decision', { params: { path: { credit: credit.id } }, headers, body })))));
    if (work.problem) onrefused();
  }
</script>

<Confirm title={word(`bank.${decision}.title`)} does={word(`bank.${decision}.do`)} amount={money(amount)} busy={work.busy} ready={decision !== 'assign' || !!order} onyes={decide} {onno}>
  <dl class="pairs">
    {#if credit.payer}<dt>{word('bank.from')}</dt><dd><Exact text={credit.payer} /></dd>{/if}
    {#if credit.text}<dt>{word('bank.text')}</dt><dd><Exact text={credit.text} /></dd>{/if}
    {#if credit.iban && decision !== 'assign'}<dt>IBAN</dt><dd><Exact text={inFours(credit.iban)} /> <Copy text={credit.iban.replace(/\s/g, '')} label={shared('books.iban.copy')} /></dd>{/if}
  </dl>
  {#if credit.unconfirmed}<div class="note warn"><p><Filled text={word('bank.unconfirmed')} amount={money(credit.amount)} /></p></div>{/if}
  {#if credit.reverses}<StillPays reverses={credit.reverses} />
  {:else if openDoubt(credit)}<div class="note warn"><p><Doubt line={credit} /></p></div>{/if}
  {#if decision === 'assign'}
    <ChooseOrder {credit} bind:chosen={order} />
    <p role="status">{#if order && suggestionFor(credit, order)?.recorded}{word('bank.assign.recorded')}{:else if order && !transferDue(order)}<Filled text={word(credit.doubt === 'returned' || suggestionFor(credit, order)?.nothing_due ? 'bank.assign.nothing_due' : 'bank.assign.settled')} amount={money(amount)} />{:else if order}<TransferEffect {order} amount={amount.amount} />{/if}</p>
    {#if order?.balance?.unpaid_written_off.amount}
      <p class="note warn" data-written-off><span><Filled text={word('bank.assign.written_off')} amount={money(order.balance.unpaid_written_off)} /> <a href="/admin/order/{order.id}">{word('bank.assign.open_order')}</a></span></p>
    {/if}
  {:else if decision === 'ignore' && credit.suggestions?.length}
    <div class="note warn"><p>{word('bank.ignore.suggested')}</p>{#each credit.suggestions as suggestion (suggestion.order)}<Suggestion {suggestion} />{/each}</div>
  {:else if !openDoubt(credit)}
    <p><Filled text={word(`bank.${decision}.more`)} amount={money(amount)} /></p>
    {#if decision === 'returned' && !credit.iban}<p class="dim">{word('bank.iban.none')}</p>{/if}
  {/if}
  {#if work.problem}<Refusal problem={work.problem} />{/if}
</Confirm>

<style>
  dl { align-items: baseline; }
  dd { margin: 0; overflow-wrap: anywhere; }
  @media (max-width: 30em) { dl.pairs { grid-template-columns: minmax(0, 1fr); gap: 0; } dt:not(:first-child) { margin-block-start: var(--s2); } }
</style>
