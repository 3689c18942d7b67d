//! The configuration of the manual's site. `../build.mjs` prepares its pages and runs VitePress.
import { createHash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { defineConfig } from 'vitepress';
import { TARGET } from '../../browsers.mjs';
import { markdown } from '../markdown.mjs';
import { BASE, sidebarOf } from '../pages.mjs';

const srcDir = process.env.USHER_MANUAL_PAGES;

/**
 * Moves the inline scripts of a page into one file, because the content security policy forbids them.
 * @param {string} html
 * @param {string} outDir
 */
function withoutInlineScripts(html, outDir) {
  const scripts = [];
  const rest = html.replace(/<script(?![^>]* src=)[^>]*>([^]*?)<\/script>/g, (_, script) => {
    scripts.push(script);
    return '';
  });
  const code = scripts.join(';\n');
  const file = `assets/head.${createHash('sha256').update(code).digest('hex').slice(0, 8)}.js`;
  writeFileSync(join(outDir, file), code);
  return rest.replace('</head>', `<script src="${BASE}${file}"></script></head>`);
}

export default defineConfig({
  title: 'Usher manual',
  description: 'How to sell tickets with Usher, run it, and write programs for it.',
  lang: 'en-GB',
  base: BASE,
  srcDir,
  cleanUrls: true,
  head: [['link', { rel: 'icon', href: `${BASE}favicon.svg` }]],
  markdown,
  // `../dead-links.mjs` checks them, together with their anchors.
  ignoreDeadLinks: true,
  // Otherwise each page would repeat the sidebar and the list of all pages in an inline script.
  metaChunk: true,
  router: { prefetchLinks: false },
  useWebFonts: false,
  transformHtml: (html, _, { siteConfig }) => withoutInlineScripts(html, siteConfig.outDir),
  themeConfig: {
    logo: { src: '/favicon.svg', alt: '' },
    nav: [{ component: 'ApiLink' }],
    sidebar: sidebarOf(readFileSync(join(srcDir, 'index.md'), 'utf8')),
    outline: [2, 3],
    notFound: {
      title: 'Page not found',
      quote: 'The manual has no page at this address. Try the search, or start from the contents.',
      linkText: 'Go to the contents',
      linkLabel: 'Go to the contents',
    },
    search: {
      provider: 'local',
      options: {
        // The contents repeat every title, and the changelog would come before the pages that explain a feature.
        _render: (text, env, md) => (/^(index|changelog)\.md$/.test(env.relativePath) ? '' : md.render(text, env)),
      },
    },
  },
  vite: {
    configFile: false,
    logLevel: 'warn',
    // The search index is one large file, which is only loaded for a search.
    build: { target: TARGET, reportCompressedSize: false, chunkSizeWarningLimit: 2_000 },
    resolve: {
      alias: [{ find: './VPSidebarGroup.vue', replacement: join(import.meta.dirname, 'theme/sidebar.mjs') }],
    },
  },
});
