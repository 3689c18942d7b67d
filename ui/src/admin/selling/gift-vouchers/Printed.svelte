<!-- A gift voucher on paper. It shows what is left on it. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { date, money } from '$lib/i18n/format';
  import { houseZone } from '$admin/kit/time/days';
  import { houseName } from '$admin/selling/printing/tickets';
  import { usesOtherRegister } from '$admin/shared/session/session.svelte';
  import { word } from 'texts:admin-gifts';

  let { gift, message, paper }: { gift: Schemas['GiftVoucher']; message: string | undefined; paper: string } = $props();
</script>

<article class={paper} translate="no">
  <div>{houseName()}</div>
  <div class="title">{word('gifts.one')}</div>
  <div class="value" translate="no">{money({ amount: gift.balance, currency: gift.currency }, true)}</div>
  {#if message}<div>{message}</div>{/if}
  <div class="code">{gift.code}</div>
  <div>{word(usesOtherRegister() ? 'gifts.how.online' : 'gifts.how')}</div>
  <div class="issued">{word('gifts.issued')}: {date(gift.issued_at, houseZone, { dateStyle: 'long' })}</div>
</article>

<style>
  article { display: grid; gap: 3mm; font: 11pt/1.3 var(--text); text-align: center; overflow-wrap: anywhere; }
  .a4 { padding: 14mm 20mm; border: 1px solid #000; border-radius: 4mm; }
  .roll { width: 80mm; padding: 6mm; }
  .title { font-size: 18pt; font-weight: 700; }
  .value { font-size: 36pt; font-weight: 700; }
  .code { font: 650 14pt/1.4 ui-monospace, monospace; }
  .issued { font-size: 8pt; }
</style>
