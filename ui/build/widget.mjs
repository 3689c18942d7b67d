//! Builds `dist/widget.js`: one classic script with its styles and English texts, without Svelte, and
//! `dist/widget/LANGUAGE.json` for the other languages. The scripts beside those are loaded on demand: see `src/widget/lazy-scripts.ts`.
//! It takes the pages' own texts and style sheets, and leaves out what it does not use.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'vite';
import { TARGET } from './browsers.mjs';
import { ALIASES } from './imports/rules.mjs';
import { compiled, languages } from './texts/locales.mjs';
import { modules } from './texts/plugin.mjs';

const root = new URL('..', import.meta.url).pathname;
const folder = join(root, 'src/widget');

/** Refusals of orders and promo codes, which the widget never asks for, and other keys that only look used. */
const UNREACHABLE = /^(problem\.(amount-too-small|too-many-for-buyer|voucher|no-wheelchair)|form\.|reduction\.(?!voucher)|(theme|paused|offline|presale|voucher|expired|no)$)/;

/** The reasons for which a hold is refused. The widget carries their texts, instead of loading those of all reasons. */
const OF_HOLDS = /^reason\.(quota-exceeded|companion-without-space|resale-price|(tier|ticket-type)-quantity|queue-allowance-exceeded|sales-closed|hold-(released|already-ordered)|no-extension-left|others-waiting|plan-changed)$/;
const reasonsIn = (language) => Object.fromEntries(Object.entries(compiled(language, 'reasons')).filter(([key]) => OF_HOLDS.test(key)));

/** Keeps the pages' texts whose key is in the finished script, whole or as a prefix such as `live.${status}`. */
const texts = {
  name: 'texts',
  ...modules(() => 'undefined'),
  renderChunk(code) {
    const isUsed = (key) => code.includes(`"${key.split('#')[0]}"`) || code.includes(`\`${key.split('.')[0]}.\${`);
    const of = (language) => ({ ...Object.fromEntries(Object.entries(compiled(language, 'base')).filter(([key]) => isUsed(key) && !UNREACHABLE.test(key))), ...reasonsIn(language), ...compiled(language, 'order-status'), ...compiled(language, 'steps'), ...compiled(language, 'widget') });
    for (const language of languages().slice(1)) this.emitFile({ type: 'asset', fileName: `widget/${language}.json`, source: JSON.stringify(of(language)) });
    return code.replace('WIDGET_WORDS', () => JSON.stringify(of('en')));
  },
};

const sources = readdirSync(folder).filter((name) => /(?<!\.test)\.ts$/.test(name)).map((name) => readFileSync(join(folder, name), 'utf8'));
/** The words in the strings of the widget's sources: its classes are among them. */
const named = new Set(sources.flatMap((text) => text.match(/['`][\w .-]+['`$]/g) ?? []).flatMap((text) => text.match(/[\w-]+/g) ?? []));

/** Rules for elements that the widget does not have. */
const FOREIGN = /^(html|body|#|(h1|main|summary|img|legend|dl|dd|table|hr|mark|textarea)\b|\[aria-invalid|\.(note|sheet) ?>? ?h2)|aria-current/;
/** The plan's canvas reads tokens by name, some with a number after it. */
const palette = readFileSync(join(root, 'src/domain/seat-map/surface.ts'), 'utf8');
const isInPalette = (token) => [token, token.replace(/-\d$/, '')].some((name) => palette.includes(`('${name.slice(2)}')`));

/** Moves the tokens from the document to the widget, and drops the rules and tokens that it does not use. */
const styles = {
  postcssPlugin: 'styles',
  OnceExit(sheet) {
    sheet.walkAtRules(/^(font-face|keyframes)$/, (rule) => void rule.remove());
    sheet.walkRules((rule) => {
      const isUsed = (selector) => !FOREIGN.test(selector) && [...selector.replace(/:not\([^)]*\)/g, '').matchAll(/\.([a-z][\w-]*)/g)].every(([, name]) => named.has(name));
      const kept = rule.selectors.filter(isUsed).map((selector) => selector.replace(':root', '.widget'));
      if (kept.length) rule.selectors = kept;
      else rule.remove();
    });
    sheet.walkComments((comment) => void comment.remove());
    // One token may be all that uses another.
    for (let before = ''; before !== String(sheet);) {
      before = String(sheet);
      sheet.walkDecls(/^--/, (token) => void (isInPalette(token.prop) || new RegExp(`var\\(${token.prop}[,)]`).test(before) || token.remove()));
    }
  },
};

await build({
  configFile: false,
  root,
  publicDir: false,
  logLevel: 'warn',
  plugins: [texts],
  resolve: { alias: { ...ALIASES, 'openapi-fetch': join(folder, 'fetch-client.ts'), './solve': join(folder, 'lazy-scripts.ts') } },
  // The texts' state need not be reactive here, and `Object(x)` is `x`. Only a helper that is left out has `import.meta`.
  define: { $state: 'Object', 'import.meta': '{}' },
  css: { postcss: { plugins: [styles] } },
  build: {
    target: TARGET,
    emptyOutDir: false,
    modulePreload: false,
    rollupOptions: { input: join(folder, 'main.ts'), output: { format: 'iife', entryFileNames: 'widget.js' } },
  },
});

await build({
  configFile: false,
  root,
  publicDir: false,
  logLevel: 'warn',
  build: {
    target: TARGET,
    emptyOutDir: false,
    modulePreload: false,
    rollupOptions: { input: [join(folder, 'programme.ts'), join(root, 'src/domain/queue/solve.ts')], preserveEntrySignatures: 'strict', output: { format: 'es', entryFileNames: 'widget/[name].js' } },
  },
});
