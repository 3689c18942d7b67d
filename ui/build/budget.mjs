//! Holds the budgets of README.md: bytes packed with brotli, by what a page loads. Fails above one.
import { readFileSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';

const dist = new URL('../dist', import.meta.url).pathname;
const manifest = new Map();
for (const name of readdirSync(join(dist, 'assets'))) {
  if (!name.endsWith('.br')) manifest.set(name, size(join(dist, 'assets', name)));
}
function size(file) {
  try {
    return statSync(`${file}.br`).size;
  } catch {
    return statSync(file).size;
  }
}
const { first, styles, staff, pages, words } = JSON.parse(readFileSync(join(dist, 'pieces.json'), 'utf8'));
const chunk = (prefix) => [...manifest.keys()].find((name) => name.startsWith(`${prefix}-`) && name.endsWith('.js'));
/** The only file whose name is such. */
const file = (like) => manifest.get([...manifest.keys()].filter((name) => like.test(name)).join());
const total = (names) => [...names].reduce((sum, name) => sum + manifest.get(name), 0);
const scripts = (files) => total(new Set(files.filter((name) => name.endsWith('.js')).map((name) => name.slice('/assets/'.length))));
const all = readdirSync(dist, { recursive: true, withFileTypes: true }).filter((e) => e.isFile());
const whole = all.filter((e) => !e.name.endsWith('.br')).reduce((sum, e) => sum + statSync(join(e.parentPath, e.name)).size, 0);
const KIB = 1024;
const rows = [
  ['first route, scripts', scripts(first), 38 * KIB],
  ['words of a language', Math.max(...Object.values(words).map(scripts)), 6 * KIB],
  ['seat map, more', scripts(pages.s), 23 * KIB],
  ['basket, more', scripts(pages.c), 18 * KIB],
  ['order, more', scripts(pages.o), 9 * KIB],
  ['waitlist, more', scripts(pages.w), 11 * KIB],
  ['queue, more', scripts(pages.q), 8 * KIB],
  ['styles', total(styles.map((name) => name.slice('/assets/'.length))), 16 * KIB],
  ['staff, first route', scripts([...first, ...staff]), 60 * KIB],
  ['staff, first styles', total(new Set([...first, ...staff].filter((name) => name.endsWith('.css')).map((name) => name.slice('/assets/'.length)))), 14 * KIB],
  ['staff, words', Math.max(...['de', 'en', 'tr'].map((l) => manifest.get(chunk(`staff-${l}`)))), 8 * KIB],
  ['widget', size(join(dist, 'widget.js')), 40_000],
  // As a node packs it for browsers that do not take brotli, which is all of them without TLS.
  ['widget, with gzip', gzipSync(readFileSync(join(dist, 'widget.js'))).length, 40_000],
  ['typeface', file(/^bricolage-(?!ext).*woff2$/), 45 * KIB],
  ['the door’s reader', file(/^zxing.*wasm$/), 330 * KIB],
  ['page', statSync(join(dist, 'index.html')).size, 4 * KIB],
  ['all, unpacked', whole, 3_760 * KIB],
];
let over = 0;
for (const [what, bytes, most] of rows) {
  // What is not there any more is measured no more.
  const bad = !(bytes <= most);
  over += bad ? 1 : 0;
  console.log(`${bad ? 'OVER ' : '     '}${what.padEnd(22)} ${(bytes / KIB).toFixed(1).padStart(7)} KiB of ${(most / KIB).toFixed(0)}`);
}
process.exit(over ? 1 : 0);
