<!-- Tickets for which the file has no price. They get the list price only if staff say so. -->
<script lang="ts">
  import type { Moving, Told } from './ticket-import.svelte';
  import TicketImportQuestion from './TicketImportQuestion.svelte';
  import { t } from 'texts:admin-moving';

  let { it, told }: { it: Moving; told: Told } = $props();

  const hasColumn = $derived(it.meanings.some((one) => ['price', 'paid_so_far'].includes(one)));
  const lines = $derived(
    told.list_priced ? told.list_priced_lines : it.review.sold.filter(({ price }) => !price).map(({ line }) => line),
  );

  function answer(unpriced: 'list' | 'free'): void {
    const changesPrices = unpriced === 'free' || it.unpriced === 'free';
    it.unpriced = unpriced;
    if (changesPrices) it.check();
  }
</script>

{#if told.list_priced || it.unpriced === 'free'}
  <TicketImportQuestion
    name="unpriced"
    question={told.list_priced ? t('moving.unpriced.ask', { n: told.list_priced }) : t('moving.unpriced.were')}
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
