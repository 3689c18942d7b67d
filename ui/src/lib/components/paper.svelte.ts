//! The paper that an event is printed on: its pages have the colours that the server found in its poster, and so has their head. Without
//! them (there is no poster, or an older version took it in) they have its hue, or the house's.
import type { Schemas } from '$lib/api/client';
import { brand } from './brand.svelte';
import { paperOf } from './colour';

const state = $state({ head: undefined as 'whole' | 'half' | undefined, colours: [] as readonly string[] });
const PARTS = ['--paper-light', '--paper-dark', '--on-paper-light'] as const;

/** How the head of the page lies on the event's paper: all of it, or only where the page is one column; not at all without one. */
export const headOnPaper = () => state.head;

/** The `paperColours` of the page; none if it has no paper. */
export const currentPaper = () => state.colours;

/** Paper by light and by dark, and the ink on the first; nothing is as the pages have it. */
export function paperColours(poster: Pick<Schemas['EventImage'], 'color' | 'colors'> | undefined): readonly string[] {
  const colors = poster?.colors;
  if (colors) return [colors.paper, colors.dark_paper, colors.ink];
  const hue = poster?.color ?? brand()?.accent;
  return hue ? [paperOf(hue, 'light'), paperOf(hue, 'dark'), ''] : ['', '', ''];
}

/** Prints the page on the paper of a poster, for as long as the page stands. To be called while it is made. */
export function printOn(head: 'whole' | 'half', poster: () => Pick<Schemas['EventImage'], 'color' | 'colors'> | undefined): void {
  const { style } = document.documentElement;
  $effect(() => {
    state.head = head;
    const colours = paperColours(poster());
    state.colours = colours;
    PARTS.forEach((part, nth) => style.setProperty(part, colours[nth] ?? ''));
    return () => {
      [state.head, state.colours] = [undefined, []];
      for (const part of PARTS) style.removeProperty(part);
    };
  });
}
