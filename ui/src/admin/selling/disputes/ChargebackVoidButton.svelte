<!-- Offers to void the tickets, memberships and extras of an order whose payment was charged back, and says first what is
     still refunded. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import { money } from '$lib/i18n/format';
  import { lineName } from '$domain/order-lines/lines';
  import Filled from '$lib/components/Filled.svelte';
  import { withChecked } from '$admin/kit/checked';
  import ActionDialog from '$admin/kit/ActionDialog.svelte';
  import { chargebackOwed } from '$admin/selling/orders/balance';
  import { isSelectable } from '$admin/shared/orders/ticket-groups';
  import { refundPreview } from '$admin/selling/orders/refund-preview.svelte';
  import RefundDestinationList from '$admin/selling/orders/RefundDestinationList.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { Justification } from '$admin/selling/unusual-refunds/justification.svelte';
  import RefundReasonField from '$admin/selling/unusual-refunds/RefundReasonField.svelte';
  import { keptLines } from './kept-after-chargeback';
  import { t } from 'texts:admin-payments';

  let { order, onchange }: { order: Schemas['Order']; onchange: (order: Schemas['Order']) => void } = $props();
  let isAsking = $state(false);
  let chosen: number[] = $state([]);

  const valid = $derived(order.tickets.filter((ticket) => ticket.state === 'valid'));
  const kept = $derived(keptLines(order));
  const keptLineNumbers = $derived(kept.map(({ line }) => line));
  const what = $derived(valid.length ? 'void' : 'take_back');
  const setOff = $derived(order.refunds.reduce((sum, refund) => sum + (refund.charged_back?.amount ?? 0), 0));
  /** A request that names lines voids only the tickets that it names too. */
  const terms = $derived({
    tickets: valid.length && chosen.length ? order.tickets.filter(isSelectable).map(({ id }) => id) : [],
    lines: chosen.map((line) => ({ line })),
  });
  const hasChoice = $derived(valid.length > 0 || chosen.length > 0);
  const preview = refundPreview(() => (isAsking && hasChoice ? { order: order.id, body: terms } : undefined));
  const rest = $derived(preview.value);
  const isCovered = $derived(rest?.returned.deducted.amount === rest?.amount.amount);
  const justification = new Justification({ choices: () => terms, previewed: () => rest?.unusual });

  function ask(): void {
    [isAsking, chosen] = [true, kept.map(({ line }) => line)];
    justification.reason = '';
  }
  async function takeBack(headers: Record<string, string>): Promise<void> {
    const reason = justification.reason.trim() || t('dispute.void.reason');
    const body = { ...terms, donate_to: null, keep_fees: false, to_gift_voucher: false, reason };
    const params = { path: { order: order.id } };
    const changed = await given(client.POST('/api/v1/orders/{order}/refunds', { params, headers, body }));
    isAsking = false;
    onchange(changed);
  }
</script>

{#if (valid.length || kept.length) && chargebackOwed(order).amount}
  <p class="row">
    {t(`dispute.${what}.more`)}
    <button class="button" type="button" onclick={ask}>{t(`dispute.${what}`)}</button>
  </p>
{:else if setOff}
  <p><Filled text={t('dispute.void.done')} amount={money({ ...order.total, amount: setOff })} /></p>
{/if}
<!-- The wrapper keeps the surrounding note's colour and margins away from the dialog. -->
{#if isAsking}
  <div>
    <ActionDialog
      title={t(`dispute.${what}.sure`)}
      does={t(`dispute.${what}.do`)}
      grave
      ready={preview.isCurrent && !justification.isMissing}
      run={takeBack}
      onno={() => (isAsking = false)}
    >
      <p>{t(`dispute.${what}.sure.more`, { places: valid.map((ticket) => ticket.label).join(', ') })}</p>
      {#each kept as line (line.line)}
        <!-- Extras always go back with the last ticket. -->
        <label class="check">
          <input
            type="checkbox"
            value={line.line}
            disabled={!!line.extra && valid.length > 0}
            bind:checked={
              () => chosen.includes(line.line), (on) => (chosen = withChecked(keptLineNumbers, chosen, line.line, on))
            }
          />
          {t('dispute.take_back.line', { name: lineName({ ...line, quantity: line.quantity - line.refunded }) })}
        </label>
      {/each}
      {#if rest}
        <p><strong>{t(isCovered ? 'dispute.void.nothing' : 'dispute.void.rest')}</strong></p>
        <RefundDestinationList returned={rest.returned} hidesDeducted isStale={!preview.isCurrent} />
      {/if}
      <RefundReasonField {justification} />
      {#if preview.problem}<Refusal problem={preview.problem} />{/if}
    </ActionDialog>
  </div>
{/if}

<style>
  div {
    color: var(--ink);
  }
</style>
