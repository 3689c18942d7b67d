//! Takes the top-level `await` out of the modules that load texts, and has each `import()` wait for the texts that it
//! brings in. When two imports share a module that is still waiting, Safari runs the second too early (WebKit bug 242740).
import { posix, relative } from 'node:path';
import type { Plugin } from 'vite';

/** In the browser: the promise of each module that would have waited. */
const LOADING = 'globalThis.usherTexts';

export function awaitedTexts(): Plugin {
  const keys = new Map<string, string>();
  return {
    name: 'awaited-texts',
    apply: 'build',
    enforce: 'post',
    transform: {
      filter: { id: /\.(ts|svelte)$/, code: /await .*Words\(/ },
      handler(code, id) {
        const [awaited, second] = this.parse(code).body.flatMap((node) =>
          node.type === 'ExpressionStatement' && node.expression.type === 'AwaitExpression' ? [node.expression] : [],
        );
        if (!awaited) return;
        if (second) this.error('a module may wait for texts only once: use Promise.all');
        const key = JSON.stringify(relative('src', id).replace('/words.ts', ''));
        keys.set(id, key);
        return `${code.slice(0, awaited.start)};(${LOADING} ??= {})[${key}] = ${code.slice(awaited.argument.start)}`;
      },
    },
    renderChunk(code, chunk, _, { chunks }) {
      const textsOf = (file: string) => {
        const files = new Set([file]);
        for (const each of files) for (const imported of chunks[each].imports) files.add(imported);
        return [...files].flatMap((each) => chunks[each].moduleIds).flatMap((id) => keys.get(id) ?? []);
      };
      if (chunk.isEntry && textsOf(chunk.fileName).length) this.error('only what import() loads may wait for texts');
      return code.replace(/\bimport\(["'`](\.[^"'`]+)["'`]\)/g, (call, path: string) => {
        const file = posix.join(posix.dirname(chunk.fileName), path);
        // Comments of libraries have imports of types, which are no chunks.
        const promises = file in chunks ? textsOf(file).map((key) => `${LOADING}[${key}]`) : [];
        return promises.length ? `${call}.then((module) => Promise.all([${promises}]).then(() => module))` : call;
      });
    },
  };
}
