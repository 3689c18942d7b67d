<!-- What a scheme gives its members. -->
<script lang="ts">
  import { money, percent } from '$lib/i18n/format';
  import { inLanguage } from '$lib/components/brand.svelte';
  import type { Scheme } from '$domain/memberships/membership-api';
  import { t } from 'texts:members';

  let { scheme }: { scheme: Scheme } = $props();

  function discountLine({ discount, tickets_per_performance: n = 2, tickets_in_all: visits }: Scheme): string {
    if (!discount) return '';
    if (visits && (discount.basis_points === 1e4 || discount.fixed_price?.amount === 0))
      return t('members.benefit.covered', { n });
    if (discount.fixed_price) return t('members.benefit.fixed', { n, amount: money(discount.fixed_price, true) });
    const amount = discount.amount ? money(discount.amount, true) : percent((discount.basis_points ?? 0) / 1e4, 2);
    return t('members.benefit.discount', { n, amount });
  }
  const lines = $derived(
    [
      scheme.tickets_in_all && t('members.benefit.visits', { n: scheme.tickets_in_all }),
      discountLine(scheme),
      scheme.discount && scheme.excluded_events?.length && t('members.benefit.exclusions'),
      scheme.ticket_types?.length && t('members.benefit.types'),
      scheme.waives_fees && t('members.benefit.fees'),
      scheme.free_companion && t('members.benefit.companion'),
    ].filter(Boolean),
  );
</script>

{#if scheme.description}<p>{inLanguage(scheme.description)}</p>{/if}
{#if lines.length}
  <ul>
    {#each lines as line (line)}<li>{line}</li>{/each}
  </ul>
{/if}

<style>
  p,
  ul {
    margin-block: var(--s2);
    overflow-wrap: anywhere;
  }
  p {
    white-space: pre-line;
  }
  ul {
    padding-inline-start: 1.2em;
  }
</style>
