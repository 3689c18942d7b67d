<!-- Tickets for which the file has no price. They get the list price only if staff say so. -->
<script lang="ts">
  import type { Moving, ImportResult } from './ticket-import.svelte';
  import TicketImportQuestion from './TicketImportQuestion.svelte';
  import { t } from 'texts:admin-moving';

  let { it, result }: { it: Moving; result: ImportResult } = $props();

  const hasColumn = $derived(it.meanings.some((one) => ['price', 'paid_so_far'].includes(one)));
  const lines = $derived(
    result.list_priced
      ? result.list_priced_lines
      : it.review.sold.filter(({ price }) => !price).map(({ line }) => line),
  );

  function answer(unpriced: 'list' | 'free'): void {
    const changesPrices = unpriced === 'free' || it.unpriced === 'free';
    it.unpriced = unpriced;
    if (changesPrices) it.check();
  }
</script>

{#if result.list_priced || it.unpriced === 'free'}
  <TicketImportQuestion
    name="unpriced"
    question={result.list_priced ? t('moving.unpriced.ask', { n: result.list_priced }) : t('moving.unpriced.were')}
    detail={hasColumn ? undefined : t('moving.unpriced.column')}
    lines={hasColumn ? lines : undefined}
    options={[
      ['list', t('moving.unpriced.list')],
      ['free', t('moving.unpriced.free')],
    ]}
    value={it.unpriced}
    onanswer={answer}
  />
{/if}
