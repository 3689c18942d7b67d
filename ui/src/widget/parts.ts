//! Small pieces that the widget's views share.
import type { Schemas } from '$lib/api/client';
import { type Problem, toldInParts } from '$lib/api/problem';
import { say } from '$lib/i18n/words.svelte';
import { type Child, h } from './dom';
import { addressOf, leaveFor, readEvent } from './nodes';
import { word } from './words';

/** A link to one of Usher's pages. A click first finds a node that is up. */
export function link(event: string, path: string, text: string, label?: string): Child {
  const onclick = (click: MouseEvent) => {
    if (click.metaKey || click.ctrlKey || click.shiftKey || click.altKey) return;
    click.preventDefault();
    const leave = () => leaveFor(path);
    readEvent(event).then(leave, leave);
  };
  return h('a.button.small', { href: addressOf(path), 'aria-label': label, onclick }, text);
}

/** Where a date without tickets leads, as a path and a text: to its waitlist, or else to its plan. */
export const whenSoldOut = ({ id, waitlist, unnumbered }: Schemas['Showtime']): [string, string] => (waitlist.open ? [`/w/${id}`, say('waitlist')] : [`/s/${id}`, unnumbered ? word('date.details') : say('look')]);

/** The ending of the texts that speak of tickets instead of seats. */
export const seatless = (showtime: Schemas['Showtime'] | undefined) => (showtime?.timed_entry || showtime?.unnumbered ? '.slot' : '');

export function note(kind: 'good' | 'warn' | 'bad', title: string, more?: string, ...actions: Child[]): Child {
  return h(`div.note.${kind}`, { role: 'alert' }, h('strong', {}, title), !!more && h('p', {}, more), h('div.row', {}, ...actions));
}

export const problemNote = (problem: Problem, ...actions: Child[]): Child => note('bad', ...toldInParts(problem), ...actions);

export function stepper(label: string, value: number, least: number, most: number, set: (to: number) => void): Child {
  const step = (name: string, sign: string, to: number, can: boolean) => h('button', { 'aria-label': name, 'aria-disabled': !can, onclick: () => can && set(to) }, sign);
  return h('span.stepper', { role: 'group', 'aria-label': label }, step(say('fewer'), '−', value - 1, value > least), h('output', {}, String(value)), step(say('more.one'), '+', value + 1, value < most));
}
