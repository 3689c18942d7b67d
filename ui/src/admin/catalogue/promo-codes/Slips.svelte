<!-- Vouchers on paper, to be cut out. Seen in print only. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { houses, organization } from '$admin/shared/session/session.svelte';
  import { does, until, where } from './says';
  import type { Voucher } from './voucher';
  import { word } from 'texts:admin-vouchers';

  let { vouchers, titles, ondone }: { vouchers: Voucher[]; titles: Record<string, string>; ondone: () => void } = $props();
  const house = houses().find((one) => one.organization === organization())?.name ?? '';
  onMount(() => {
    document.documentElement.classList.add('slips-only');
    print();
    return () => document.documentElement.classList.remove('slips-only');
  });
</script>

<svelte:window onafterprint={ondone} />
<ul class="plain slips" aria-hidden="true">
  {#each vouchers as voucher (voucher.id)}
    <li><p>{house}</p><h2>{does(voucher)}</h2><p>{where(voucher, titles)}</p><p class="code">{voucher.code}</p>
      <p class="small">{word('vouchers.slip.how', { address: location.host })}{#if until(voucher)}<br />{word('vouchers.slip.until', { date: until(voucher) ?? '' })}{/if}</p></li>
  {/each}
</ul>

<style>
  .slips { display: none; }
  .code { font: 650 1.2rem/1.4 ui-monospace, monospace; overflow-wrap: anywhere; }
  @media print {
    .slips { display: grid; grid-template-columns: 1fr 1fr; }
    li { break-inside: avoid; padding: 8mm; border: 1px dashed #999; }
    p, h2 { margin: 0 0 2mm; }
    :global(.slips-only main > :not(.slips)) { display: none !important; }
  }
</style>
