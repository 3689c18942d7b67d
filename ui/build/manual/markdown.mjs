//! Makes VitePress read the pages as a Git host does, and not as templates of Vue.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { anchorOf, follow, isRelative, sourceOf } from './pages.mjs';

/** @typedef {import('vitepress').MarkdownRenderer} Renderer */

const ROOT = join(import.meta.dirname, '../../..');
/** The container image and `cargo install` build the UI from a copy that lacks the other sources. */
const hasAllSources = existsSync(join(ROOT, 'Cargo.toml'));

/**
 * Keeps Vue from evaluating `{{ name }}`.
 * @param {Renderer} md
 */
function literalBraces(md) {
  for (const type of ['text', 'code_inline']) {
    const render = md.renderer.rules[type];
    md.renderer.rules[type] = (...args) => render(...args).replaceAll('{{', '&#123;&#123;');
  }
}

/**
 * Treats indented code like fenced code, which is the only kind that VitePress styles and hides from Vue.
 * @param {Renderer} md
 */
function indentedCode(md) {
  md.core.ruler.push('indented-code', ({ tokens }) => {
    for (const token of tokens) if (token.type === 'code_block') token.type = 'fence';
  });
}

/**
 * Hides comments that begin a line. Like all other HTML, they would be shown as text.
 * @param {Renderer} md
 */
function hiddenComments(md) {
  md.block.ruler.before('paragraph', 'comment', (state, first, end) => {
    const line = (number) => state.getLines(number, number + 1, 0, false).trim();
    if (!line(first).startsWith('<!--')) return false;
    let last = first;
    while (last < end && !line(last).includes('-->')) last += 1;
    if (last === end || !line(last).endsWith('-->')) return false;
    state.line = last + 1;
    return true;
  });
}

/**
 * Points links at the pages of the site. A link to any other file becomes text that names the file, because there is
 * no public address of the sources.
 * @param {Renderer} md
 */
function siteLinks(md) {
  md.core.ruler.push('site-links', ({ tokens, env }) => {
    const from = sourceOf(env.relativePath);
    for (const { children } of tokens) {
      for (const [at, open] of (children ?? []).entries()) {
        if (open.type !== 'link_open') continue;
        const href = open.attrGet('href');
        // Such a link means a route of the node. With a target, VitePress neither prefixes nor intercepts it.
        if (href.startsWith('/')) open.attrSet('target', '_self');
        if (!isRelative(href)) continue;
        const { source, link } = follow(from, href);
        if (link) {
          open.attrSet('href', link);
          continue;
        }
        if (hasAllSources && !existsSync(join(ROOT, source))) throw new Error(`${from} has a dead link: ${href}`);
        const end = children.findIndex((token, index) => index > at && token.type === 'link_close');
        const isNamed = children.slice(at, end).some((token) => token.content === source);
        const name = isNamed ? '' : `<code>${md.utils.escapeHtml(source)}</code> `;
        Object.assign(open, { type: 'html_inline', content: '' });
        Object.assign(children[end], { type: 'html_inline', content: ` (${name}in the sources)` });
      }
    }
  });
}

/** @type {import('vitepress').MarkdownOptions} */
export const markdown = {
  html: false,
  attrs: { disable: true },
  anchor: { slugify: anchorOf },
  image: { lazyLoading: true },
  // The default themes have too little contrast for comments.
  theme: { light: 'github-light-high-contrast', dark: 'github-dark-high-contrast' },
  config: (md) => md.disable('emoji').use(literalBraces).use(indentedCode).use(hiddenComments).use(siteLinks),
};
