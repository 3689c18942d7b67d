<!-- Refunds some of an order's extras, donations, memberships or its gift voucher, and leaves the tickets valid. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { client, given, type Schemas } from '$lib/api/client';
  import { money } from '$lib/i18n/format';
  import { lineName } from '$domain/order-lines/lines';
  import Exact from '$lib/components/Exact.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import ActionDialog from '$admin/kit/ActionDialog.svelte';
  import MembershipEndNotice from '$admin/subscriptions/memberships/MembershipEndNotice.svelte';
  import CancellationInvoiceNotice from '$admin/selling/orders/CancellationInvoiceNotice.svelte';
  import { refundPreview } from '$admin/selling/orders/refund-preview.svelte';
  import RefundDestinationList from '$admin/selling/orders/RefundDestinationList.svelte';
  import { Justification } from '$admin/selling/unusual-refunds/justification.svelte';
  import RefundReasonField from '$admin/selling/unusual-refunds/RefundReasonField.svelte';
  import RefundDonationField from './RefundDonationField.svelte';
  import { refundableLines } from './refundable-lines';
  import { isTakings } from '$admin/shared/order-lines/wanted-lines';
  import { t } from 'texts:admin+admin-lines+admin-orders+lines';

  type Props = {
    order: Schemas['Order'];
    performanceOf: (showtime: string) => string;
    ondone: (isDonated: boolean) => void;
    onno: () => void;
  };
  let { order, performanceOf, ondone, onno }: Props = $props();
  const rows = $state(
    untrack(() => refundableLines(order)).map((line, _, all) => {
      const left = line.quantity - line.refunded;
      return { line, left, isChosen: all.length === 1, quantity: left };
    }),
  );
  let toVoucher = $state(false);
  let fund: string | null = $state(null);

  const chosen = $derived(rows.filter(({ isChosen }) => isChosen));
  const isValid = $derived(
    chosen.length > 0 && chosen.every(({ quantity: n, left }) => Number.isInteger(n) && n >= 1 && n <= left),
  );
  /** Donations and gift vouchers go back only as money. */
  const hasChoice = $derived(!order.unpaid?.amount && chosen.every(({ line }) => isTakings(line.kind)));
  const terms = $derived({
    tickets: [],
    lines: chosen.map(({ line: { line }, quantity }) => ({ line, quantity })),
    keep_fees: false,
    to_gift_voucher: hasChoice && toVoucher,
    donate_to: hasChoice ? fund : null,
  });
  // A request without lines would be about all tickets.
  const preview = refundPreview(() => (isValid ? { order: order.id, body: terms } : undefined));
  const sum = $derived(preview.problem ? undefined : preview.value?.amount);
  const justification = new Justification({ choices: () => terms.lines, previewed: () => preview.value?.unusual });
  const isReady = $derived(isValid && preview.isCurrent);
  const body = $derived({ ...terms, reason: justification.reason.trim() });

  async function refund(headers: Record<string, string>): Promise<void> {
    const request = { params: { path: { order: order.id } }, headers, body };
    const send = () => given(client.POST('/api/v1/orders/{order}/refunds', request));
    if (await justification.attempt(send)) ondone(!!request.body.donate_to);
  }
</script>

<ActionDialog
  title={t('give_back.title')}
  does={t(!sum || !isReady ? 'give_back' : terms.donate_to ? 'give_back.donate.do' : 'give_back.do')}
  amount={sum && money(sum)}
  ready={isReady && !justification.isMissing}
  run={refund}
  {onno}
>
  <div>
    {#each rows as row (row.line.line)}
      {const { line, left } = $derived(row)}
      {const performance = $derived(line.showtime && performanceOf(line.showtime))}
      {const isCounted = $derived(row.isChosen && left > 1)}
      <div class="line">
        <label class="check">
          <input type="checkbox" bind:checked={row.isChosen} />
          <span>
            {lineName({ ...line, quantity: left })}
            {#if line.collected_at}<span class="tag warn">{t('give_back.collected')}</span>{/if}
            {#if line.instead_of}<span class="tag">{t('lines.instead')}</span>{/if}
            {#if performance}<br /><span class="small dim">{performance}</span>{/if}
          </span>
        </label>
        {#if isCounted}
          <input
            class="input num"
            type="number"
            required
            min="1"
            max={left}
            aria-label={t('give_back.quantity', { name: line.name })}
            bind:value={row.quantity}
          />
        {/if}
        <span class="num">
          <Exact
            text={isCounted ? `× ${money(line.price)}` : money({ ...line.price, amount: line.price.amount * left })}
          />
        </span>
      </div>
    {/each}
  </div>
  {#if !chosen.length}<p class="dim">{t('give_back.choose')}</p>{/if}
  {#if chosen.some(({ line }) => line.kind === 'gift_voucher')}<p>{t('give_back.gift')}</p>{/if}
  {#each chosen.flatMap(({ line }) => line.membership?.id ?? []) as id (id)}
    <p>{t('give_back.membership')}</p>
    <MembershipEndNotice {id} />
  {/each}
  <RefundReasonField {justification} isOffered />
  {#if sum?.amount && order.unpaid}<CancellationInvoiceNotice amount={sum} unpaid={order.unpaid} />
  {:else if sum}
    {const text = $derived(terms.donate_to ? t('owed.donate.preview') : t('refund.preview'))}
    <p><strong data-preview><Filled {text} price={preview.isCurrent ? money(sum) : '–'} /></strong></p>
  {/if}
  {#if sum && !terms.donate_to}
    <RefundDestinationList
      returned={preview.value?.returned}
      hidesDeducted
      isStale={!preview.isCurrent}
      isDisputed={!!order.balance?.disputed.amount}
    />
  {/if}
  {#if hasChoice && preview.value?.amount.amount}
    <label class="check">
      <input type="checkbox" disabled={!!fund} bind:checked={toVoucher} />
      <span>
        <strong>{t('owed.to_voucher')}</strong><br /><span class="dim">{t('owed.to_voucher.more')}</span>
      </span>
    </label>
    <RefundDonationField disabled={toVoucher} bind:fund />
  {/if}
</ActionDialog>

<style>
  .line {
    display: flex;
    align-items: center;
    gap: var(--s2);
    min-block-size: calc(var(--control) + var(--s2));
    border-block-end: 1px solid var(--hair);
  }
  .line label {
    flex: 1;
    overflow-wrap: anywhere;
  }
  .line > span {
    white-space: nowrap;
  }
  .line .input {
    inline-size: 4.5rem;
  }
</style>
