<!-- Lets staff write off a chargeback or undo that, and explains one that repaid the customer twice. -->
<script lang="ts">
  import { client, given, type Schemas } from '../../api/client';
  import { money } from '../../i18n/format';
  import Filled from '../../parts/Filled.svelte';
  import { Work } from '../../parts/work.svelte';
  import Refusal from '../Refusal.svelte';
  import { may } from '../session.svelte';
  import { word } from './words';

  let { order, onchange }: { order: Schemas['Order']; onchange: (order: Schemas['Order']) => void } = $props();
  const PATH = '/api/v1/orders/{order}/write-off';
  const work = new Work();
  const { balance, unpaid } = $derived(order);
  const isChargebackOwed = $derived((balance?.owed_by_buyer.amount ?? 0) > (unpaid?.amount ?? 0));

  const toggle = () =>
    work.do(async () => {
      const request = { params: { path: { order: order.id } } };
      onchange(await given(balance?.written_off ? client.DELETE(PATH, request) : client.PUT(PATH, request)));
    });
</script>

{#if balance?.repaid_twice.amount}
  <p data-repaid-twice><Filled text={word('dispute.twice')} amount={money(balance.repaid_twice)} /></p>
{/if}
{#if balance && (isChargebackOwed || balance.written_off)}
  <p class="row">
    <span role="status">{word(balance.written_off ? 'dispute.written_off' : 'dispute.write_off.more')}</span>
    {#if may('manage')}
      <button class="button" type="button" aria-disabled={work.busy} onclick={() => work.busy || toggle()}>
        {word(balance.written_off ? 'dispute.write_off.undo' : 'dispute.write_off')}
      </button>
    {/if}
  </p>
{/if}
{#if work.problem}<Refusal problem={work.problem} />{/if}
