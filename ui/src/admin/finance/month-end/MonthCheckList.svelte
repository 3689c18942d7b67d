<!-- What is checked before a month is closed. A check that is not passed says what to do, and leads there. -->
<script lang="ts">
  import { count } from '$admin/kit/money/format';
  import MonthCheckAdvice from './MonthCheckAdvice.svelte';
  import { describeProblem } from './checks';
  import type { Check, Month } from './months';
  import { t } from 'texts:admin-month';

  let { month }: { month: Month } = $props();
  const id = $props.id();
  const SIGNS = { passed: ['ok', '✓'], warning: ['warn', '!'], failed: ['bad', '!'] } as const;
  /** These are not worth a line when they are passed. */
  const QUIET: Check['kind'][] = ['over', 'order', 'example'];
  const shown = $derived(month.checks.filter((check) => check.status !== 'passed' || !QUIET.includes(check.kind)));
  const passed = $derived(shown.filter((check) => check.status === 'passed').length);

  function detail({ kind }: Check): string {
    if (kind === 'journal') {
      return t('month.check.entries', { count: count(month.entries), corrections: count(month.corrections) });
    }
    const [first, last] = [month.first_invoice, month.last_invoice];
    if (kind !== 'invoices' || !first || !last) return '';
    return first === last ? first : t('month.check.numbers', { first, last });
  }
</script>

<section class="card" aria-labelledby={id}>
  <header>
    <h2 {id}>{t(month.closed_at ? 'month.checks.closed' : 'month.checks')}</h2>
    <span class="dim push">{t('month.checks.count', { passed, all: shown.length })}</span>
  </header>
  <ul class="plain todo">
    {#each shown as check (check.kind)}
      {const [tone, sign] = $derived(SIGNS[check.status])}
      <li data-check={check.kind} data-status={check.status}>
        <span class="sign {tone}" aria-hidden="true">{sign}</span>
        {#if check.status === 'passed'}
          <div>
            {t(`month.check.${check.kind}`)}
            {#if detail(check)}<p class="small dim">{detail(check)}</p>{/if}
          </div>
        {:else}
          <div>
            <strong>{describeProblem(month, check)}</strong>
            <MonthCheckAdvice {month} kind={check.kind} />
          </div>
        {/if}
      </li>
    {/each}
  </ul>
</section>

<style>
  p {
    margin: 0;
  }
  li:not([data-status='passed']) {
    align-items: start;
  }
</style>
