//! Finds the browser features that a style sheet uses outside `@supports`.
import postcss from 'postcss';
import { mdn } from './support.mjs';

const { properties, selectors, types, 'at-rules': atRules } = mdn.css;
const matches = (text, pattern) => [...text.matchAll(pattern)].map(([, name]) => name);

/** Calls `use` as `scanScript` does. `offset` is where the styles begin in their file. */
export function scanStyles(css, offset, use) {
  function visit(node) {
    const found = (name, feature) => use(name, { start: offset + node.source.start.offset }, feature);
    if (node.type === 'atrule') {
      if (node.name === 'supports') return;
      found(`@${node.name}`, atRules[node.name]);
      for (const name of matches(node.params, /\(([a-z-]+)/g))
        found(`@${node.name} (${name})`, atRules[node.name]?.[name]);
    } else if (node.type === 'rule') {
      for (const name of matches(node.selector, /:([a-z-]+)/g)) found(`:${name}`, selectors[name]);
    } else if (node.type === 'decl') {
      const { prop, value } = node;
      found(prop, atRules[node.parent.name]?.[prop] ?? properties[prop]);
      // A browser falls back on the declaration before, unless a variable keeps it from checking this one in time.
      if (node.prev()?.prop === prop && !`${prop}${value}`.includes('--')) return;
      for (const word of value.split(/[\s,]+/)) found(`${prop}: ${word}`, properties[prop]?.[word]);
      for (const name of matches(value, /([a-z-]+)\(/g))
        found(`${name}()`, types[name] ?? types.color[name] ?? types.gradient[name]);
      for (const name of matches(value, /(\w+)\(from /g)) found(`${name}(from)`, types.color[name]?.relative_syntax);
      for (const unit of matches(value, /\d([a-z]+)\b/g)) {
        found(unit, types.length[unit.startsWith('cq') ? 'container_query_length_units' : unit]);
      }
    }
    node.nodes?.forEach(visit);
  }
  visit(postcss.parse(css));
}
