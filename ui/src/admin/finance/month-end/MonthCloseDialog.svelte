<!-- Asks before a month is closed for good, and has each warning accepted. -->
<script lang="ts">
  import { client, given } from '$lib/api/client';
  import { amountIn } from '$admin/kit/money/format';
  import Sums from '$admin/finance/books/Sums.svelte';
  import ActionDialog from '$admin/kit/ActionDialog.svelte';
  import MonthCheckAdvice from './MonthCheckAdvice.svelte';
  import { describeProblem } from './checks';
  import type { Month } from './months';
  import { monthName } from './month-names';
  import { t } from 'texts:admin-month';

  let { month, ondone }: { month: Month; ondone: () => void } = $props();
  const warnings = $derived(month.checks.filter((check) => check.status === 'warning'));
  let accepted: string[] = $state([]);
  const lines = $derived(
    month.sections.flatMap(({ currency, takings, tax }) => [
      { name: t('month.takings'), value: amountIn(currency)(takings) },
      { name: t('month.tax'), value: amountIn(currency)(tax) },
    ]),
  );
  const body = $derived({ accept_warnings: warnings.length > 0, entries: month.entries });

  async function close(headers: Record<string, string>): Promise<void> {
    const params = { path: { month: month.month } };
    await given(client.POST('/api/v1/months/{month}/close', { params, headers, body }));
    ondone();
  }
</script>

<ActionDialog
  title={t('month.close.title', { month: monthName(month.month) })}
  does={t('month.close.do')}
  ready={accepted.length === warnings.length}
  request={body}
  run={close}
  onno={ondone}
>
  <p>{t('month.close.about')}</p>
  <Sums {lines} />
  {#each warnings as check (check.kind)}
    <div>
      <label class="check">
        <input type="checkbox" value={check.kind} bind:group={accepted} />
        {check.kind === 'order'
          ? t('month.close.order')
          : t('month.close.anyway', { problem: describeProblem(month, check) })}
      </label>
      {#if check.kind !== 'order'}<MonthCheckAdvice {month} kind={check.kind} />{/if}
    </div>
  {/each}
</ActionDialog>
