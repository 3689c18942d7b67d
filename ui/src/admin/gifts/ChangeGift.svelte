<!-- Blocks, unblocks or replaces a gift voucher, after saying what that does. -->
<script lang="ts">
  import { client, given, type Schemas } from '../../api/client';
  import { money } from '../../i18n/format';
  import { say } from '../../i18n/words.svelte';
  import Filled from '../../parts/Filled.svelte';
  import { Work } from '../../parts/work.svelte';
  import Confirm from '../Confirm.svelte';
  import { Once } from '../kit/once';
  import Refusal from '../Refusal.svelte';
  import { word } from 'texts:admin-gifts';

  type Props = {
    gift: Schemas['GiftVoucher'];
    action: 'block' | 'unblock' | 'replace';
    ondone: (id: string) => void;
    onno: () => void;
  };
  let { gift, action, ondone, onno }: Props = $props();
  const [work, once] = [new Work(), new Once()];
  let reason = $state('');
  let code = $state('');
  const show = (amount: number) => money({ amount, currency: gift.currency });

  function request(headers: Record<string, string>): Promise<Schemas['GiftVoucher']> {
    const options = { params: { path: { gift: gift.id } }, headers, body: { reason } };
    if (action === 'block') return given(client.POST('/api/v1/gift-vouchers/{gift}/block', options));
    if (action === 'unblock') return given(client.POST('/api/v1/gift-vouchers/{gift}/unblock', options));
    const body = { reason, ...(code.trim() ? { code: code.trim() } : {}) };
    return given(client.POST('/api/v1/gift-vouchers/{gift}/replace', { ...options, body }));
  }
  const send = () => work.do(async () => ondone((await once.send(request)).id));
</script>

<Confirm
  title={word(`gifts.${action}.do`)}
  does={word(`gifts.${action}.do`)}
  grave={action === 'replace'}
  busy={work.busy}
  ready={action === 'unblock' || !!reason.trim()}
  onyes={send}
  {onno}
>
  <p><Filled text={word(`gifts.${action}.effect`)} code={gift.code} amount={show(gift.balance)} /></p>
  {#if action === 'block' && gift.reserved}
    <p class="note warn"><span><Filled text={word('gifts.block.reserved')} amount={show(gift.reserved)} /></span></p>
  {/if}
  <label class="field">
    <span>
      {word('gifts.reason')}
      {#if action === 'unblock'}<span class="dim">{say('optional')}</span>{/if}
    </span>
    <input maxlength="200" autocomplete="off" bind:value={reason} />
  </label>
  {#if action === 'replace'}
    <label class="field">
      <span>{word('gifts.replace.code')} <span class="dim">{say('optional')}</span></span>
      <input maxlength="32" autocomplete="off" autocapitalize="characters" spellcheck="false" bind:value={code} />
      <span class="hint">{word('gifts.code.hint')}</span>
    </label>
  {/if}
  {#if work.problem}<Refusal problem={work.problem} />{/if}
</Confirm>
