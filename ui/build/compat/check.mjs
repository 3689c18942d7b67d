//! Checks one file against the browsers in `browsers.mjs`.
import { parse } from 'svelte/compiler';
import { parseAst } from 'vite';
import { BUYERS, STAFF } from '../browsers.mjs';
import { isExcepted } from './exceptions.mjs';
import { scanScript } from './scripts.mjs';
import { scanStyles } from './styles.mjs';
import { lacking } from './support.mjs';

/** A line for each use of something that a supported browser lacks. */
export function check(file, source) {
  const browsers = file.startsWith('src/admin/') ? STAFF : BUYERS;
  const findings = [];
  function use(name, { start }, ...features) {
    const gaps = features.map((feature) => lacking(feature, browsers));
    if (gaps.some((gap) => !gap.length) || isExcepted(name, file)) return;
    const line = source.slice(0, start).split('\n').length;
    findings.push(`${file}:${line}: ${name} does not work in ${gaps[0]?.join(', ') ?? 'every browser'}`);
  }

  if (file.endsWith('.css')) {
    scanStyles(source, 0, use);
  } else if (file.endsWith('.svelte')) {
    const tree = parse(source, { modern: true });
    scanScript(tree, source, use);
    if (tree.css) scanStyles(tree.css.content.styles, tree.css.content.start, use);
  } else if (file.endsWith('.html')) {
    for (const { 1: tag, 2: content, index } of source.matchAll(/(?<=<(script|style)>)([^]*?)<\/\1>/g)) {
      const padded = ' '.repeat(index) + content;
      if (tag === 'style') scanStyles(content, index, use);
      else scanScript(parseAst(padded), padded, use);
    }
  } else {
    scanScript(parseAst(source, { lang: 'ts' }), source, use);
  }
  return findings;
}
