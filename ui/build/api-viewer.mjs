//! Writes `dist/api-viewer.js`, the browser bundle of Scalar that `/docs` loads. It is taken from Scalar's plugin for
//! Fastify, which contains it as a string. `@scalar/api-reference` has the same bundle as a file, but installs 290 MB
//! of packages that the bundle does not need.
//!
//! After an upgrade, update `api-viewer-licences.txt` and try the search: 1.76 takes five times as long to open it.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { runInNewContext } from 'node:vm';
import { addToDist } from './cache.mjs';

/** Zod, which is in the bundle, would otherwise try `eval`, and browsers report that as a breach of the policy. */
const NO_EVAL = 'globalThis.__zod_globalConfig = { jitless: true };\n';

await addToDist('api-viewer', [import.meta.filename], (out) => {
  // The plugin is read and not imported, because it needs a newer Node.js than the UI does.
  const plugin = readFileSync(fileURLToPath(import.meta.resolve('@scalar/fastify-api-reference')), 'utf8');
  const literal = /^var standalone_default = (".*");$/m.exec(plugin)?.[1];
  if (!literal) throw new Error('This version of @scalar/fastify-api-reference keeps its browser bundle elsewhere.');
  writeFileSync(join(out, 'api-viewer.js'), NO_EVAL + runInNewContext(literal));
});
