<!-- Replaces a till's mistyped opening float. It shows what will change before anything is sent. -->
<script lang="ts">
  import { client, given } from '../../api/client';
  import Filled from '../../parts/Filled.svelte';
  import { Work } from '../../parts/work.svelte';
  import Amount from '../books/Amount.svelte';
  import { amountIn, signedIn } from '../books/format';
  import Confirm from '../Confirm.svelte';
  import { Once } from '../kit/once';
  import { amountOf } from '../prices/amounts';
  import Refusal from '../Refusal.svelte';
  import type { Till } from '../till/till';
  import { word } from 'texts:admin-corrections';

  type Props = { till: Till; posting: string; ondone: () => void; onno: () => void };
  let { till, posting, ondone, onno }: Props = $props();
  const [work, once] = [new Work(), new Once()];
  let typed = $state('');
  let reason = $state('');
  const format = $derived(amountIn(till.currency));
  const amount = $derived(amountOf(typed, till.currency));
  const change = $derived(amount === undefined ? 0 : amount - till.float);

  const correct = () =>
    work.do(async () => {
      if (amount === undefined) return;
      const params = { path: { posting } };
      const body = { reason: reason.trim(), tenders: [{ method: 'cash' as const, amount }] };
      await once.send((headers) =>
        given(client.POST('/api/v1/postings/{posting}/reversal', { params, headers, body })),
      );
      ondone();
    });
</script>

<Confirm
  title={word('correct.title.float')}
  does={word(amount === undefined ? 'correct.title.float' : 'correct.do.amount')}
  amount={format(amount ?? 0)}
  busy={work.busy}
  ready={!!change && !!reason.trim()}
  onyes={correct}
  {onno}
>
  <p class="dim"><Filled text={word('correct.float.was')} amount={format(till.float)} /></p>
  <Amount label={word('correct.float')} hint={word('correct.float.hint')} currency={till.currency} bind:text={typed} />
  <label class="field">
    <span>{word('correct.reason')}</span>
    <input required maxlength="200" autocomplete="off" bind:value={reason} />
  </label>
  {#if till.closing}
    <p data-effect>{word('correct.float.closed')}</p>
  {:else if change}
    <p data-effect><Filled text={word('correct.float.open')} amount={signedIn(till.currency)(change)} /></p>
  {/if}
  <p class="small dim">{word('correct.kept')}</p>
  {#if work.problem}<Refusal problem={work.problem} />{/if}
</Confirm>

<style>
  p {
    margin: 0;
  }
</style>
