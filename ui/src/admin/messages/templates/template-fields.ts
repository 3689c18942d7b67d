// Shows the tags of a template as labels in brackets, such as `[event]`, and turns them back. The result is plain text,
// so an ordinary text area can edit it, with the browser's own keyboard handling and screen reader support.
import { marked } from './marked';
import type { Key as MessageKey } from 'texts:admin-messages';

export type Chip = { from: number; to: number; isCondition: boolean };
type Tell = (key: MessageKey, values?: Record<string, string>) => string;

const LABEL = /\[[^[\]\n]+\]/g;
/** These are true or false, so their names already read as conditions. */
const FLAGS = [
  'cash',
  'late',
  'cancelled',
  'declined',
  'still_waits',
  'renewal',
  'renewed',
  'imported',
  'renamed',
  'same_day',
];
const SIGNS: Record<string, string> = { '==': '=', '!=': '≠', '>=': '≥', '<=': '≤' };
const squeezed = (tag: string) => tag.replace(/\s/g, '');

export class Fields {
  /** The tag for each label that has been shown. Deleted ones stay, so that they can be pasted or undone. */
  readonly #tags = new Map<string, string>();

  constructor(
    private readonly names: string[],
    private readonly tell: Tell,
  ) {
    this.show(names.map((name) => `{{ ${name} }}{% if ${name} %}{% else %}{% endif %}`).join(''));
  }

  /** A tag that has no label stays as code. */
  show(source: string): string {
    const lines = marked(source).map((line) => line.map(({ text }) => this.#label(text) ?? text).join(''));
    return lines.join('\n');
  }

  /** Tags keep the spacing that they had in the `previous` source. */
  toSource(shown: string, previous: string): string {
    const spellings = marked(previous)
      .flat()
      .map(({ text }) => ({ text, label: this.#label(text) }));
    return shown.replace(LABEL, (label) => {
      const at = spellings.findIndex((one) => one.label === label);
      return (at < 0 ? this.#tags.get(label) : spellings.splice(at, 1)[0]?.text) ?? label;
    });
  }

  /** This is false if the text itself has something that would be mistaken for a label. */
  canShow(source: string): boolean {
    return this.toSource(this.show(source), source) === source;
  }

  chips(shown: string): Chip[] {
    return [...shown.matchAll(LABEL)].flatMap(({ 0: label, index: from }) => {
      const tag = this.#tags.get(label);
      return tag ? [{ from, to: from + label.length, isCondition: tag.startsWith('{%') }] : [];
    });
  }

  /** Widens a selection to whole chips. A caret inside a chip moves behind it. */
  widen(shown: string, from: number, to: number): [number, number] {
    const around = (at: number) => this.chips(shown).find((chip) => chip.from < at && at < chip.to);
    const end = around(to)?.to ?? to;
    return [from === to ? end : (around(from)?.from ?? from), end];
  }

  /** Redoes an edit that cut into a chip, because the rest of its label would be sent to customers as text. */
  mend(before: string, start: number, after: string, caret: number): { text: string; at: number } {
    const [from, to] = [Math.min(start, caret), before.length - (after.length - caret)];
    const typed = after.slice(from, caret);
    if (from > to || before.slice(0, from) + typed + before.slice(to) !== after) return { text: after, at: caret };
    const [first, last] = this.widen(before, from, to);
    return { text: before.slice(0, first) + typed + before.slice(last), at: first + typed.length };
  }

  #label(tag: string): string | undefined {
    const words = this.#describe(tag);
    if (!words) return undefined;
    const label = `[${words}]`;
    const known = this.#tags.get(label) ?? tag;
    this.#tags.set(label, known);
    return squeezed(known) === squeezed(tag) ? label : undefined;
  }

  #describe(tag: string): string | undefined {
    const [, variable] = /^\{\{\s*(\w+)\s*\}\}$/.exec(tag) ?? [];
    if (variable) return this.#name(variable);
    const [, keyword, rest = ''] = /^\{%\s*(\w+)\s*(.*?)\s*%\}$/.exec(tag) ?? [];
    if (keyword === 'else' || keyword === 'endif') return rest ? undefined : this.tell(`chip.${keyword}`);
    if (keyword !== 'if' && keyword !== 'elif') return undefined;
    const parts = rest
      .split(/\s+(and|or)\s+/)
      .map((part) => (part === 'and' || part === 'or' ? this.tell(`chip.${part}`) : this.condition(part)));
    return parts.every(Boolean) ? this.tell(`chip.${keyword}`, { condition: parts.join(' ') }) : undefined;
  }

  condition(test: string): string | undefined {
    const [, not, variable = '', sign, number] = /^(not\s+)?(\w+)(?:\s*([=!]=|[<>]=?)\s*(\d+))?$/.exec(test) ?? [];
    const name = this.#name(variable);
    if (!name) return undefined;
    if (sign) return not ? undefined : `${name} ${SIGNS[sign] ?? sign} ${number}`;
    if (FLAGS.includes(variable)) return not ? this.tell('chip.not', { name }) : name;
    return this.tell(not ? 'chip.missing' : 'chip.known', { name });
  }

  #name(variable: string): string | undefined {
    return this.names.includes(variable) ? this.tell(`var.${variable}` as MessageKey) : undefined;
  }
}
