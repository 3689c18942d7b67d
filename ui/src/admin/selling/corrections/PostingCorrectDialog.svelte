<!-- Corrects a payment, payout or cash movement. It shows what will change before anything is sent. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { client, given } from '$lib/api/client';
  import Exact from '$lib/components/Exact.svelte';
  import Amount from '$admin/kit/money/Amount.svelte';
  import { amountIn, signedIn } from '$admin/kit/money/format';
  import { methodName } from '$admin/kit/money/words';
  import ActionDialog from '$admin/kit/ActionDialog.svelte';
  import { Query } from '$admin/kit/query.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { dateTime } from '$admin/kit/time/days';
  import { Payment, recordsOnlyTransfers } from '$admin/shared/tenders/payment.svelte';
  import type { Method } from '$admin/shared/tenders/tenders';
  import Tenders from '$admin/shared/tenders/Tenders.svelte';
  import { OwnTill } from '$admin/shared/tenders/till.svelte';
  import { amountOf } from '$admin/kit/money/amounts';
  import { balanceChange, cashChange, mistakesOf, type Posting, type Tender } from './correction-effect';
  import { t } from 'texts:admin-corrections';

  /** `balance` is what the buyer owes on the posting's order; it is negative if a refund is to be paid out. */
  type Props = { posting: Posting; name: string; balance?: number | undefined; ondone: () => void; onno: () => void };
  let { posting, name, balance, ondone, onno }: Props = $props();
  const { kind, currency, tenders: before, changeable_amount: changeable } = untrack(() => posting);
  const till = new OwnTill();
  const [format, signed] = [amountIn(currency), signedIn(currency)];
  const mistakes = untrack(() => mistakesOf(posting, recordsOnlyTransfers()));
  const ways: Method[] = ['cash', 'card', 'transfer'];
  if (kind === 'sale' || kind === 'exchange') ways.push('invoice');
  if (kind === 'sale' || kind === 'exchange' || kind === 'invoice_payment') ways.push('gift');

  let mistake = $state(mistakes[0] ?? 'never');
  let typed = $state('');
  let reason = $state('');
  const amount = $derived(mistake === 'amount' ? (amountOf(typed, currency) ?? 0) : (changeable ?? 0));
  const payment = new Payment({ due: () => ({ amount, currency }), ways: () => ways, till, out: kind === 'payout' });
  choose(untrack(() => mistake));

  const most = $derived(posting.amount + Math.max(0, balance ?? 0));
  const tooMuch = $derived(mistake === 'amount' && amount > most);
  const after = $derived(mistake === 'never' ? [] : payment.tenders);
  const body = $derived({ reason: reason.trim(), tenders: after });
  const isComplete = $derived(mistake === 'never' || (amount > 0 && !tooMuch && !payment.missing));
  const describe = (tenders: readonly Tender[]) =>
    tenders.map((tender) => `${methodName(tender.method)} ${format(tender.amount)}`).join(' + ') || format(0);
  const describeBalance = (owed: number) =>
    t(owed > 0 ? 'correct.to_pay' : owed < 0 ? 'correct.to_pay_out' : 'correct.settled', {
      amount: format(Math.abs(owed)),
    });
  const replaced = $derived(mistake === 'method' ? before.filter(({ method }) => method !== 'gift') : before);
  const owedMore = $derived(balanceChange(posting, mistake, after));
  const cashMore = $derived(cashChange(posting, after));
  const invoices = new Query(
    () => (before.some(({ method }) => method === 'invoice') && posting.order) || undefined,
    (order) => given(client.GET('/api/v1/orders/{order}/invoices', { params: { path: { order } } })),
  );
  const invoice = $derived(
    invoices.value?.items.toSorted((a, b) => b.sequence - a.sequence).find((one) => one.kind === 'invoice'),
  );

  /** Starts from the method that is most likely right: the same for a wrong amount, otherwise card or cash. */
  function choose(chosen: typeof mistake): void {
    const was = ways.find((way) => way === before[0]?.method) ?? 'cash';
    mistake = chosen;
    payment.reset();
    payment.choose(chosen === 'amount' ? was : was === 'cash' ? 'card' : 'cash');
  }

  function adviceOn(refusal: string | null | undefined): string | undefined {
    if (refusal === 'invoice-needs-name') return t('correct.needs_name');
    // A sale's payment cannot be taken back, as the usual words propose.
    return refusal === 'sale-without-till' && ways.includes('invoice') ? t('correct.no_till') : undefined;
  }

  async function correct(headers: Record<string, string>): Promise<void> {
    const request = { params: { path: { posting: posting.id } }, headers, body };
    await given(
      mistake === 'method'
        ? client.POST('/api/v1/postings/{posting}/method-changes', request)
        : client.POST('/api/v1/postings/{posting}/reversal', {
            ...request,
            body: mistake === 'amount' ? body : { reason: body.reason },
          }),
    );
    ondone();
  }
</script>

{#snippet change(label: string, from: string, to: string)}
  <div>
    <dt>{label}</dt>
    <dd><span class="dim"><Exact text={from} /></span> → <strong><Exact text={to} /></strong></dd>
  </div>
{/snippet}

<ActionDialog
  title={t(
    kind === 'cash_movement' ? 'correct.title.movement' : kind === 'payout' ? 'correct.title.payout' : 'correct.title',
  )}
  does={t(`correct.do.${mistake}`)}
  amount={format(amount)}
  ready={isComplete && !!reason.trim()}
  run={correct}
  {onno}
>
  {#snippet refusal(problem)}
    <Refusal {problem} advice={adviceOn(problem.reason)} />
  {/snippet}
  <p class="dim">{[describe(before), dateTime(posting.at), posting.by_name].filter(Boolean).join(' · ')}</p>
  {#if mistakes.length > 1}
    <strong id="correct-mistake">{t('correct.mistake')}</strong>
    <span class="either" role="group" aria-labelledby="correct-mistake">
      {#each mistakes as one (one)}
        <button
          type="button"
          aria-pressed={mistake === one}
          onclick={() => {
            choose(one);
          }}
        >
          {t(one === 'never' && kind === 'payout' ? 'correct.mistake.never.payout' : `correct.mistake.${one}`)}
        </button>
      {/each}
    </span>
  {/if}
  {#if mistake === 'amount'}
    <Amount
      label={t('correct.amount')}
      {currency}
      wrong={tooMuch ? t('correct.amount.most', { amount: format(most) }) : ''}
      bind:text={typed}
    />
  {/if}
  {#if mistake !== 'never'}<Tenders {payment} change={false} />{/if}
  <label class="field">
    <span>{t('correct.reason')}</span>
    <input required maxlength="200" autocomplete="off" bind:value={reason} />
  </label>
  {#if isComplete}
    <strong>{t('correct.effect')}</strong>
    <dl data-effect>
      {@render change(name, describe(replaced), describe(after))}
      {#if balance !== undefined && owedMore}
        {@render change(t('correct.balance'), describeBalance(balance), describeBalance(balance + owedMore))}
      {/if}
      {#if posting.till_open && cashMore}
        <div>
          <dt>{t('correct.cash')}</dt>
          <dd><strong><Exact text={signed(cashMore)} /></strong></dd>
        </div>
      {/if}
    </dl>
    {#if kind === 'payout' && mistake === 'never' && before.some(({ method }) => method === 'gift')}<p>
        {t('correct.gift')}
      </p>{/if}
    {#if invoice && mistake === 'method' && owedMore < 0}
      <p class="note warn">{t('correct.invoiced', { number: invoice.number })}</p>
    {/if}
    {#if posting.till && !posting.till_open}<p>{t('correct.closed')}</p>{/if}
  {/if}
  <p class="small dim">{t('correct.kept')}</p>
</ActionDialog>

<style>
  p,
  dl,
  dd {
    margin: 0;
  }
  dl {
    border: 1px solid var(--hair);
    border-radius: var(--r-control);
  }
  dl > div {
    display: flex;
    flex-wrap: wrap;
    justify-content: space-between;
    gap: 0 var(--s3);
    padding: var(--s2) var(--s3);
  }
  dl > div + div {
    border-block-start: 1px solid var(--hair);
  }
</style>
