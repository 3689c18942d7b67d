//! Provides `texts:NAME`, whose importers can rely on the texts of `locales/LANGUAGE/NAME.json`, and `virtual:languages`.
//! `texts:ONE+OTHER` has the texts of both.
//!
//! In development, `texts:NAME` awaits its texts. A build must have no top-level `await`: when two imports share a module that
//! is still waiting, Safari runs the second too early (WebKit bug 242740). There, each `import()` loads the texts that its
//! modules need beside them, and `texts:NAME` leaves no code.
import { join, posix } from 'node:path';
import { allCompiled, compiled, FOLDER, hashOf, languages, namesIn, staffLanguages } from './locales.mjs';
import { notices } from './notices.mjs';
import { writeTypes } from './types.mjs';

const RUNTIME = JSON.stringify(join(import.meta.dirname, '../../src/lib/i18n/words.svelte.ts'));
const TEXTS = '\0texts:';
/** Every page has loaded these texts before it starts. */
const BASE = 'base';

/** What a language calls itself, as it stands in a list. */
function ownName(tag) {
  const name = new Intl.DisplayNames([tag], { type: 'language' }).of(tag);
  return name.charAt(0).toLocaleUpperCase(tag) + name.slice(1);
}

const lists = () => `
  export const LANGUAGES = ${JSON.stringify(Object.fromEntries(languages().map((tag) => [tag, ownName(tag)])))};
  export const STAFF_LANGUAGES = ${JSON.stringify(staffLanguages())};`;

/** `loader` is the source of `importTexts`, and `prelude` what `texts:NAME` does before it exports. */
export const modules = (loader, prelude = () => '') => ({
  resolveId: { filter: { id: /^(texts:|virtual:languages$)/ }, handler: (id) => `\0${id}` },
  load: {
    filter: { id: /^.(texts:|virtual:languages$)/ },
    handler(id) {
      if (!id.startsWith(TEXTS)) return `${lists()} export const importTexts = ${loader()};`;
      const name = id.slice(TEXTS.length);
      const exports = `export { say as t, say, say as word, say as tell } from ${RUNTIME};`;
      const several = name.split('+');
      if (several.length > 1) return `${several.map((one) => `import 'texts:${one}';`).join(' ')} ${exports}`;
      if (!namesIn('en').includes(name)) this.error(`there is no locales/en/${name}.json`);
      return name === BASE ? exports : `${prelude(name)} ${exports}`;
    },
  },
});

function served() {
  const lazily = (file) => `'${file}': () => import('virtual:texts/${file}.js')`;
  const loader = () => {
    const files = languages().flatMap((language) => namesIn('en').map((name) => `${language}/${name}`));
    return `(language, name) => ({ ${files.map(lazily)} })[language + '/' + name]()`;
  };
  return [
    {
      name: 'texts:modules',
      apply: 'serve',
      ...modules(loader, (name) => `import { addWords } from ${RUNTIME}; await addWords('${name}');`),
      configureServer(server) {
        writeTypes();
        server.watcher.on('all', (_, file) => {
          if (!file.startsWith(FOLDER)) return;
          writeTypes();
          server.moduleGraph.invalidateAll();
          server.ws.send({ type: 'full-reload' });
        });
      },
    },
    {
      name: 'texts:files',
      apply: 'serve',
      resolveId: { filter: { id: /^virtual:texts\// }, handler: (id) => `\0${id}` },
      load: {
        filter: { id: /^.virtual:texts\// },
        handler: (id) => `export default ${JSON.stringify(compiled(...id.slice(0, -3).split('/').slice(1)))}`,
      },
    },
  ];
}

/** Makes a function that names the texts that a chunk needs, with those of the chunks that it imports. */
function needsOf(context, chunks) {
  // The modules are followed, because one that only passes on what it imports is in no chunk.
  const importers = (name) => {
    const ids = new Set([TEXTS + name]);
    for (const id of ids) for (const importer of context.getModuleInfo(id)?.importers ?? []) ids.add(importer);
    return ids;
  };
  const users = namesIn('en')
    .filter((name) => name !== BASE)
    .map((name) => [name, importers(name)]);
  const own = Object.fromEntries(
    Object.entries(chunks).map(([file, { moduleIds, facadeModuleId, imports }]) => {
      const ids = [...moduleIds, facadeModuleId];
      return [
        file,
        { imports, names: users.flatMap(([name, using]) => (ids.some((id) => using.has(id)) ? name : [])) },
      ];
    }),
  );
  return (file) => {
    const files = new Set([file]);
    for (const each of files) for (const imported of own[each].imports) files.add(imported);
    return [...new Set([...files].flatMap((each) => own[each].names))].sort();
  };
}

function built() {
  let texts, hash, needed;
  return {
    name: 'texts',
    apply: 'build',
    enforce: 'post',
    buildStart() {
      texts = allCompiled();
      hash = hashOf(texts);
      needed = undefined;
    },
    ...modules(
      () => `(language, name) => import(/* @vite-ignore */ '/assets/' + language + '.' + name + '-${hash}.js')`,
    ),
    renderChunk(code, chunk, _, { chunks }) {
      needed ??= needsOf(this, chunks);
      const present = needed(chunk.fileName);
      if (chunk.isEntry && present.length) this.error(`only what import() loads may import texts:${present[0]}`);
      return code.replace(/\bimport\(["'`](\.[^"'`]+)["'`]\)/g, (call, path) => {
        const file = posix.join(posix.dirname(chunk.fileName), path);
        // Comments of libraries have imports of types, which are no chunks.
        const names = file in chunks ? needed(file).filter((name) => !present.includes(name)) : [];
        return names.length ? `usherTexts(${call}, '${names.join(' ')}')` : call;
      });
    },
    generateBundle(_, bundle) {
      const emit = (fileName, source) => this.emitFile({ type: 'asset', fileName, source });
      for (const [file, words] of texts) emit(`assets/${file}-${hash}.js`, `export default${JSON.stringify(words)}`);
      const chunks = Object.fromEntries(Object.entries(bundle).filter(([, { type }]) => type === 'chunk'));
      const named = needsOf(this, chunks);
      const byFile = Object.keys(chunks).map((file) => [`/${file}`, named(file)]);
      // Read by `build/embed.mjs`, which removes it.
      emit('texts.json', JSON.stringify({ hash, needs: Object.fromEntries(byFile) }));
    },
  };
}

export const texts = () => [...served(), built(), notices()];
