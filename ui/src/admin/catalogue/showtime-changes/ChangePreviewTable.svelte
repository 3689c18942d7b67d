<!-- The table of a preview, with the means to find and decide many rows at once. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import ChangePreviewRow from './ChangePreviewRow.svelte';
  import type { Review } from './review.svelte';
  import { canInclude, type Row } from './preview-rows';
  import { t } from 'texts:admin-changes';

  let { review, showsTitles, detail }: { review: Review; showsTitles: boolean; detail?: Snippet<[Row]> } = $props();
  const FIRST_ROWS = 50;
  let showsAll = $state(false);
  let onlyFlagged = $state(false);
  let title = $state('');

  const all = $derived(review.preview?.showtimes ?? []);
  const titles = $derived([...new Set(all.map((row) => row.title))].sort());
  const ofEvent = $derived(titles.includes(title) ? all.filter((row) => row.title === title) : all);
  const flagged = $derived(ofEvent.filter((row) => row.refusal || row.warnings.length));
  const rows = $derived(onlyFlagged && flagged.length ? flagged : ofEvent);
  const ticked = $derived(rows.filter((row) => review.isTicked(row)));
  const unticked = $derived(rows.filter((row) => canInclude(row) && !review.isTicked(row)));
  const safe = $derived(unticked.filter((row) => !row.warnings.length));
  const warned = $derived(unticked.filter((row) => row.warnings.length));
</script>

<section class="card" aria-labelledby="preview-rows" aria-busy={!review.isCurrent}>
  <header>
    <h3 id="preview-rows">{t('change.what')}</h3>
    {#if showsTitles}
      <select class="input" aria-label={t('change.event')} bind:value={title}>
        <option value="">{t('change.event.any')}</option>
        {#each titles as one (one)}<option>{one}</option>{/each}
      </select>
    {/if}
    {#if flagged.length && flagged.length < ofEvent.length}
      <label class="check">
        <input type="checkbox" bind:checked={onlyFlagged} />{t('change.flagged', { n: flagged.length })}
      </label>
    {/if}
    {#if all.length > 1}
      <span class="acts push">
        {#if safe.length}<button type="button" onclick={() => review.decide(safe, true)}>
            {t('change.include.safe', { n: safe.length })}
          </button>{/if}
        {#if warned.length > 1}<button type="button" onclick={() => review.decide(warned, true)}>
            {t('change.include.warned', { n: warned.length })}
          </button>{/if}
        {#if ticked.length}<button type="button" onclick={() => review.decide(ticked, false)}>
            {t('change.include.none')}
          </button>{/if}
      </span>
    {/if}
  </header>
  <div class="table-scroll">
    <table class="list-table cards">
      <thead>
        <tr>
          <th scope="col">{t('change.performance')}</th>
          <th scope="col" class="n">{t('change.sold')}</th>
          <th scope="col">{t('change.values')}</th>
          <th scope="col">{t('change.status')}</th>
        </tr>
      </thead>
      {#each showsAll ? rows : rows.slice(0, FIRST_ROWS) as row (row.id)}<ChangePreviewRow
          {row}
          {review}
          showsTitle={showsTitles}
          {detail}
        />{/each}
    </table>
  </div>
  {#if !showsAll && rows.length > FIRST_ROWS}
    <footer>
      <button class="button" type="button" onclick={() => (showsAll = true)}>
        {t('change.rows.all', { n: rows.length })}
      </button>
    </footer>
  {/if}
</section>

<style>
  table {
    inline-size: 100%;
  }
  select {
    inline-size: auto;
    max-inline-size: 14rem;
  }
  .acts {
    flex-wrap: wrap;
    white-space: normal;
  }
</style>
