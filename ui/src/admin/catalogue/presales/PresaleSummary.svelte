<!-- Who can buy before the general sale, and from when; and whom a performance is only for. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { date, list } from '$lib/i18n/format';
  import Filled from '$lib/components/Filled.svelte';
  import { effective, type Presale, whoOf } from './presale-form';
  import { t } from 'texts:admin-presales';

  let { of, zone }: { of: Parameters<typeof effective>[0] & Pick<Schemas['Showtime'], 'only_for'>; zone: string } =
    $props();
  const nameOf = ({ voucher, name }: Presale) => (voucher ? t('pre.code') : name || t('pre.deleted'));
  const when = (at: string) => date(at, zone, { day: 'numeric', month: 'short', hour: 'numeric', minute: '2-digit' });
</script>

{#if of.only_for}
  <div class="small" data-only-for>
    {t('pre.only.summary', { names: list(of.only_for.map(({ name }) => name || t('pre.only.deleted'))) })}
  </div>
{/if}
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
