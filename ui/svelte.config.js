//! What `svelte-check` and the build agree on.
import { join, resolve } from 'node:path';
import { vitePreprocess } from '@sveltejs/vite-plugin-svelte';
import { exempt } from './build/exempt.mjs';

/** The class that keeps a component's styles to itself: as Svelte makes it, with a shorter prefix, since every rule repeats it. */
const cssHash = ({ hash, css, filename }) => `s${hash(filename === '(unknown)' ? css : filename)}`;

const OLD_SYNTAX = new Set(['action_deprecated', 'bind_group_checkbox_deprecated', 'class_directive_deprecated', 'const_tag_deprecated']);
const olderFiles = new Set(exempt.map((line) => join(import.meta.dirname, line)));
/** The files in `.prettierignore` keep their syntax until they are rewritten. Svelte names a file from the working directory. */
const warningFilter = ({ code, filename = '' }) => !(OLD_SYNTAX.has(code) && olderFiles.has(resolve(filename)));

export default { preprocess: vitePreprocess(), compilerOptions: { runes: true, cssHash, warningFilter } };
