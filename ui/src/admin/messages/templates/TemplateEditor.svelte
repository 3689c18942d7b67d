<!-- Edits a template, with labelled chips if it is given `fields` and otherwise as code. The text area is transparent:
     the chips and the line with a mistake are drawn behind it. -->
<script lang="ts">
  import type { Fields } from './template-fields';
  import { marked, put } from './marked';

  type Props = {
    value: string;
    fields?: Fields | undefined;
    label: string;
    lines?: number;
    max: number;
    wrong?: number;
    describedby?: string;
    oninput: () => void;
    onfocus: () => void;
  };
  let { value = $bindable(), fields, label, lines = 1, max, wrong, describedby, oninput, onfocus }: Props = $props();
  /** An empty last line is as high as any other. */
  const END = '\u200b';
  let field: HTMLTextAreaElement;
  let editStart = 0;
  /** Code that is typed among the chips stays as typed, or the caret would jump. */
  let typed: { text: string; value: string; fields: Fields | undefined } | undefined = $state.raw();
  const shown = $derived(
    typed?.value === value && typed.fields === fields ? typed.text : (fields?.show(value) ?? value),
  );
  const pieces = $derived(
    marked(shown).map((line) => line.flatMap(({ text, tag }) => (tag ? [{ text, kind: 'code' }] : withChips(text)))),
  );

  function withChips(text: string): { text: string; kind: string }[] {
    const chips = fields?.chips(text) ?? [];
    const parts = chips.flatMap(({ from, to, isCondition }, n) => [
      { text: text.slice(chips[n - 1]?.to ?? 0, from), kind: '' },
      { text: text.slice(from + 1, to - 1), kind: isCondition ? 'condition' : 'variable' },
    ]);
    return [...parts, { text: text.slice(chips.at(-1)?.to ?? 0), kind: '' }];
  }

  function write({ text, at }: { text: string; at: number }): void {
    if (lines === 1) text = text.replace(/[\r\n]+/g, ' ');
    if (field.value !== text) {
      field.value = text;
      field.setSelectionRange(at, at);
    }
    value = fields?.toSource(text, value) ?? text;
    typed = { text, value, fields };
    oninput();
  }

  function edited(event: Event): void {
    const [text, at] = [field.value, field.selectionEnd];
    const isUndo = event instanceof InputEvent && event.inputType.startsWith('history');
    write(fields && !isUndo ? fields.mend(shown, editStart, text, at) : { text, at });
  }

  /** Selecting a chip just before the browser handles the key makes it one character, which Undo can bring back. */
  function onkeydown(event: KeyboardEvent): void {
    if (lines === 1 && event.key === 'Enter') event.preventDefault();
    const at = field.selectionStart;
    if (at !== field.selectionEnd || event.shiftKey) return;
    const step = { Backspace: -1, ArrowLeft: -1, Delete: 0, ArrowRight: 0 }[event.key];
    const chip = step !== undefined && fields?.chips(shown).find(({ from, to }) => from <= at + step && at + step < to);
    if (chip) field.setSelectionRange(chip.from, chip.to);
  }

  const display = (source: string) => fields?.show(source) ?? source;
  function selection(): [number, number] {
    const { selectionStart: from, selectionEnd: to } = field;
    return fields?.widen(shown, from, to) ?? [from, to];
  }

  export function insert(variable: string): void {
    const [from, to] = selection();
    const { text, at } = put(shown, variable, from, to);
    const before = shown.slice(0, from) + display(text.slice(from, at));
    field.focus();
    write({ text: before + shown.slice(to), at: before.length });
  }

  /** Makes the selected text depend on a condition. */
  export function wrap(test: string, hasElse: boolean): void {
    const [from, to] = selection();
    const before = shown.slice(0, from) + display(`{% if ${test} %}`) + shown.slice(from, to);
    field.focus();
    write({ text: before + display(`${hasElse ? '{% else %}' : ''}{% endif %}`) + shown.slice(to), at: before.length });
  }
</script>

<div class="source input" style:--lines={lines}>
  <pre aria-hidden="true" translate="no">{#each pieces as line, nth (nth)}<span class={{ here: nth + 1 === wrong }}
        >{#each line as { text, kind }, n (n)}{#if kind}<i data-chip={kind}>{text}</i>{:else}{text}{/if}{/each}{nth +
          1 <
        pieces.length
          ? '\n'
          : END}</span
      >{/each}</pre>
  <textarea
    bind:this={field}
    value={shown}
    aria-label={label}
    aria-invalid={wrong ? 'true' : undefined}
    aria-describedby={describedby}
    maxlength={max}
    spellcheck="true"
    onbeforeinput={() => (editStart = field.selectionStart)}
    oninput={edited}
    {onfocus}
    {onkeydown}></textarea>
</div>

<style>
  .source {
    display: grid;
    padding: 0;
    min-block-size: calc(var(--lines) * 1.7em + 1.5rem);
    line-height: 1.7;
  }
  .source > * {
    grid-area: 1 / 1;
    min-inline-size: 0;
    margin: 0;
    border: 0;
    padding: 0.7rem 0.9rem;
    font: inherit;
    letter-spacing: inherit;
    white-space: pre-wrap;
    overflow-wrap: anywhere;
  }
  .source:focus-within {
    outline: 3px solid var(--focus);
    outline-offset: 0;
  }
  pre {
    user-select: none;
  }
  pre i {
    font-style: normal;
    border-radius: 4px;
    background: color-mix(in oklab, var(--accent) 18%, transparent);
  }
  pre i[data-chip='condition'] {
    background: var(--soft);
    color: var(--ink-2);
    box-shadow: inset 0 0 0 1px var(--line);
  }
  /* The brackets are a chip's padding, so both layers have the same width. */
  i:not([data-chip='code'])::before {
    content: '[';
    color: transparent;
  }
  i:not([data-chip='code'])::after {
    content: ']';
    color: transparent;
  }
  /* Safari on iOS has a translucent selection of its own. */
  @supports selector(::selection) {
    textarea::selection {
      color: HighlightText;
      background: Highlight;
    }
  }
  pre .here {
    background: var(--bad-soft);
    box-shadow: -4px 0 0 var(--bad);
  }
  textarea {
    inline-size: 100%;
    block-size: 100%;
    resize: none;
    overflow: hidden;
    background: none;
    color: transparent;
    caret-color: var(--ink);
    outline: none;
  }
  textarea[aria-invalid] {
    border: 0 !important;
  }
  .source:has([aria-invalid]) {
    border-color: var(--bad);
  }
</style>
