<!-- Asks before one lost sale is restored, refunded, dismissed or reopened. -->
<script lang="ts">
  import { money } from '../../i18n/format';
  import Exact from '../../parts/Exact.svelte';
  import { Work } from '../../parts/work.svelte';
  import Confirm from '../Confirm.svelte';
  import { Once } from '../kit/once';
  import Refusal from '../Refusal.svelte';
  import Effects from './Effects.svelte';
  import { amountOf, decide, type Decision, labelOf, refundAmount, refundKey, restoreKey, type Sale } from './sales';
  import { word } from 'texts:admin-lost-sales';

  type Props = {
    sale: Sale;
    decision: Decision;
    ondone: (decision: Decision, done: Sale[]) => Promise<void>;
    onno: () => void;
  };
  let { sale, decision, ondone, onno }: Props = $props();
  const [work, once] = [new Work(), new Once()];
  const key = $derived(decision === 'restore' ? restoreKey([sale]) : (`lost.${decision}` as const));

  /** It takes the props as arguments, because they are gone if the dialog is closed meanwhile. */
  const submit = (chosen: Sale, choice: Decision) =>
    work.do(async () => {
      await once.send((headers) => decide(chosen, choice, headers));
      await ondone(choice, [chosen]);
    });
</script>

<Confirm
  title={word(`${decision === 'refund' ? refundKey([sale]) : key}.title`, { n: 1 })}
  does={word(decision === 'refund' ? 'lost.refund.do' : key)}
  amount={money(refundAmount(sale))}
  grave={decision === 'refund' || decision === 'dismiss'}
  busy={work.busy}
  onyes={() => submit(sale, decision)}
  {onno}
>
  <p class="strong"><Exact text="{labelOf(sale)} · {money(amountOf(sale))}" /></p>
  <Effects sales={[sale]} {decision} />
  {#if work.problem}<Refusal problem={work.problem} />{/if}
</Confirm>
