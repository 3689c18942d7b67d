// Fails if an import runs the wrong way. It also reads the files in `.prettierignore`.
import { readdirSync, readFileSync } from 'node:fs';
import { check } from './check.mjs';

const findings = readdirSync('src', { recursive: true })
  .filter((file) => /\.(ts|svelte|css|json)$/.test(file))
  .flatMap((file) => check(file, readFileSync(`src/${file}`, 'utf8')));
if (findings.length) {
  console.error(`${findings.join('\n')}\nMove what is shared further down. The rules are in build/imports/rules.mjs.`);
  process.exitCode = 1;
}
