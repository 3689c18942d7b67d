<!-- What the included rows of a preview add up to. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { locale, money } from '$lib/i18n/format';
  import Exact from '$lib/components/Exact.svelte';
  import Filled from '$lib/components/Filled.svelte';
  import { t } from 'texts:admin-changes';

  let { preview, hasChoice }: { preview: Schemas['ChangePreview']; hasChoice: boolean } = $props();
  const { showtimes: rows, customers } = $derived(preview);
  const included = $derived(rows.filter((row) => row.included));
  const sold = $derived(included.reduce((n, row) => n + row.sold, 0));
</script>

<dl class="figures">
  <div>
    <dt>{t('change.performances')}</dt>
    <dd data-included={included.length}>{t('change.of', { n: included.length, all: rows.length })}</dd>
    {#if included.length < rows.length}<dd>{t('change.stay', { n: rows.length - included.length })}</dd>{/if}
  </div>
  <div>
    <dt>{t('change.tickets')}</dt>
    <dd data-tickets>{sold.toLocaleString(locale())}</dd>
  </div>
  {#if customers}
    {const people = $derived(customers.by_email + customers.without_email)}
    {#if people}
      <div>
        <dt>{t('change.customers')}</dt>
        <dd data-people={people}>{people.toLocaleString(locale())}</dd>
        {#if customers.without_email}<dd>{t('change.customers.without', { n: customers.without_email })}</dd>{/if}
      </div>
    {/if}
    {#each customers.refunds as { total, online, unpaid } (total.currency)}
      {const paid = $derived({ ...total, amount: total.amount - unpaid.amount })}
      {const shares = $derived({ online, desk: { ...total, amount: paid.amount - online.amount }, unpaid })}
      <div>
        <dt>{t(hasChoice ? 'change.refund.most' : 'change.refund')}</dt>
        <dd><Exact text={money(paid)} /></dd>
        {#each ['online', 'desk', 'unpaid'] as const as way (way)}
          {#if shares[way].amount > 0}<dd>
              <Filled text={t(`change.money.${way}`)} price={money(shares[way])} />
            </dd>{/if}
        {/each}
      </div>
    {/each}
  {/if}
</dl>

<style>
  dl {
    margin: 0;
  }
  dd:first-of-type {
    font-size: var(--t-2xl);
    overflow-wrap: anywhere;
  }
</style>
