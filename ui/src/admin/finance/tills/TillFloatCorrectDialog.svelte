<!-- Replaces a till's mistyped opening float. It shows what will change before anything is sent. -->
<script lang="ts">
  import { client, given } from '$lib/api/client';
  import Filled from '$lib/components/Filled.svelte';
  import Amount from '$admin/kit/money/Amount.svelte';
  import { amountIn, signedIn } from '$admin/kit/money/format';
  import ActionDialog from '$admin/kit/ActionDialog.svelte';
  import Field from '$admin/kit/Field.svelte';
  import { amountOf } from '$admin/kit/money/amounts';
  import type { Till } from './till';
  import { t } from 'texts:admin-corrections';

  type Props = { till: Till; posting: string; ondone: () => void; onno: () => void };
  let { till, posting, ondone, onno }: Props = $props();
  let typed = $state('');
  let reason = $state('');
  const format = $derived(amountIn(till.currency));
  const amount = $derived(amountOf(typed, till.currency));
  const change = $derived(amount === undefined ? 0 : amount - till.float);

  async function correct(headers: Record<string, string>): Promise<void> {
    if (amount === undefined) return;
    const body = { reason: reason.trim(), tenders: [{ method: 'cash' as const, amount }] };
    await given(client.POST('/api/v1/postings/{posting}/reversal', { params: { path: { posting } }, headers, body }));
    ondone();
  }
</script>

<ActionDialog
  title={t('correct.title.float')}
  does={t(amount === undefined ? 'correct.title.float' : 'correct.do.amount')}
  amount={format(amount ?? 0)}
  ready={!!change && !!reason.trim()}
  request={[amount, reason]}
  run={correct}
  {onno}
>
  <p class="dim"><Filled text={t('correct.float.was')} amount={format(till.float)} /></p>
  <Amount label={t('correct.float')} hint={t('correct.float.hint')} currency={till.currency} bind:text={typed} />
  <Field label={t('correct.reason')} required maxlength={200} bind:value={reason} />
  {#if till.closing}
    <p data-effect>{t('correct.float.closed')}</p>
  {:else if change}
    <p data-effect><Filled text={t('correct.float.open')} amount={signedIn(till.currency)(change)} /></p>
  {/if}
  <p class="small dim">{t('correct.kept')}</p>
</ActionDialog>

<style>
  p {
    margin: 0;
  }
</style>
