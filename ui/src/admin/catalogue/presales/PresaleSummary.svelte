<!-- Who can buy before the general sale, and from when. -->
<script lang="ts">
  import { date } from '$lib/i18n/format';
  import Filled from '$lib/components/Filled.svelte';
  import { effective, type Presale, whoOf } from './presale-form';
  import { t } from 'texts:admin-presales';

  let { of, zone }: { of: Parameters<typeof effective>[0]; zone: string } = $props();
  const nameOf = ({ voucher, name }: Presale) => (voucher ? t('pre.code') : name || t('pre.deleted'));
  const when = (at: string) => date(at, zone, { day: 'numeric', month: 'short', hour: 'numeric', minute: '2-digit' });
</script>

{#each effective(of) as presale (whoOf(presale))}
  <div class="small dim" data-presale>
    <Filled text={t('pre.summary', { name: nameOf(presale) })} time={when(presale.from)} />
  </div>
{/each}

<style>
  div {
    white-space: normal;
    min-inline-size: 10rem;
  }
</style>
