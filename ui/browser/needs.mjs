//! What some scenarios need from the machine. Such a scenario asks first, and is skipped if something is missing.
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { Skipped } from './skipped.mjs';

export const PYTHON = process.env.USHER_PYTHON ?? 'python3';

/** Finds a program on the `PATH`, which under `cargo xtask` begins with the tools in its cache. */
export const onPath = (name) =>
  process.env.PATH.split(delimiter)
    .map((folder) => join(folder, name))
    .find(existsSync);

/** Ends the calling scenario as skipped. In CI, which must run everything, it fails instead. */
function skip(reason) {
  throw 'CI' in process.env ? new Error(`this check cannot run, because ${reason}`) : new Skipped(reason);
}

export function needPrograms(...names) {
  const missing = names.filter((name) => !onPath(name));
  if (missing.length) skip(`PATH has no ${missing.join(' and no ')}`);
}

export function needPythonLibrary(name) {
  const { status } = spawnSync(PYTHON, ['-c', `import ${name}`], { stdio: 'ignore' });
  if (status !== 0) skip(`Python with its library ${name} is not installed`);
}
