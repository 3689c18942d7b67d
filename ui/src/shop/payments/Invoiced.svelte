<!-- An order on invoice that is not paid yet: what is left to pay, and where the money goes. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { day, money } from '$lib/i18n/format';
  import Filled from '$lib/components/Filled.svelte';
  import BankDetails from './BankDetails.svelte';
  import { tell } from './words';

  let { unpaid, transfer, zone }: { unpaid: Schemas['Money']; transfer: Schemas['Order']['transfer']; zone: string } = $props();
</script>

<h2 class="rule">{tell('invoiced')}</h2>
{#if transfer}
  <p><Filled text={tell(transfer.pay_by ? 'awaited.by' : 'invoiced.more')} sum={money(transfer.amount)} when={day(transfer.pay_by ?? '', zone)} /></p>
  <BankDetails {transfer} />
{:else}<p><Filled text={tell('invoiced.left')} sum={money(unpaid)} /></p>{/if}
