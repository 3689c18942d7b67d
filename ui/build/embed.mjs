//! After the build: writes down what it was built of and which pieces each page needs, and packs each file with brotli where
//! that is shorter.
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { filesIn, pack } from './pack.mjs';
import { pieces } from './pieces.mjs';
import { sources } from './sources.mjs';

const root = new URL('..', import.meta.url).pathname;
const dist = join(root, 'dist');
writeFileSync(join(dist, 'sources.txt'), `${sources(root)}\n`);
/** What Vite wrote only for this step. */
function take(name) {
  const value = JSON.parse(readFileSync(join(dist, name), 'utf8'));
  rmSync(join(dist, name));
  return value;
}
const manifest = take('manifest.json');
writeFileSync(join(dist, 'pieces.json'), JSON.stringify(pieces(manifest, take('texts.json'))));
// With this first line, Chromium compiles a script on another thread while it loads, instead of function by function on the
// page's own. A banner would not do, because Vite writes its list of imports above it.
for (const { name, file } of Object.values(manifest)) {
  if (!['index', 'base', 'seating', 'picker'].includes(name) || !file.endsWith('.js')) continue;
  writeFileSync(join(dist, file), `//# allFunctionsCalledOnLoad\n${readFileSync(join(dist, file), 'utf8')}`);
}
// The page is filled in by the server before it is sent, and the pieces are for the server alone.
const unpacked = ['index.html', 'pieces.json'].map((name) => join(dist, name));
for (const file of filesIn(dist)) if (!unpacked.includes(file) && !file.endsWith('.br')) pack(file, 11);
