//! Which files of the sources are pages of the manual, where their links lead, and the sidebar.
import { posix } from 'node:path';

export const BASE = '/manual/';
export const CONTENTS = 'docs/README.md';
const RENAMED = new Map([
  [CONTENTS, 'index.md'],
  ['CHANGELOG.md', 'changelog.md'],
]);

/**
 * The name that a file of the sources has in the manual, if it is part of it.
 * @param {string} source
 * @returns {string | undefined}
 */
export const pageOf = (source) => RENAMED.get(source) ?? /^docs\/(?!internals(?:\/|$))(.+)/.exec(source)?.[1];

/**
 * The reverse of `pageOf`.
 * @param {string} page
 */
export const sourceOf = (page) => [...RENAMED].find(([, name]) => name === page)?.[0] ?? `docs/${page}`;

/**
 * The anchor that GitHub gives a heading. The pages link to these, because they are also read there.
 * @param {string} heading
 */
export const anchorOf = (heading) =>
  heading
    .toLowerCase()
    .replace(/[^\p{L}\p{M}\p{N}\p{Pc} -]/gu, '')
    .replaceAll(' ', '-');

/**
 * Follows a relative link from a file of the sources. `link` is missing if the file is not part of the manual.
 * @param {string} from
 * @param {string} href
 * @returns {{ source: string, link?: string }}
 */
export function follow(from, href) {
  const [path, anchor] = href.split('#');
  const source = posix.join(posix.dirname(from), decodeURI(path));
  const page = pageOf(source)?.replace(/(^index)?\.md$/, '');
  return page === undefined ? { source } : { source, link: `/${page}${anchor ? `#${anchor}` : ''}` };
}

/** @typedef {import('vitepress').DefaultTheme.SidebarItem} Item */

/**
 * Turns the headings and the lists of links of the table of contents into the sidebar.
 * @param {string} contents
 * @returns {Item[]}
 */
export function sidebarOf(contents) {
  /** @type {Item[]} */
  const sidebar = [];
  /** @type {Item[]} */
  let items = [];
  for (const line of contents.split('\n')) {
    const [, level, heading] = /^(#{2,3}) (.+)/.exec(line) ?? [];
    const [, title, href] = /^- \[(.+?)\]\((.+?)\)/.exec(line) ?? [];
    if (heading) {
      items = [];
      (level === '##' ? sidebar : sidebar.at(-1).items).push({ text: asHtml(heading), collapsed: true, items });
    } else if (href && isRelative(href)) {
      items.push({ text: asHtml(title), link: follow(CONTENTS, href).link });
    }
  }
  return withPages(sidebar);
}

/** @param {string} href */
export const isRelative = (href) => !/^([a-z][a-z\d+.-]*:|[/#])/i.test(href);

/** @param {string} text */
const asHtml = (text) => text.replaceAll('`', '').replaceAll('&', '&amp;').replaceAll('<', '&lt;');

/** @type {(items: Item[]) => Item[]} */
const withPages = (items) =>
  items
    .map((item) => (item.items ? { ...item, items: withPages(item.items) } : item))
    .filter((item) => item.link || item.items?.length);
