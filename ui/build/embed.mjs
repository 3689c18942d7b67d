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
const manifest = join(dist, 'manifest.json');
writeFileSync(join(dist, 'pieces.json'), JSON.stringify(pieces(JSON.parse(readFileSync(manifest, 'utf8')))));
rmSync(manifest);
// The page is filled in by the server before it is sent, and the pieces are for the server alone.
const unpacked = ['index.html', 'pieces.json'].map((name) => join(dist, name));
for (const file of filesIn(dist)) if (!unpacked.includes(file) && !file.endsWith('.br')) pack(file, 11);
