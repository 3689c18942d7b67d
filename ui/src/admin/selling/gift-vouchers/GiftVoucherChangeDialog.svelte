<!-- Blocks, unblocks or replaces a gift voucher, after saying what that does. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import { money } from '$lib/i18n/format';
  import Filled from '$lib/components/Filled.svelte';
  import ActionDialog from '$admin/kit/ActionDialog.svelte';
  import Field from '$admin/kit/Field.svelte';
  import ShortGiftCodeWarning from '$admin/shared/order-lines/ShortGiftCodeWarning.svelte';
  import { t } from 'texts:admin-gifts';

  type Props = {
    gift: Schemas['GiftVoucher'];
    action: 'block' | 'unblock' | 'replace';
    ondone: (id: string) => void;
    onno: () => void;
  };
  let { gift, action, ondone, onno }: Props = $props();
  let reason = $state('');
  let code = $state('');
  const show = (amount: number) => money({ amount, currency: gift.currency });

  function send(headers: Record<string, string>): Promise<Schemas['GiftVoucher']> {
    const options = { params: { path: { gift: gift.id } }, headers, body: { reason } };
    if (action === 'block') return given(client.POST('/api/v1/gift-vouchers/{gift}/block', options));
    if (action === 'unblock') return given(client.POST('/api/v1/gift-vouchers/{gift}/unblock', options));
    const body = { reason, ...(code.trim() ? { code: code.trim() } : {}) };
    return given(client.POST('/api/v1/gift-vouchers/{gift}/replace', { ...options, body }));
  }
</script>

<ActionDialog
  title={t(`gifts.${action}.do`)}
  does={t(`gifts.${action}.do`)}
  grave={action === 'replace'}
  ready={action === 'unblock' || !!reason.trim()}
  request={[reason, code]}
  run={async (headers) => ondone((await send(headers)).id)}
  {onno}
>
  <p><Filled text={t(`gifts.${action}.effect`)} code={gift.code} amount={show(gift.balance)} /></p>
  {#if action === 'block' && gift.reserved}
    <p class="note warn"><span><Filled text={t('gifts.block.reserved')} amount={show(gift.reserved)} /></span></p>
  {/if}
  <Field label={t('gifts.reason')} optional={action === 'unblock'} maxlength={200} bind:value={reason} />
  {#if action === 'replace'}
    <Field
      label={t('gifts.replace.code')}
      optional
      hint={t('gifts.code.hint')}
      maxlength={32}
      autocapitalize="characters"
      spellcheck="false"
      bind:value={code}
    />
    <ShortGiftCodeWarning {code} />
  {/if}
</ActionDialog>
