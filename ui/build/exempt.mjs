//! The older files that `.prettierignore` exempts from the formatter, the linter and Svelte's warnings about old syntax.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

/** The lines of the list: paths from `ui/`, each with a leading slash. */
export const exempt = readFileSync(join(import.meta.dirname, '../.prettierignore'), 'utf8')
  .split('\n')
  .filter((line) => line && !line.startsWith('#'));
