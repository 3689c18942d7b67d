//! The page's colours for a canvas, which knows none of its tokens, and when they change.

/** What is said of a seat by marking it; also in words beside the drawing. */
export type Mark = 'chosen' | 'odd' | 'wrong';
export type Colours = Record<Mark | 'ground' | 'soft' | 'ink' | 'ink2' | 'line', string> & { tiers: string[]; tierInks: string[] };

/** So many categories have the colours by which buyers tell prices apart; others have those of the plan. */
const TIERS = 5;
/** A category's colour, for a style. */
export const colourOf = (category: number, own: string): string => (category < TIERS ? `var(--tier-${category})` : own);

/** The colours as they are within an element. */
export function coloursIn(within: Element): Colours {
  const probe = within.appendChild(document.createElement('i'));
  probe.style.cssText = 'transition: none !important; forced-color-adjust: none';
  const of = (token: string) => {
    probe.style.color = `var(--${token})`;
    return getComputedStyle(probe).color;
  };
  const five = (token: string) => Array.from({ length: TIERS }, (_, i) => of(`${token}-${i}`));
  const found = { ground: of('card'), soft: of('soft'), ink: of('ink'), ink2: of('ink-2'), line: of('line'), chosen: of('accent'), odd: of('warn'), wrong: of('bad'), tiers: five('tier'), tierInks: five('tier-ink') };
  probe.remove();
  return found;
}

/** Does something whenever it gets light or dark, by the device or by the page's own switch; answers how to stop it. */
export function onLights(does: () => void): () => void {
  const dark = matchMedia('(prefers-color-scheme: dark)');
  const themes = new MutationObserver(does);
  dark.addEventListener('change', does);
  themes.observe(document.documentElement, { attributes: true, attributeFilter: ['data-theme'] });
  return () => {
    dark.removeEventListener('change', does);
    themes.disconnect();
  };
}
