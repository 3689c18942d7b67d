<!-- Voids an unspent gift voucher: takes back its sale, pays out its balance, or refunds the order that bought it. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { client, given, type Schemas } from '$lib/api/client';
  import { money } from '$lib/i18n/format';
  import { giftLineOf } from '$domain/order-lines/lines';
  import Filled from '$lib/components/Filled.svelte';
  import { go } from '$lib/navigation/router.svelte';
  import { methodName } from '$admin/kit/money/words';
  import ActionDialog from '$admin/kit/ActionDialog.svelte';
  import { Query } from '$admin/kit/query.svelte';
  import { refundsDue } from '$admin/shared/orders/owed';
  import { Payment } from '$admin/shared/tenders/payment.svelte';
  import Tenders from '$admin/shared/tenders/Tenders.svelte';
  import { OwnTill } from '$admin/shared/tenders/till.svelte';
  import TillNote from '$admin/shared/tenders/TillNote.svelte';
  import { t } from 'texts:admin-gifts';

  type Props = {
    gift: Schemas['GiftVoucher'];
    voiding: Schemas['GiftVoucherVoiding'];
    ondone: () => void;
    onno: () => void;
  };
  let { gift, voiding, ondone, onno }: Props = $props();
  const till = new OwnTill();
  let reason = $state('');
  let how = $state(untrack(() => (voiding.order ? 'order' : voiding.sale ? 'sale' : 'payout')));
  const show = (amount: number) => money({ amount, currency: gift.currency });
  const due = () => ({ amount: gift.balance, currency: gift.currency });
  const payment = new Payment({ due, ways: () => ['cash', 'card', 'transfer'], till, out: true });
  const body = $derived({ reason, ...(how === 'payout' ? { tenders: payment.tenders } : {}) });
  const paid = $derived(
    voiding.sale?.map((tender) => `${methodName(tender.method)} ${show(tender.amount)}`).join(', '),
  );
  const isImported = $derived(!!voiding.sale?.some(({ method }) => method === 'elsewhere'));
  const effectText = $derived(isImported && how === 'sale' ? 'gifts.void.imported' : 'gifts.void.effect');
  const read = (order: string) => given(client.GET('/api/v1/orders/{order}', { params: { path: { order } } }));
  const bought = new Query(() => voiding.order ?? undefined, read);
  const refundText = $derived(bought.value?.buyer.email ? 'gifts.void.order' : 'gifts.void.no_address');

  async function refund(order: string, headers: Record<string, string>): Promise<void> {
    const params = { path: { order } };
    const before = await read(order);
    // Unless the voucher's line is named, the tickets that were bought with it would be refunded instead.
    const line = giftLineOf(before);
    const lines = line ? [{ line: line.line }] : [];
    const terms = { reason, tickets: [], lines, donate_to: null, keep_fees: false, to_gift_voucher: false };
    await given(client.POST('/api/v1/orders/{order}/refunds', { params, headers, body: terms }));
    const owed = refundsDue(await read(order)).find(({ id }) => !before.refunds.some((earlier) => earlier.id === id));
    if (owed) go(`/admin/order/${order}?payout=${owed.id}`);
    else ondone();
  }
  async function send(headers: Record<string, string>): Promise<void> {
    if (voiding.order) return refund(voiding.order, headers);
    await given(
      client.POST('/api/v1/gift-vouchers/{gift}/void', { params: { path: { gift: gift.id } }, headers, body }),
    );
    ondone();
  }
</script>

<ActionDialog
  title={t('gifts.void.do')}
  does={t('gifts.void.do')}
  grave
  ready={!!reason.trim() && (how !== 'payout' || !payment.missing)}
  run={send}
  {onno}
>
  <p>
    <Filled text={t(voiding.order ? refundText : effectText)} code={gift.code} amount={show(gift.balance)} />
  </p>
  <label class="field">
    <span>{t('gifts.reason')}</span><input maxlength="200" autocomplete="off" bind:value={reason} />
  </label>
  {#if paid}
    <label class="check">
      <input type="radio" name="how" value="sale" bind:group={how} />
      <span>
        <strong>{t(isImported ? 'gifts.void.import' : 'gifts.void.sale')}</strong><br />
        <span class="dim">
          {#if isImported}
            <Filled text={t('gifts.void.import.more')} amount={show(gift.balance)} />
          {:else}
            <Filled text={t('gifts.void.sale.more')} {paid} />
          {/if}
          {voiding.sale_desk ? t('gifts.void.sale.till', { desk: voiding.sale_desk }) : ''}
        </span>
      </span>
    </label>
    <label class="check">
      <input type="radio" name="how" value="payout" bind:group={how} /><strong>{t('gifts.void.payout')}</strong>
    </label>
  {/if}
  {#if how === 'payout'}
    <Tenders {payment} />
    <p class="small"><TillNote {till} {payment} currency={gift.currency} /></p>
  {/if}
</ActionDialog>
