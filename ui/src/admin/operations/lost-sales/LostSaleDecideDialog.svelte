<!-- Asks before one lost sale is restored, refunded, dismissed or reopened. -->
<script lang="ts">
  import { money } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import ActionDialog from '$admin/kit/ActionDialog.svelte';
  import LostSaleEffectList from './LostSaleEffectList.svelte';
  import {
    amountOf,
    decide,
    type Decision,
    labelOf,
    refundAmount,
    refundKey,
    restoreKey,
    type Sale,
  } from '$admin/shared/lost-sales/sales';
  import { t } from 'texts:admin-lost-sales';

  type Props = {
    sale: Sale;
    decision: Decision;
    ondone: (decision: Decision, done: Sale[]) => Promise<void>;
    onno: () => void;
  };
  let { sale, decision, ondone, onno }: Props = $props();
  const key = $derived(decision === 'restore' ? restoreKey([sale]) : (`lost.${decision}` as const));

  /** It takes the props as arguments, because they are gone if the dialog is closed meanwhile. */
  async function submit(chosen: Sale, choice: Decision, headers: Record<string, string>): Promise<void> {
    await decide(chosen, choice, headers);
    await ondone(choice, [chosen]);
  }
</script>

<ActionDialog
  title={t(`${decision === 'refund' ? refundKey([sale]) : key}.title`, { n: 1 })}
  does={t(decision === 'refund' ? 'lost.refund.do' : key)}
  amount={money(refundAmount(sale))}
  grave={decision === 'refund' || decision === 'dismiss'}
  run={(headers) => submit(sale, decision, headers)}
  {onno}
>
  <p class="strong"><Exact text="{labelOf(sale)} · {money(amountOf(sale))}" /></p>
  <LostSaleEffectList sales={[sale]} {decision} />
</ActionDialog>
