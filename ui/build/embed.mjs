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
writeFileSync(join(dist, 'pieces.json'), JSON.stringify(pieces(take('manifest.json'), take('texts.json'))));
// The page is filled in by the server before it is sent, and the pieces are for the server alone.
const unpacked = ['index.html', 'pieces.json'].map((name) => join(dist, name));
for (const file of filesIn(dist)) if (!unpacked.includes(file) && !file.endsWith('.br')) pack(file, 11);
