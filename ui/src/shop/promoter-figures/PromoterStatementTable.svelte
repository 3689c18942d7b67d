<!-- An event's statement in one currency: its tickets by type, and the way from what buyers paid to what they brought in. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { money, sum } from '$lib/i18n/format';
  import { language } from '$lib/i18n/words.svelte';
  import Exact from '$lib/components/Exact.svelte';
  import { type Key, t } from 'texts:figures';

  let { statement, namesCurrency }: { statement: Schemas['EventStatement']; namesCurrency: boolean } = $props();
  const { ticket_types: types, sold, refunded, takings, fees, extras, taxes, net } = $derived(statement);
  const COUNTS = ['paid', 'free', 'refunded'] as const;
  const count = (n: number) => n.toLocaleString(language());
  const signed = (value: Schemas['Money']) => money(value).replace('-', '−');
  const less = (value: Schemas['Money']) => ({ ...value, amount: -value.amount || 0 });
</script>

{#snippet line(name: Key, value: Schemas['Money'], style = '')}
  <tr class={style}><th scope="row">{t(name)}</th><td><Exact text={signed(value)} /></td></tr>
{/snippet}

<section data-statement={net.currency}>
  <h2>{t('statement')}{namesCurrency ? ` (${net.currency})` : ''}</h2>
  <table class="receipt types small">
    <thead>
      <tr>
        <th scope="col">{t('type')}</th>
        {#each COUNTS as name (name)}<th scope="col">{t(`statement.count.${name}`)}</th>{/each}
        <th scope="col">{t('statement.amount')}</th>
      </tr>
    </thead>
    <tbody>
      {#each types as type, n (n)}
        <tr>
          <th scope="row">{type.name ?? t('statement.standard')}</th>
          {#each COUNTS as name (name)}<td>{count(type[name])}</td>{/each}
          <td><Exact text={signed(type.amount)} /></td>
        </tr>
      {/each}
      <tr class="part">
        <th scope="row">{t('total')}</th>
        {#each COUNTS as name (name)}<td>{count(types.reduce((all, type) => all + type[name], 0))}</td>{/each}
        <td>
          <Exact
            text={signed(
              sum(
                types.map(({ amount }) => amount),
                net.currency,
              ),
            )}
          />
        </td>
      </tr>
    </tbody>
  </table>
  <p class="small dim">{t('statement.note')}</p>
  <table class="receipt">
    <tbody>
      {@render line('statement.sold', sold)}
      {@render line('statement.refunded', less(refunded))}
      {@render line('figures.takings', takings, 'part')}
      {@render line('statement.fees', less(fees))}
      {#if extras.amount}{@render line('statement.extras', less(extras))}{/if}
      {@render line('statement.taxes', less(taxes))}
      {@render line('statement.net', net, 'all')}
    </tbody>
  </table>
</section>

<style>
  section {
    margin-block-end: var(--s6);
  }
  table {
    margin-block: var(--s3);
    break-inside: avoid;
  }
  .types tr > :not(:first-child) {
    padding-inline-start: var(--s2);
    text-align: end;
    font-variant-numeric: tabular-nums;
  }
  thead th {
    color: var(--ink-2);
    font-size: var(--t-xs);
    overflow-wrap: normal;
  }
  .part > * {
    border-block-start: 1px solid var(--line);
    font-weight: 650;
  }
</style>
