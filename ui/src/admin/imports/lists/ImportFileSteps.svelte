<!-- The steps with which every import begins: the file, its character set, sheet and headings, and what its columns are. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { t } from 'texts:admin-customers+admin-lists+admin-moving';
  import type { Work } from '$lib/components/work.svelte';
  import FileField from '$admin/kit/FileField.svelte';
  import CharsetQuestion from '$admin/shared/spreadsheets/CharsetQuestion.svelte';
  import ImportColumnFields from './ImportColumnFields.svelte';
  import type { Column } from './columns';
  import type { ListFile } from './list-file.svelte';
  import { saveTemplate, type Template } from './template';

  type Props = {
    list: ListFile;
    work: Work;
    template: Template;
    hint?: string;
    /** The list's columns, if the page has further doubts about them. */
    columns?: Column[];
    /** Whether the dates leave open if the day or the month comes first. */
    asksFirst: boolean;
    /** Shows only the file field, once the file can no longer be read differently. */
    isSettled?: boolean;
    onchange?: () => void;
    onsubmit?: () => void;
    children: Snippet;
  };
  let { list, work, template, hint, columns, asksFirst, isSettled, onchange, onsubmit, children }: Props = $props();

  function take(files: FileList | null | undefined): void {
    const file = files?.[0];
    if (!file || work.busy) return;
    onchange?.();
    void work.do(() => list.take(file));
  }
  function pick({ currentTarget }: { currentTarget: HTMLInputElement }): void {
    take(currentTarget.files);
    // The same file can then be chosen again, once it has been corrected.
    currentTarget.value = '';
  }
  function drop(event: DragEvent): void {
    if (!event.dataTransfer?.files.length) return;
    event.preventDefault();
    take(event.dataTransfer.files);
  }
  function submit(event: Event): void {
    event.preventDefault();
    onsubmit?.();
  }
  function readAs(charset: string): void {
    onchange?.();
    void list.read(charset);
  }
</script>

<svelte:window ondragover={(event) => event.preventDefault()} ondrop={drop} />
<FileField
  label={t('cus.import.file')}
  hint={list.tables ? undefined : hint}
  accept={list.format.accept}
  disabled={work.busy}
  error={list.error}
  onchange={pick}
/>
{#if list.charset && !isSettled}
  {#key list.file}<CharsetQuestion choice={list.charset} disabled={work.busy} onchoose={readAs} />{/key}
{/if}
{#if !list.tables}
  <p>
    <button class="button quiet" type="button" onclick={() => saveTemplate(template)}>{t('lists.template')}</button>
  </p>
{:else if !isSettled}
  <form onsubmit={submit} oninput={onchange}>
    <fieldset class="slip stack" disabled={work.busy}>
      <legend><h2>{list.file?.name}</h2></legend>
      <div class="row">
        {#if list.sheets.length > 1}
          <label class="field">
            <span>{t('moving.sheet')}</span>
            <select bind:value={() => list.sheet, (sheet) => list.chooseSheet(sheet)}>
              {#each list.sheets as { name }, at (at)}<option value={at}>{name}</option>{/each}
            </select>
          </label>
        {/if}
        <label class="field">
          <span>{t('cus.import.header')}</span>
          <input
            type="number"
            required
            min="0"
            value={list.header}
            oninput={({ currentTarget: { value } }) => value && list.chooseHeader(Number(value))}
          />
        </label>
      </div>
      <h3>{t('moving.columns')}</h3>
      <ImportColumnFields
        menu={list.menu()}
        columns={columns ?? list.columns}
        onchoose={(at, meaning) => list.chooseMeaning(at, meaning)}
      />
      {#if asksFirst}
        <div class="row">
          <label class="field">
            <span>{t('moving.first')}</span>
            <select bind:value={() => list.first, (first) => list.chooseFirst(first)}>
              <option value={undefined} disabled>{t('cus.import.column.choose')}</option>
              <option value="day">{t('moving.first.day')}</option>
              <option value="month">{t('moving.first.month')}</option>
            </select>
          </label>
        </div>
      {/if}
      {@render children()}
    </fieldset>
  </form>
{/if}

<style>
  fieldset {
    min-inline-size: 0;
    overflow-wrap: anywhere;
  }
  p {
    margin: 0;
  }
</style>
