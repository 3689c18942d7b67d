<!-- A gift voucher as it is given away. Without a code it is a preview. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { money } from '$lib/i18n/format';
  import { say } from '$lib/i18n/words.svelte';
  import Exact from '$lib/components/Exact.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import Present from './GiftPresentationCard.svelte';
  import { tell } from './words';

  let { value, message, code }: { value: Schemas['Money'] | undefined; message: string; code?: string | undefined } = $props();
</script>

<Present title={say('gift')} worth={value ? money(value, true) : '…'} {message}>
  <div><div class="small">{tell('gift.code')}</div><strong class="timer" data-code aria-hidden={!code}><Exact text={code ?? '•••• •••• ••••'} /></strong></div>
  <div class="small"><Filled text={tell('gift.how')} site={location.host} /></div>
</Present>
