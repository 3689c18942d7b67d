<!-- Sells a gift voucher. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { client, given, type Schemas } from '../../api/client';
  import { Once } from '../../api/once';
  import { money } from '../../i18n/format';
  import { say } from '../../i18n/words.svelte';
  import { Work } from '../../parts/work.svelte';
  import Confirm from '../Confirm.svelte';
  import { Payment } from '../paying/payment.svelte';
  import Tenders from '../paying/Tenders.svelte';
  import { OwnTill } from '../paying/till.svelte';
  import TillNote from '../paying/TillNote.svelte';
  import { amountOf } from '../prices/amounts';
  import { programme } from '../programme';
  import Refusal from '../Refusal.svelte';
  import { word } from 'texts:admin-gifts';

  let { ondone, onno }: { ondone: (gift: Schemas['GiftVoucher']) => void; onno: () => void } = $props();
  const DATES = 20;
  const [work, once, till] = [new Work(), new Once(), new OwnTill()];
  let typed = $state({ amount: '', code: '', note: '' });
  /** The currencies of the next dates. */
  let priced: string[] = $state.raw([]);
  let picked = $state('');
  onMount(async () => void (priced = (await programme(DATES).catch(() => [])).flatMap((date) => date.prices.flatMap((tier) => tier.from?.currency ?? []))));

  const currencies = $derived([...new Set([till.current?.till?.currency ?? [], priced, till.current?.last?.currency ?? []].flat())]);
  const currency = $derived(picked || (currencies[0] ?? 'EUR'));
  const amount = $derived(amountOf(typed.amount, currency) ?? 0);
  const payment = new Payment({ due: () => ({ amount, currency }), ways: () => ['cash', 'card', 'transfer'], till });

  const sell = () => work.do(async () => {
    const code = typed.code.trim();
    const body = { amount, currency, tenders: payment.tenders, note: typed.note.trim(), ...(code ? { code } : {}) };
    ondone(await once.send((headers) => given(client.POST('/api/v1/gift-vouchers', { headers, body }))));
  });
</script>

<Confirm title={word('gifts.sell')} does={word('gifts.sell.do')} amount={money(payment.total)} busy={work.busy} ready={amount > 0 && !payment.missing} onyes={sell} {onno}>
  <div class="fields">
    <label class="field"><span>{word('gifts.value')} ({currency})</span><input required inputmode="decimal" autocomplete="off" aria-invalid={!!typed.amount && !amount} bind:value={typed.amount} /></label>
    {#if currencies.length > 1}<label class="field"><span>{word('gifts.currency')}</span><select bind:value={() => currency, (to) => (picked = to)}>{#each currencies as one (one)}<option>{one}</option>{/each}</select></label>{/if}
    <label class="field"><span>{word('gifts.code')} <span class="dim">{say('optional')}</span></span><input maxlength="32" autocomplete="off" autocapitalize="characters" spellcheck="false" bind:value={typed.code} /><span class="hint">{word('gifts.code.hint')}</span></label>
  </div>
  <label class="field"><span>{word('gifts.note')} <span class="dim">{say('optional')}</span></span><input maxlength="200" autocomplete="off" bind:value={typed.note} /></label>
  <Tenders {payment} />
  <p class="small"><TillNote {till} {currency} /></p>
  {#if work.problem}<Refusal problem={work.problem} />{/if}
</Confirm>
