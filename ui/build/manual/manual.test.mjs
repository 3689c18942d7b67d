// @vitest-environment node
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { createMarkdownRenderer } from 'vitepress';
import { expect, test } from 'vitest';
import { HELP, helpFor, TOPICS } from '../../src/admin/shared/navigation/help.ts';
import { places } from '../../src/admin/shared/navigation/places.ts';
import { deadLinks } from './dead-links.mjs';
import { markdown } from './markdown.mjs';
import { anchorOf, BASE, pageOf, sidebarOf } from './pages.mjs';

const docs = join(import.meta.dirname, '../../../docs');
const md = await createMarkdownRenderer(docs, { ...markdown, highlight: () => '' }, BASE);
const render = (text, relativePath = 'guide/desk.md') => md.render(text, { relativePath, cleanUrls: true });

test('every staff page has a help page, and every help page a staff page', () => {
  const addresses = new Set(Object.keys(HELP).map((address) => address.replace(/#.*/, '')));
  expect([...addresses].sort()).toEqual(Object.keys(places).sort());
});

test.each([...new Set([...Object.keys(HELP).map(helpFor), ...Object.values(TOPICS)])])('%s exists', (link) => {
  const [path, anchor] = link.slice(BASE.length).split('#');
  const page = pageOf(`docs/${path}.md`);
  const html = render(readFileSync(join(docs, page), 'utf8'), page);
  if (anchor) expect(html).toContain(` id="${anchor}"`);
});

test('the help is for the most specific part of an address', () => {
  expect(helpFor('')).toBe('/manual/guide/finding-your-way');
  expect(helpFor('desk/sht_1#seats')).toBe('/manual/guide/desk');
  expect(helpFor('bank/settings#iban')).toBe('/manual/guide/bank-account');
  expect(helpFor('services#backup')).toBe('/manual/operating/backup-and-restore');
  expect(helpFor('constructor')).toBe('/manual/');
});

test('anchors are those of GitHub', () => {
  const headings = ["If a customer's browser is too old", '0.6.0 (2027-01-03)', 'Prices & fees', 'min_log_index', 'Ü'];
  const anchors = ['if-a-customers-browser-is-too-old', '060-2027-01-03', 'prices--fees', 'min_log_index', 'ü'];
  expect(headings.map(anchorOf)).toEqual(anchors);
  expect(render('## Without `usher setup`\n## Without `usher setup`')).toContain('id="without-usher-setup-1"');
});

test('templates, tags and attributes are text, and comments are hidden', () => {
  expect(render('<!-- One\ntwo -->\n\n<thing> {{ a }} `{{ b }}` :100: {id}')).toBe(
    '<p>&lt;thing&gt; &#123;&#123; a }} <code>&#123;&#123; b }}</code> :100: {id}</p>\n',
  );
});

test('indented code is rendered like fenced code', () => {
  expect(render('    {{ a }}\n')).toBe(render('```\n{{ a }}\n```'));
});

test('links lead to pages of the site or routes of the node, and other files are named', () => {
  expect(render('[a](till.md#cash-up)')).toContain('href="/manual/guide/till#cash-up"');
  expect(render('[a](../README.md#guide)')).toContain('href="/manual/#guide"');
  expect(render('[a](docs/glossary.md)', 'changelog.md')).toContain('href="/manual/glossary"');
  expect(render('[a](/docs)')).toContain('<a href="/docs" target="_self">');
  expect(render('[Tests](../internals/testing.md#a)')).toBe(
    '<p>Tests (<code>docs/internals/testing.md</code> in the sources)</p>\n',
  );
  expect(() => render('[a](../../deploy/nothing.yml)')).toThrow('dead link');
});

test('links to missing pages and anchors are found', () => {
  const links = ['/manual/', '/manual/#here', '/docs', 'https://example.org/', '/manual/gone', '/manual/#gone', '#no'];
  const pages = new Map([
    ['index.html', '<h2 id="here">'],
    ['guide/a.html', `<main>${links.map((link) => `<a href="${link}">`).join('')}</main>`],
  ]);
  expect(deadLinks(pages)).toEqual(links.slice(4).map((link) => `guide/a.html: ${link}`));
});

test('the sidebar follows the contents, without the sections that have no page', () => {
  const contents = '# Manual\n## Guide\n### Desk\n- [Sell](./guide/desk.md): how\n## Internals\n- [A](internals/a.md)';
  expect(sidebarOf(contents)).toMatchObject([
    { text: 'Guide', items: [{ text: 'Desk', items: [{ text: 'Sell', link: '/guide/desk' }] }] },
  ]);
});
