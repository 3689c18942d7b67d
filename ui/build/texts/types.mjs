//! Writes `texts.d.ts`, which types the modules `texts:NAME`. It takes the keys from the English files themselves, so only a
//! new file or a new combination such as `texts:ONE+OTHER` outdates it. `npm run check` and Vite write it anew.
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { namesIn } from './locales.mjs';

const UI = join(import.meta.dirname, '../..');
const RUNTIME = "import('./src/lib/i18n/words.svelte')";

const keysOf = (name) => `${RUNTIME}.KeyOf<typeof import('./locales/en/${name}.json')>`;

// Only the files in `.prettierignore` use `word`, `tell` and `say`.
const declaration = (names) => `declare module 'texts:${names}' {
  export type Key = ${names.split('+').map(keysOf).join(' | ')};
  export function t(key: Key | ${RUNTIME}.Key, values?: ${RUNTIME}.Values): string;
  export function word(key: Key, values?: ${RUNTIME}.Values): string;
  export { t as say, word as tell };
}
`;

function combinations() {
  const files = readdirSync(join(UI, 'src'), { recursive: true }).filter((file) => /\.(ts|svelte)$/.test(file));
  const sources = files.map((file) => readFileSync(join(UI, 'src', file), 'utf8'));
  return new Set(sources.flatMap((text) => text.match(/(?<='texts:)[\w-]+\+[\w+-]+/g) ?? []));
}

export function writeTypes() {
  writeFileSync(join(UI, 'texts.d.ts'), [...namesIn('en'), ...combinations()].map(declaration).join(''));
}

if (process.argv[1] === import.meta.filename) writeTypes();
