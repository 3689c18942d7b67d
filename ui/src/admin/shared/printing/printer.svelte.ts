//! How this device prints, and printing something in place of the page.
import { type Component, flushSync, mount, unmount } from 'svelte';
import { store, stored } from '$lib/api/storage';
import { type Layout, layoutOf, pageRule } from './layout';

const KEY = 'usher.printer';

let current = $state.raw(layoutOf(stored(KEY, undefined)));
export const printer = (): Layout => current;
export function setPrinter(layout: Layout): void {
  current = layout;
  store(KEY, layout);
}

const ONLY_PRINTOUT = `
  .printout { display: none; }
  @media print {
    :root, body { min-height: 0; background: #fff; color-scheme: light !important; }
    body > :not(.printout) { display: none !important; }
    .printout { display: block; color: #000; }
  }`;

let clear: (() => void) | undefined;

/** The rules go into a constructed style sheet, because the content security policy forbids a `style` element. */
export async function printOut<Props extends Record<string, unknown>>(component: Component<Props>, props: Props, layout: Layout): Promise<void> {
  clear?.();
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(pageRule(layout) + ONLY_PRINTOUT);
  document.adoptedStyleSheets = [...document.adoptedStyleSheets, sheet];
  const target = document.body.appendChild(Object.assign(document.createElement('div'), { className: 'printout' }));
  const mounted = mount(component, { target, props });
  const remove = () => {
    removeEventListener('afterprint', remove);
    document.adoptedStyleSheets = document.adoptedStyleSheets.filter((other) => other !== sheet);
    void unmount(mounted);
    target.remove();
    clear = undefined;
  };
  clear = remove;
  addEventListener('afterprint', remove);
  flushSync();
  await Promise.allSettled([...target.querySelectorAll('img')].map((image) => image.decode()));
  if (clear === remove) print();
}
