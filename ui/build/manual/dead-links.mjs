//! Finds dead links in the built pages. VitePress has such a check too, but it ignores anchors.
import { BASE } from './pages.mjs';

/**
 * @param {Map<string, string>} pages The HTML of each page, by the name of its file in the site.
 * @returns {string[]}
 */
export function deadLinks(pages) {
  const site = new URL(BASE, 'http://node');
  const dead = [];
  for (const [name, html] of pages) {
    const text = /<main[^]*<\/main>/.exec(html)?.[0] ?? '';
    for (const [, href] of text.matchAll(/<a [^>]*?href="([^"]*)"/g)) {
      const url = new URL(href, site + name.replace(/(^index)?\.html$/, ''));
      if (!url.href.startsWith(site.href)) continue;
      const target = pages.get(`${decodeURI(url.pathname.slice(BASE.length)) || 'index'}.html`);
      const anchor = decodeURIComponent(url.hash.slice(1));
      if (!target || (anchor && !target.includes(` id="${anchor}"`))) dead.push(`${name}: ${href}`);
    }
  }
  return dead;
}
