<!-- Who can book when. -->
<script lang="ts">
  import { now } from '$lib/api/now.svelte';
  import { dayAndTime } from '$lib/i18n/format';
  import { inLanguage } from '$lib/components/brand.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import { hasBegun, presalesOf, type Sale } from '$domain/memberships/presale-rules';
  import { t } from 'texts:members';

  type Props = { sale: Sale; zone: string; namesGeneralSale?: boolean };
  let { sale, zone, namesGeneralSale = true }: Props = $props();
  const rows = $derived([
    ...presalesOf(sale, now()).map(({ scheme, voucher, name, from }) => ({
      who: t(`members.presale.${voucher ? 'voucher' : scheme ? 'scheme' : 'package'}`, {
        name: inLanguage(name ?? ''),
      }),
      from,
    })),
    ...(namesGeneralSale && sale.on_sale_from ? [{ who: t('members.presale.everyone'), from: sale.on_sale_from }] : []),
  ]);
  // Several codes may have a presale, and buyers cannot tell them apart.
  const distinct = $derived(rows.filter((row) => row === rows.find(({ who }) => who === row.who)));
</script>

<ul class="plain small" data-presales>
  {#each distinct as { who, from } (who)}
    <li>
      <b>{who}:</b>
      <Filled
        text={t(hasBegun(from, now()) ? 'members.presale.now' : 'members.presale.from')}
        when={dayAndTime(from, zone)}
      />
    </li>
  {/each}
</ul>
