<!-- Explains a chargeback that repaid a customer twice, and lets staff write it off or undo that. -->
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
  const { balance } = $derived(order);

  const toggle = () =>
    work.do(async () => {
      const request = { params: { path: { order: order.id } } };
      onchange(await given(balance?.written_off ? client.DELETE(PATH, request) : client.PUT(PATH, request)));
    });
</script>

{#if balance?.repaid_twice.amount}
  <p data-repaid-twice><Filled text={word('dispute.twice')} amount={money(balance.repaid_twice)} /></p>
{/if}
{#if balance?.repaid_twice.amount || balance?.written_off}
  <p class="row">
    <span role="status">{word(balance.written_off ? 'dispute.written_off' : 'dispute.write_off.more')}</span>
    {#if may('sell')}
      <button class="button" type="button" aria-disabled={work.busy} onclick={() => work.busy || toggle()}>
        {word(balance.written_off ? 'dispute.write_off.undo' : 'dispute.write_off')}
      </button>
    {/if}
  </p>
{/if}
{#if work.problem}<Refusal problem={work.problem} />{/if}
