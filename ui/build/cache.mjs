//! Keeps the parts of `dist/` that rarely change, so that editing a page does not pay for building them again.
import { createHash } from 'node:crypto';
import { cpSync, existsSync, mkdirSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { filesIn, pack } from './pack.mjs';

export const UI = join(import.meta.dirname, '..');
/** The best quality would take longer than the build of the manual itself. */
const QUALITY = 9;
/** The lock file stands for the versions of all tools. */
const COMMON_INPUTS = ['package-lock.json', 'build/cache.mjs', 'build/pack.mjs'].map((name) => join(UI, name));

/** @param {string[]} files */
function hashOf(files) {
  const hash = createHash('sha256');
  for (const file of files) {
    hash.update(`${relative(UI, file)}\0`).update(createHash('sha256').update(readFileSync(file)).digest());
  }
  return hash.digest('hex');
}

/**
 * Adds what `make` writes to `dist/`, with compressed copies. It only calls `make` if one of the inputs has changed.
 * @param {string} name
 * @param {string[]} inputs
 * @param {(out: string, scratch: string) => void | Promise<void>} make Gets two empty folders.
 */
export async function addToDist(name, inputs, make) {
  const cache = join(realpathSync(join(UI, 'node_modules')), '.cache', name);
  const [out, scratch, stamp] = ['out', 'scratch', 'inputs.txt'].map((entry) => join(cache, entry));
  const hash = hashOf([...COMMON_INPUTS, ...inputs]);
  if (!existsSync(stamp) || readFileSync(stamp, 'utf8') !== hash) {
    rmSync(cache, { recursive: true, force: true });
    for (const folder of [out, scratch]) mkdirSync(folder, { recursive: true });
    await make(out, scratch);
    for (const file of filesIn(out)) if (/\.(html|js|css|json|svg|txt)$/.test(file)) pack(file, QUALITY);
    rmSync(scratch, { recursive: true });
    // The stamp comes last, so that a build that fails or is interrupted is repeated.
    writeFileSync(stamp, hash);
  }
  cpSync(out, join(UI, 'dist'), { recursive: true });
}
