// @vitest-environment node
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { BUYERS, STAFF } from '../browsers.mjs';
import { check } from './check.mjs';

test('a finding names the line and the browsers, also in a file that ESLint skips', () => {
  expect(check('src/lib/api/client.ts', '\nconst signal: AbortSignal = AbortSignal.any([]);')).toEqual([
    'src/lib/api/client.ts:2: AbortSignal.any does not work in safari_ios 15.4, safari 15.4, firefox 115, chrome 109',
  ]);
});

test.each([
  ['a.ts', 'Response.json({})', 'Response.json'],
  ['a.ts', 'context.roundRect()', 'roundRect'],
  ['a.ts', 'response.bytes()', 'bytes'],
  ['a.ts', 'let sheet: CSSStyleSheet = new CSSStyleSheet()', 'CSSStyleSheet'],
  ['a.ts', 'seats.values().map(String)', 'Iterator.map'],
  ['a.ts', '/(?<!a)b/', 'lookbehind'],
  ['a.ts', 'await fetch("/")', 'top-level await'],
  ['a.ts', 'const title = tell("title")', 'a text'],
  ['a.html', '<script>AbortSignal.timeout(1)</script>', 'AbortSignal.timeout'],
  ['a.svelte', '{#each seats.toSorted() as seat}{seat}{/each}', 'toSorted'],
  ['a.svelte', '<p popover="auto"></p>', 'popover'],
  ['a.svelte', '<p style:color="light-dark(red, blue)"></p>', 'light-dark'],
  ['a.svelte', '<style>p:has(a) { color: red }</style>', ':has'],
  ['a.css', 'p { color: red; color: color-mix(in srgb, var(--a), red) }', 'color-mix'],
])('%s may not have %s', (file, source, name) => {
  expect(check(file, source)).toEqual([expect.stringContaining(name)]);
});

test.each([
  ['a.ts', 'response.json(); seats.at(-1); Object.values(seats).map(String)'],
  ['src/admin/a.ts', 'seats.toSorted()'],
  ['a.css', 'p { height: 3em; height: 2lh } @supports selector(:has(a)) { p:has(a) { color: red } }'],
])('%s may have %s', (file, source) => expect(check(file, source)).toEqual([]));

test('the manual lists the same versions', () => {
  const manual = readFileSync('../docs/guide/browsers.md', 'utf8');
  for (const name of Object.keys(BUYERS)) expect(manual).toContain(`| ${BUYERS[name]} | ${STAFF[name]} |`);
});
