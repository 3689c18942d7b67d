<!-- Prints tickets again: copies, or replacements with new codes for ones that were lost. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import { Once } from '$lib/api/idempotency';
  import { Work } from '$lib/components/work.svelte';
  import Confirm from '$admin/kit/Confirm.svelte';
  import Setup from '$admin/selling/printing/Setup.svelte';
  import { printTickets } from '$admin/selling/printing/tickets';
  import { word as printing } from 'texts:admin-printing';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { word } from 'texts:admin-orders';

  type Props = { order: Schemas['Order']; tickets: string[]; onchange: (order: Schemas['Order']) => void; onclose: () => void };
  let { order, tickets, onchange, onclose }: Props = $props();
  const [work, once] = [new Work(), new Once()];
  let codes: 'same' | 'new' = $state('same');
  let settingUp = $state(false);

  const reprint = () => work.do(async () => {
    if (codes === 'new') {
      onchange(await once.send((headers) => given(client.POST('/api/v1/orders/{order}/reissue', { params: { path: { order: order.id } }, headers, body: { tickets } }))));
      // If printing fails now, trying again must not replace the codes a second time.
      codes = 'same';
    }
    await printTickets(order, tickets);
    onclose();
  });
</script>

<Confirm title={word('reprint')} does={word('reprint.do', { n: tickets.length })} busy={work.busy} onyes={reprint} onno={onclose}>
  {#each ['same', 'new'] as const as one (one)}
    <label class="check"><input type="radio" name="codes" value={one} bind:group={codes} /><span><strong>{word(`reprint.${one}`)}</strong><br /><span class="dim">{word(`reprint.${one}.more`)}</span></span></label>
  {/each}
  <button class="button quiet" type="button" onclick={() => (settingUp = true)}>{printing('printing.setup')}</button>
  {#if work.problem}<Refusal problem={work.problem} />{/if}
</Confirm>
{#if settingUp}<Setup onclose={() => (settingUp = false)} />{/if}
