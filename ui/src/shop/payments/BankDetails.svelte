<!-- Where to send how much: to be copied into online banking, or scanned with a banking app. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { asAddress } from '$lib/api/pictures';
  import { digitsOf, money } from '$lib/i18n/format';
  import { language } from '$lib/i18n/words.svelte';
  import Exact from '$lib/components/Exact.svelte';
  import Copy from './Copy.svelte';
  import { tell } from './words';

  let { transfer }: { transfer: NonNullable<Schemas['Order']['transfer']> } = $props();
  const joined = (groups: string) => groups.replaceAll(' ', '');
  /** As a bank's form takes it: no currency, and no mark between thousands. */
  function bare({ amount, currency }: Schemas['Money']): string {
    const digits = digitsOf(currency);
    return (amount / 10 ** digits).toLocaleString(language(), { minimumFractionDigits: digits, useGrouping: false });
  }
  /** What each is called, how it is shown, and what is copied. */
  const details = $derived([
    ['holder', transfer.holder, transfer.holder],
    ['iban', transfer.iban, joined(transfer.iban)],
    ['bic', transfer.bic, transfer.bic],
    ['amount', money(transfer.amount), bare(transfer.amount)],
    ['reference', transfer.reference, joined(transfer.reference)],
  ] as const);
</script>

<div class="beside">
  <div class="panel">
    <ul class="plain">
      {#each details.filter(([, shown]) => shown) as [name, shown, value] (name)}
        <li class="line"><span><span class="small dim">{tell(`bank.${name}`)}</span><br /><strong class="num" data-bank={name}><Exact text={shown} /></strong></span><Copy what={tell(`bank.${name}`)} {value} /></li>
      {/each}
    </ul>
    <div class="small">{tell('bank.reference.more')}</div>
  </div>
  {#if transfer.qr_svg}
    <div><img class="scan" src={asAddress(transfer.qr_svg)} alt={tell('bank.qr')} /><p class="small">{tell('bank.qr.more')}</p></div>
  {/if}
</div>
