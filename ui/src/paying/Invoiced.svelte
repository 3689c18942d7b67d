<!-- An order on invoice that is not paid yet: its tickets are valid, and this is where the money goes. -->
<script lang="ts">
  import type { Schemas } from '../api/client';
  import { day, money } from '../i18n/format';
  import Filled from '../parts/Filled.svelte';
  import BankDetails from './BankDetails.svelte';
  import { tell } from './words';

  let { transfer, zone }: { transfer: NonNullable<Schemas['Order']['transfer']>; zone: string } = $props();
</script>

<h2 class="rule">{tell('invoiced')}</h2>
<p><Filled text={tell(transfer.pay_by ? 'awaited.by' : 'invoiced.more')} sum={money(transfer.amount)} when={day(transfer.pay_by ?? '', zone)} /></p>
<BankDetails {transfer} />
