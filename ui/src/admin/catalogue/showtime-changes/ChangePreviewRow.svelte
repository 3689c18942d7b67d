<!-- One performance in a preview: its old and new values, and why it is left out. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { locale } from '$lib/i18n/format';
  import { toldStaff } from '$lib/api/problem';
  import { sayIf } from '$lib/i18n/words.svelte';
  import Exact from '$lib/components/Exact.svelte';
  import { describe } from '$admin/identity/audit/changes';
  import type { Review } from './review.svelte';
  import { canInclude, type Row, statusOf, when } from './preview-rows';
  import { t } from 'texts:admin-changes+admin+admin-audit';

  type Props = { row: Row; review: Review; showsTitle: boolean; detail?: Snippet<[Row]> };
  let { row, review, showsTitle, detail }: Props = $props();
  const SHOWN_MAX = 3;
  const TAGS = { ready: 'ok', out: 'warn', refused: 'bad', same: '' };
  let showsAll = $state(false);

  const status = $derived(statusOf(row));
  const isFlagged = $derived(!!row.refusal || row.warnings.length > 0);
  const changes = $derived.by(() => {
    // The reason is in the form above, and the same for every row.
    const fields = row.changes.filter(({ field }) => field !== 'reason' || row.changes.length === 1);
    const described = fields.map((change) => ({
      ...(change.field === 'presales' && presaleTimes()),
      ...describe(change, row.zone),
    }));
    const values = [row.places_before, row.places_after].map((n) => n.toLocaleString(locale())).join(' → ');
    if (row.places_before !== row.places_after) described.unshift({ label: t('change.capacity'), values });
    return described.sort((a, b) => Number(!a.values) - Number(!b.values));
  });

  /** The server only says that they change. */
  function presaleTimes(): { values: string } | undefined {
    const times = review.presalesOf(row)?.map(({ from }) => when(from, row.zone));
    return times && { values: times.join(' · ') || t('change.presales.none') };
  }

  function explain(warning: Row['warnings'][number]): string {
    if (warning.kind === 'clash')
      return t('change.warning.clash', { title: warning.title, when: when(warning.starts_at, row.zone) });
    return t(`change.warning.${warning.kind}`, 'count' in warning ? { n: warning.count } : {});
  }

  function warningsInWords(): string {
    const has = (kind: string) => row.warnings.some((warning) => warning.kind === kind);
    // At another venue every seat counts as moved, even if it keeps its name.
    const shown = row.warnings.filter(({ kind }) => kind !== 'moved_seats' || !has('other_venue'));
    return [...shown.map(explain), ...(has('moved_seats') ? [t('change.warning.told')] : [])].join(' ');
  }
</script>

<tbody data-row={row.id} data-status={status}>
  <tr class={{ flagged: isFlagged, dim: !row.included }}>
    <th scope="row">
      <label class="check">
        <input
          type="checkbox"
          disabled={!canInclude(row)}
          bind:checked={() => review.isTicked(row), (include) => review.decide([row], include)}
        />
        <span>
          <span class="when"><Exact text={when(row.starts_at, row.zone)} /></span>{#if showsTitle}<span
              class="title dim"
            >
              {row.title}
            </span>{/if}
        </span>
      </label>
    </th>
    <td class="n" data-name={t('change.sold')}>{row.sold.toLocaleString(locale())}</td>
    <td class="whole values">
      {#each showsAll ? changes : changes.slice(0, SHOWN_MAX) as { label, values }, index (index)}
        <div><span class="dim">{label}:</span> <Exact text={values ?? t('audit.changed')} /></div>
      {/each}
      {#if changes.length > SHOWN_MAX && !showsAll}
        <span class="acts">
          <button type="button" onclick={() => (showsAll = true)}>
            {t('audit.changes.all', { n: changes.length })}
          </button>
        </span>
      {/if}
    </td>
    <td><span class="tag {TAGS[status]}">{t(`change.status.${status}`)}</span></td>
  </tr>
  {#if isFlagged}
    <tr class="caution">
      <td class="whole" colspan="4">
        <div class="note {row.refusal ? 'bad' : 'warn'}">
          <p>
            {row.refusal
              ? (sayIf(`change.refusal.${row.refusal.reason}`) ??
                toldStaff({
                  code: 'conflict',
                  status: 409,
                  reason: row.refusal.reason ?? '',
                  detail: row.refusal.detail,
                }))
              : warningsInWords()}
          </p>
          {#if canInclude(row)}
            {const isTicked = $derived(review.isTicked(row))}
            <span class="acts">
              <button type="button" onclick={() => review.decide([row], !isTicked)}>
                {t(isTicked ? 'change.exclude' : 'change.include')}
              </button>
            </span>
          {/if}
          {@render detail?.(row)}
        </div>
      </td>
    </tr>
  {/if}
</tbody>

<style>
  tr:hover {
    background: none;
  }
  .flagged,
  .flagged > * {
    border-block-end: 0;
  }
  .when {
    white-space: nowrap;
  }
  .title {
    display: block;
    font-weight: 400;
    overflow-wrap: anywhere;
  }
  .values {
    inline-size: 55%;
  }
  .caution {
    padding-block-start: 0;
  }
  .note {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 var(--s3);
    margin-block: 0 var(--s1);
    padding: var(--s1) var(--s3);
    color: var(--ink);
  }
  p {
    flex: 1 1 14rem;
    max-inline-size: none;
    margin: 0;
  }
  p::first-letter {
    text-transform: uppercase;
  }
</style>
