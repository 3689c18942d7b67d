<!-- Asks before a month is closed for good, and has each warning accepted. -->
<script lang="ts">
  import { client, given } from '$lib/api/client';
  import { withChecked } from '$admin/kit/checked';
  import { amountIn } from '$admin/kit/money/format';
  import Sums from '$admin/finance/books/Sums.svelte';
  import ActionDialog from '$admin/kit/ActionDialog.svelte';
  import Field from '$admin/kit/Field.svelte';
  import { REASON_CHARS_MAX } from '$admin/kit/limits';
  import MonthCheckAdvice from './MonthCheckAdvice.svelte';
  import { describeProblem } from './checks';
  import type { Month } from './months';
  import { monthName } from './month-names';
  import { t } from 'texts:admin-month';

  let { month, ondone }: { month: Month; ondone: () => void } = $props();
  const warnings = $derived(month.checks.filter((check) => check.status === 'warning'));
  const warningKinds = $derived(warnings.map(({ kind }) => kind));
  let accepted: string[] = $state([]);
  let gapReason = $state('');
  const lacksReason = $derived(!!month.statement_gaps?.length && !gapReason.trim());
  const lines = $derived(
    month.sections.flatMap(({ currency, net_receipts, tax }) => [
      { name: t('month.net_receipts'), value: amountIn(currency)(net_receipts) },
      { name: t('month.tax'), value: amountIn(currency)(tax) },
    ]),
  );
  const body = $derived({ accept_warnings: warnings.length > 0, entries: month.entries, gap_reason: gapReason });

  async function close(headers: Record<string, string>): Promise<void> {
    const params = { path: { month: month.month } };
    await given(client.POST('/api/v1/months/{month}/close', { params, headers, body }));
    ondone();
  }
</script>

<ActionDialog
  title={t('month.close.title', { month: monthName(month.month) })}
  does={t('month.close.do')}
  ready={accepted.length === warnings.length && !lacksReason}
  request={body}
  run={close}
  onno={ondone}
>
  <p>{t('month.close.about')}</p>
  <Sums {lines} />
  {#each warnings as check (check.kind)}
    <div>
      <label class="check">
        <input
          type="checkbox"
          value={check.kind}
          bind:checked={
            () => accepted.includes(check.kind),
            (on) => (accepted = withChecked(warningKinds, accepted, check.kind, on))
          }
        />
        {check.kind === 'order'
          ? t('month.close.order')
          : t('month.close.anyway', { problem: describeProblem(month, check) })}
      </label>
      {#if check.kind !== 'order'}<MonthCheckAdvice {month} kind={check.kind} />{/if}
    </div>
    {#if check.kind === 'statement_gaps'}
      <Field
        label={t('month.close.gap')}
        hint={t('month.close.gap.hint')}
        maxlength={REASON_CHARS_MAX}
        bind:value={gapReason}
      />
    {/if}
  {/each}
</ActionDialog>
