<!-- What buyers read of an event: title, one sentence, and a text that is shown beside it as it will look. -->
<script lang="ts">
  import { tick } from 'svelte';
  import { languageName } from '$lib/i18n/format';
  import { LANGUAGES } from '$lib/i18n/words.svelte';
  import Both from './Both.svelte';
  import DescriptionPreview from './EventDescriptionPreview.svelte';
  import type { Editing } from './editing.svelte';
  import { marked } from './fields';
  import { word } from 'texts:admin-event';

  let { editing }: { editing: Editing } = $props();
  let area: HTMLTextAreaElement | undefined = $state();
  /** The language that is being written; none for the main text. */
  let tag = $state('');
  const text = $derived(tag ? (editing.fields.descriptions[tag] ?? '') : editing.fields.description);
  const shown = $derived(text.trim() || editing.fields.description.trim());
  function write(to: string): void {
    if (tag) editing.fields.descriptions = { ...editing.fields.descriptions, [tag]: to };
    else editing.fields.description = to;
  }
  const summary = $derived(tag ? (editing.fields.summaries[tag] ?? '') : editing.fields.summary);
  function writeSummary(to: string): void {
    if (tag) editing.fields.summaries = { ...editing.fields.summaries, [tag]: to };
    else editing.fields.summary = to;
  }
  const paper = $derived(editing.fields.images[0]?.colors);
  const untitled = $derived(!!editing.id && editing.lacks.some((lack) => lack.why === 'title'));

  async function mark(by: '**' | '*'): Promise<void> {
    if (!area) return;
    const next = marked(text, area.selectionStart, area.selectionEnd, by);
    write(next.text);
    await tick();
    area.focus();
    area.setSelectionRange(next.from, next.to);
  }
  function key(event: KeyboardEvent): void {
    const by = ({ b: '**', i: '*' } as const)[event.key.toLowerCase()];
    if (!by || !(event.ctrlKey || event.metaKey) || event.altKey || event.shiftKey) return;
    event.preventDefault();
    void mark(by);
  }
</script>

<section class="card">
  <header><h2>{word('event.texts')}</h2></header>
  <div class="in stack">
    <div class="field"><label for="event-title">{word('event.title')}</label>
      <input id="event-title" class="title" maxlength="200" autocomplete="off" bind:value={editing.fields.title} aria-invalid={untitled} aria-describedby="event-title-hint" />
      {#if untitled}<span class="wrong" id="event-title-hint">{word('event.publish.untitled')}</span>{:else if !editing.id}<span class="hint" id="event-title-hint">{word('event.title.hint')}</span>{/if}
      <Both {editing} field="title" /></div>
    <div><span class="either" id="event-descriptions" role="group" aria-label={word('event.descriptions')}>{#each ['', ...Object.keys(LANGUAGES)] as one (one)}<button type="button" aria-pressed={tag === one} onclick={() => (tag = one)}>{one ? languageName(one) : word('event.description.main')}{editing.fields.descriptions[one]?.trim() || editing.fields.summaries[one]?.trim() ? ' ✓' : ''}</button>{/each}</span></div>
    <div class="field"><label for="event-summary">{word('event.summary')}</label>
      <input id="event-summary" maxlength="400" autocomplete="off" lang={tag || undefined} placeholder={tag && editing.fields.summary} bind:value={() => summary, writeSummary} aria-describedby="event-summary-hint" />
      <span class="hint" id="event-summary-hint">{word('event.summary.hint')}</span>
      <Both {editing} field="summary" /><Both {editing} field="summaries" /></div>
    <div class="pair">
      <div class="field">
        <div class="above"><label for="event-description">{word('event.description')}</label>
          <span class="acts push"><button type="button" onclick={() => mark('**')}><b>{word('event.bold')}</b><kbd>Ctrl B</kbd></button><button type="button" onclick={() => mark('*')}><i>{word('event.italic')}</i><kbd>Ctrl I</kbd></button></span></div>
        <textarea id="event-description" rows="12" maxlength="20000" bind:this={area} lang={tag || undefined} bind:value={() => text, write} onkeydown={key} aria-describedby="event-description-hint"></textarea>
        <span class="hint" id="event-description-hint">{tag ? word('event.descriptions.hint') : ''} {word('event.description.hint')}</span>
        <Both {editing} field="description" /><Both {editing} field="descriptions" /></div>
      <div class="reads" role="group" aria-label={word('event.reads')}>
        <div class="sheet-of" style:--light={paper?.paper} style:--light-ink={paper?.ink} style:--dark={paper?.dark_paper}>
          <p class="name">{editing.fields.title || word('event.title')}</p>
          {#if summary || editing.fields.summary}<p>{summary || editing.fields.summary}</p>{/if}
        </div>
        <div class="prose">{#if shown}<DescriptionPreview text={shown} />{:else}<p>{word('event.reads.none')}</p>{/if}</div>
      </div>
    </div>
  </div>
</section>

<style>
  .field .title { font-size: var(--t-2xl); font-weight: 650; min-block-size: calc(var(--control) + 0.75rem); }
  .pair { display: grid; gap: var(--gap); grid-template-columns: minmax(0, 1fr); }
  .either { flex-wrap: wrap; }
  .above { align-items: center; margin-block-end: var(--s1); }
  .above label { font-weight: 600; font-size: var(--t-xs); }
  .acts kbd { margin-inline-start: var(--s2); }
  textarea { min-block-size: 15rem; }
  /* Colours, letters and sizes of the buyers' page (`src/tokens.css`). */
  .reads { border: 1px solid var(--hair); border-radius: var(--r-control); background: light-dark(#fffdfc, #150e12); color: light-dark(#21141a, #faf0ee); font-size: 1.0625rem; line-height: 1.55; overflow-wrap: break-word; max-block-size: 30rem; overflow-y: auto; }
  .sheet-of { padding: var(--s5) var(--s4) var(--s4); background: light-dark(var(--light, #f5eff0), var(--dark, #21171c)); color: light-dark(var(--light-ink, #21141a), #faf0ee); }
  .sheet-of p { margin: 0; }
  .name { font: 800 2rem/0.95 Bricolage, var(--text); letter-spacing: -0.045em; }
  .sheet-of .name + p { margin-block-start: var(--s3); }
  .prose { padding: var(--s2) var(--s4) var(--s4); }
  @media (min-width: 80em) { .pair { grid-template-columns: repeat(2, minmax(0, 1fr)); } }
</style>
