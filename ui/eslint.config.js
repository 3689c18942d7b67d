//! The recommended rules for JavaScript, TypeScript and Svelte, on all files that `.prettierignore` does not exempt.
import { statSync } from 'node:fs';
import { join } from 'node:path';
import js from '@eslint/js';
import svelte from 'eslint-plugin-svelte';
import { defineConfig, globalIgnores } from 'eslint/config';
import globals from 'globals';
import ts from 'typescript-eslint';
import { exempt } from './build/exempt.mjs';
import svelteConfig from './svelte.config.js';

const root = import.meta.dirname;

// A pattern, a folder or the path of a deleted file would exempt files that are created later.
const isFile = (line) => line.startsWith('/') && statSync(join(root, line), { throwIfNoEntry: false })?.isFile();
const stale = exempt.filter((line) => !isFile(line));
if (stale.length > 0) {
  throw new Error(`Remove these lines from .prettierignore, which may only name existing files: ${stale.join(', ')}`);
}

export default defineConfig(
  globalIgnores(['dist', 'screenshots', 'texts.d.ts', ...exempt.map((line) => line.slice(1))]),
  js.configs.recommended,
  ts.configs.recommended,
  svelte.configs.recommended,
  svelte.configs.prettier,
  { languageOptions: { globals: globals.browser } },
  // Scenarios run in Node and pass functions to the browser, so they have the globals of both.
  { files: ['*.{js,ts}', 'browser/**', 'build/**'], languageOptions: { globals: globals.node } },
  {
    files: ['**/*.svelte', '**/*.svelte.ts'],
    languageOptions: { parserOptions: { parser: ts.parser, svelteConfig } },
    // TypeScript checks this, and knows the types of the DOM, which ESLint takes for undefined variables.
    rules: { 'no-undef': 'off' },
  },
  {
    rules: {
      'no-restricted-imports': [
        'error',
        {
          patterns: [
            {
              regex: '^texts:|/words(\\.svelte)?$',
              importNames: ['say', 'tell', 'word'],
              message: "Import { t } from 'texts:NAME', 'texts:ONE+OTHER' or 'texts:base'.",
            },
          ],
        },
      ],
    },
  },
  // Every staff page takes an `id`, and those that have no use for it name it `_`.
  { rules: { '@typescript-eslint/no-unused-vars': ['error', { varsIgnorePattern: '^_$' }] } },
);
