<!-- How much credit the customer has, and the button that spends it. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { money, sum } from '$lib/i18n/format';
  import Filled from '$lib/components/Filled.svelte';
  import { t } from 'texts:paying';

  type Props = {
    credit: Pick<Schemas['CustomerCredit'], 'balance'>[];
    currency: string;
    busy: boolean;
    onuse: () => void;
  };
  let { credit, currency, busy, onuse }: Props = $props();
  const balances = $derived(credit.map(({ balance }) => balance));
</script>

<div class="note good">
  <p><Filled text={t('own_credit')} amount={money(sum(balances, currency))} /></p>
  <button class="button small" type="button" disabled={busy} onclick={onuse}>{t('own_credit.use')}</button>
</div>

<style>
  .note {
    margin-block: 0;
  }
</style>
