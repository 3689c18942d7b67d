//! Writes `texts.d.ts`, which types the modules `texts:NAME`. It takes the keys from the English files themselves, so only a
//! new or removed file outdates it. `npm run check` and Vite write it anew.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { namesIn } from './locales.mjs';

const declaration = (name) => `declare module 'texts:${name}' {
  export type Key = import('./src/lib/i18n/words.svelte').KeyOf<typeof import('./locales/en/${name}.json')>;
  export function word(key: Key, values?: import('./src/lib/i18n/words.svelte').Values): string;
  export { word as tell };
  export function say(key: Key | import('./src/lib/i18n/words.svelte').Key, values?: Parameters<typeof word>[1]): string;
}
`;

export function writeTypes() {
  writeFileSync(join(import.meta.dirname, '../../texts.d.ts'), namesIn('en').map(declaration).join(''));
}

if (process.argv[1] === import.meta.filename) writeTypes();
