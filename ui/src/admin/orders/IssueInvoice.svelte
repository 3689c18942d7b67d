<!-- Issues the invoice for an order, or replaces the one that it has. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { client, given, type Schemas } from '../../api/client';
  import { LANGUAGES, language, say } from '../../i18n/words.svelte';
  import { Work } from '../../parts/work.svelte';
  import Confirm from '../Confirm.svelte';
  import { Once } from '../paying/once';
  import Refusal from '../Refusal.svelte';
  import { word } from './words';

  type Props = { order: Schemas['Order']; replaces?: Schemas['Invoice'] | undefined; ondone: (invoice: Schemas['Invoice']) => void; onno: () => void };
  let { order, replaces, ondone, onno }: Props = $props();
  const WRITTEN_IN = { ...LANGUAGES, fr: 'Français' };
  const [work, once] = [new Work(), new Once()];
  let buyer = $state(untrack(() => ({ name: order.buyer.name ?? '', address: '', tax_id: '', ...replaces?.buyer })));
  let written = $state(untrack(() => Object.keys(WRITTEN_IN).find((code) => order.buyer.language?.startsWith(code)) ?? language()));
  const needsSeller = $derived(!!work.problem && 'reason' in work.problem && work.problem.reason === 'seller-missing');

  const issue = () => work.do(async () => {
    const body = { buyer: { name: buyer.name.trim(), address: buyer.address.trim(), tax_id: buyer.tax_id.trim() }, language: written };
    ondone(await once.send((headers) => given(client.POST('/api/v1/orders/{order}/invoices', { params: { path: { order: order.id } }, headers, body }))));
  });
</script>

<Confirm title={word(replaces ? 'billing.correct' : 'billing.issue')} does={word(replaces ? 'billing.correct.do' : 'billing.issue')} busy={work.busy} onyes={issue} {onno}>
  <p>{replaces ? word('billing.correct.more', { number: replaces.number }) : word('billing.issue.more')} {order.buyer.email ? word('billing.mailed', { email: order.buyer.email }) : ''}</p>
  <label class="field"><span>{word('billing.name')}</span><input required maxlength="200" autocomplete="off" bind:value={buyer.name} /></label>
  <label class="field"><span>{word('billing.address')}</span><textarea rows="3" maxlength="500" bind:value={buyer.address}></textarea></label>
  <div class="fields">
    <label class="field"><span>{word('billing.tax')} <span class="dim">{say('optional')}</span></span><input maxlength="64" autocomplete="off" bind:value={buyer.tax_id} /></label>
    <label class="field"><span>{say('language')}</span><select bind:value={written}>{#each Object.entries(WRITTEN_IN) as [code, name] (code)}<option value={code} lang={code}>{name}</option>{/each}</select></label>
  </div>
  {#if needsSeller}<div class="note warn" role="alert"><p>{word('billing.seller')} <a href="/admin/invoices/settings" target="_blank">{word('billing.seller.link')}</a></p></div>
  {:else if work.problem}<Refusal problem={work.problem} />{/if}
</Confirm>
