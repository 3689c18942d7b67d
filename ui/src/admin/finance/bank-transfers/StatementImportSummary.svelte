<!-- What came of one bank statement, or would come of it, and everything in it that is left out or assumed. -->
<script lang="ts">
  import type { Schemas } from '$lib/api/client';
  import { calendarDay } from '$admin/kit/money/format';
  import { t } from 'texts:admin-bank';

  type Warning = Schemas['BankWarning'];
  let { summary, isPreview = false }: { summary: Schemas['BankImport']; isPreview?: boolean } = $props();
  const SIGNS = { ok: '✓', warn: '!', plain: '–' };
  /** These can make a wrong amount count or lose a payment, so they are never folded away. */
  const RISKY: Warning['kind'][] = [
    'unsigned_amounts',
    'guessed_column',
    'skipped_file',
    'debits_by_balance',
    'ambiguous_dates',
    'conflicting_currency',
    'unlikely_date',
    'unknown_status',
    'other_account',
    'doubtful_line',
    'gap',
  ];
  /** The preview has a question in place of these. */
  const isAsked = (kind: Warning['kind']) =>
    kind === 'unsigned_amounts' || kind === 'ambiguous_dates' || kind === 'conflicting_currency';
  const OPEN_UP_TO = 10;
  const added = $derived(summary.credits - summary.known);
  const counts = $derived([
    [isPreview ? 'will_pay' : 'paid', summary.paid, 'ok'],
    ['payouts', summary.payouts, 'ok'],
    ['short', summary.short, 'warn'],
    ['to_return', summary.to_return, 'warn'],
    ['unmatched', summary.unmatched - summary.uncertain, 'warn'],
    ['uncertain', summary.uncertain, 'warn'],
    ['known', added ? summary.known : 0, 'plain'],
    ['debits', summary.debits, 'plain'],
    ['pending', summary.pending, 'plain'],
  ] as const);
  const risky = $derived(summary.warnings.filter(({ kind }) => RISKY.includes(kind)));
  const otherAccounts = $derived(risky.filter(({ kind }) => kind === 'other_account'));
  const gaps = $derived(risky.filter(({ kind }) => kind === 'gap'));
  const cautions = $derived(risky.filter(({ kind }) => kind !== 'other_account' && kind !== 'gap' && !isAsked(kind)));
  const unused = $derived(summary.warnings.filter(({ kind }) => !RISKY.includes(kind)));

  /** `interval` is the first and the last day, as in `2026-05-08/2026-05-21`. */
  const dayRange = (interval: string): string => [...new Set(interval.split('/'))].map(calendarDay).join(' – ');

  function describe({ kind, message, number, text }: Warning): string {
    if (kind === 'unlikely_date') text = calendarDay(text);
    if (kind === 'gap') text = dayRange(text);
    // Only the server's sentence says why a file was skipped.
    if (kind === 'skipped_file' || isAsked(kind)) return message;
    return t(`bank.warning.${kind}`, { number: number ?? '', text: text || '–' });
  }
</script>

{#snippet rest(n: number)}
  {#if n > 0}<li>{t('bank.import.rest', { n })}</li>{/if}
{/snippet}

{#if otherAccounts.length}
  <div class="note bad" data-other-account>
    {#each otherAccounts as warning, n (n)}<p><strong>{describe(warning)}</strong></p>{/each}
    {#if isPreview}<p>{t('bank.preview.other_account')}</p>{/if}
  </div>
{/if}
{#if gaps.length}
  <div class="note warn" data-gaps>
    {#each gaps as warning, n (n)}<p><strong>{describe(warning)}</strong></p>{/each}
    <p>{t('bank.gap.advice')}</p>
  </div>
{/if}
<p>
  <strong>
    {#if added}
      {t(isPreview ? 'bank.preview.new' : 'bank.import.new', { n: added })}
    {:else}
      {t(summary.credits ? 'bank.import.again' : 'bank.import.empty')}
    {/if}
  </strong>
  {#if isPreview && !added && !otherAccounts.length}{t('bank.preview.reach')}{/if}
</p>
{#if counts.some(([, n]) => n)}
  <ul class="plain counts">
    {#each counts.filter(([, n]) => n) as [name, n, tone] (name)}
      <li>
        <span class={['sign', { ok: tone === 'ok', warn: tone === 'warn' }]} aria-hidden="true">{SIGNS[tone]}</span>
        {t(`bank.import.${name}`, { n })}
      </li>
    {/each}
  </ul>
{/if}
{#if summary.unreadable_count}
  <div class="note warn">
    <p><strong>{t('bank.import.unreadable', { n: summary.unreadable_count })}</strong></p>
    <ul class="plain">
      {#each summary.unreadable as { line, why }, n (n)}<li>{t('bank.import.line', { line, why })}</li>{/each}
      {@render rest(summary.unreadable_count - summary.unreadable.length)}
    </ul>
  </div>
{/if}
{#if cautions.length}
  <div class="note warn">
    {#each cautions as warning, n (n)}<p>{describe(warning)}</p>{/each}
  </div>
{/if}
{#if unused.length}
  <details open={isPreview && unused.length <= OPEN_UP_TO}>
    <summary>{t('bank.warnings', { n: summary.warning_count - risky.length })}</summary>
    <ul class="plain dim">
      {#each unused as warning, n (n)}<li>{describe(warning)}</li>{/each}
      {@render rest(summary.warning_count - summary.warnings.length)}
    </ul>
  </details>
{/if}

<style>
  .counts li {
    display: flex;
    align-items: center;
    gap: var(--s2);
    padding-block: 2px;
  }
  summary {
    padding-block: var(--s1);
    cursor: pointer;
  }
</style>
