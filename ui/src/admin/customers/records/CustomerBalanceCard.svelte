<!-- A customer's credit with its gift vouchers, what either side owes, and what they have spent. -->
<script lang="ts">
  import { money } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import { amounts, type Profile } from '$admin/shared/customers/customer';
  import { t } from 'texts:admin-customers';

  let { customer }: { customer: Profile } = $props();
  const { totals, credit } = $derived(customer);
</script>

<section class="slip">
  <h2>{t('cus.filter.balance')}</h2>
  <dl class="pairs">
    <dt>{t('cus.credit')}</dt>
    <dd>
      <span class="strong" data-credit><Exact text={amounts(totals.credit) || '–'} /></span>
      {#each credit as { id, code, balance } (id)}
        <div class="small">
          <a href="/admin/gifts/{id}"><Exact text={code} /></a>
          {#if credit.length > 1}<Exact text={money(balance)} />{/if}
        </div>
      {/each}
    </dd>
    {#if totals.credit_withheld.length}
      <dt>{t('cus.credit.withheld')}</dt>
      <dd>
        <span class="strong" data-withheld><Exact text={amounts(totals.credit_withheld)} /></span>
        <div class="small dim">{t('cus.credit.withheld.more')}</div>
      </dd>
    {/if}
    {#each (['unpaid', 'owed'] as const).filter((kind) => totals[kind].length) as kind (kind)}
      <dt>{t(`cus.segment.${kind}`)}</dt>
      <dd class="strong bad"><Exact text={amounts(totals[kind])} /></dd>
    {/each}
    <dt>{t('cus.spent')}</dt>
    <dd><Exact text={amounts(totals.spent) || '–'} /></dd>
    {#if totals.donated?.length}
      <dt>{t('cus.donated')}</dt>
      <dd data-donated><Exact text={amounts(totals.donated)} /></dd>
    {/if}
  </dl>
</section>

<style>
  dl {
    margin: 0;
  }
  dd {
    overflow-wrap: anywhere;
  }
  a {
    display: inline-block;
    padding-block: var(--s1);
  }
</style>
