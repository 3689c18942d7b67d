//! Fails if a file for the browser uses what a supported browser lacks. It also reads those in `.prettierignore`.
import { readdirSync, readFileSync } from 'node:fs';
import { Linter } from 'eslint';
import { check } from './check.mjs';

const findings = ['src', 'public']
  .flatMap((folder) => readdirSync(folder, { recursive: true }).map((name) => `${folder}/${name}`))
  .filter((file) => /(?<!\.test|api\/types)\.(ts|js|svelte|css|html)$/.test(file))
  .flatMap((file) => check(file, readFileSync(file, 'utf8')));
// These tell a browser that it is too old, so any browser must be able to read them.
for (const file of ['public/theme.js', 'public/old-browser.js']) {
  const languageOptions = { ecmaVersion: 5, sourceType: 'script' };
  const errors = new Linter().verify(readFileSync(file, 'utf8'), { languageOptions });
  findings.push(...errors.map(({ line }) => `${file}:${line}: this is not ES5`));
}
if (findings.length) {
  console.error(
    `${findings.join('\n')}\nUse something older, or add a fallback and a line in build/compat/exceptions.mjs.`,
  );
  process.exitCode = 1;
}
