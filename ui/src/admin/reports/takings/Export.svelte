<!-- Downloads the report on the screen, or the journal of its period, at the same log index. -->
<script lang="ts">
  import { languageName } from '$lib/i18n/format';
  import { LANGUAGES, language } from '$lib/i18n/words.svelte';
  import { save } from '$lib/components/download';
  import { Work } from '$lib/components/work.svelte';
  import Confirm from '$admin/kit/Confirm.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { credentials } from '$admin/shared/session/session.svelte';
  import { type FileKind, fileOf, type Filter } from '$admin/shared/reports/filter';
  import { periodName } from './names';
  import { word } from 'texts:admin-reports';

  let { filter, onclose }: { filter: Filter; onclose: () => void } = $props();
  const work = new Work();
  let kind: FileKind = $state('report');
  let format: 'xlsx' | 'csv' = $state('xlsx');
  let headings: string = $state(language());

  const download = () => work.do(async () => {
    const { path, name } = fileOf(kind, filter, format, headings);
    await save(path, credentials(), name);
    onclose();
  });
</script>

<Confirm title={word('reports.export.title', { period: periodName(filter) })} does={word('reports.export.do')} busy={work.busy} onyes={download} onno={onclose}>
  <fieldset class="field">
    <legend>{word('reports.export.what')}</legend>
    <div>
      <label class="check"><input type="radio" name="export" value="report" bind:group={kind} /> {word(`reports.title.${filter.by}`)}</label>
      <label class="check"><input type="radio" name="export" value="journal" bind:group={kind} aria-describedby="export-journal" /> {word('reports.journal')}</label>
    </div>
    <span class="hint" id="export-journal">{word('reports.journal.hint')}</span>
  </fieldset>
  <div class="fields">
    <label class="field"><span>{word('reports.export.format')}</span><select bind:value={format}><option value="xlsx">Excel</option><option value="csv">CSV</option></select></label>
    <label class="field"><span>{word('reports.language')}</span><select bind:value={headings}>{#each Object.keys(LANGUAGES) as tag (tag)}<option value={tag}>{languageName(tag)}</option>{/each}</select></label>
  </div>
  {#if work.problem}<Refusal problem={work.problem} />{/if}
</Confirm>

<style>
  .check input { min-block-size: 0; padding: 0; }
</style>
