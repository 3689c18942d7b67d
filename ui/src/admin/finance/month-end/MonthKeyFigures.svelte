<!-- The five figures that sum up a month in one currency. -->
<script lang="ts">
  import { amountIn } from '$admin/kit/money/format';
  import type { Section } from './months';
  import { t } from 'texts:admin-month';

  let { section }: { section: Section } = $props();
  const figures = $derived([
    ['net_receipts', section.net_receipts],
    ['earned', section.earned],
    ['deferred', section.deferred_revenue.closing],
    ['tax', section.tax],
    ['liability', section.gift_vouchers.closing],
  ] as const);
</script>

<dl class="card figures">
  {#each figures as [name, value] (name)}
    <div>
      <dt>{t(`month.${name}`)}</dt>
      <dd translate="no" data-figure={name}>{amountIn(section.currency)(value)}</dd>
      <dd>{t(`month.${name}.hint`)}</dd>
    </div>
  {/each}
</dl>

<style>
  /* An amount must never break across lines, so a long one takes the room that it needs. */
  dl {
    display: flex;
    flex-wrap: wrap;
    margin: 0;
  }
  div {
    flex: 1 1 9rem;
  }
  [data-figure] {
    white-space: nowrap;
  }
</style>
