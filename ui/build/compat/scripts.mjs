//! Finds the browser features that a script or a template uses. It goes by names, without types, to take only seconds.
import { mdn } from './support.mjs';

const { api, html, javascript } = mdn;
const { builtins } = javascript;
const INSTANCES = {
  window: 'Window',
  document: 'Document',
  navigator: 'Navigator',
  crypto: 'Crypto',
  performance: 'Performance',
};

/** For each name of a method or property, all standard features with that name. */
const members = new Map();
for (const owner of [api, builtins, builtins.Intl].flatMap(Object.values)) {
  if (!owner.__compat?.status?.standard_track || owner.__compat.status.experimental) continue;
  for (const [name, feature] of Object.entries(owner)) members.set(name, [...(members.get(name) ?? []), feature]);
}
/** Other single words are mostly names of our own. */
const isDistinctive = (name) =>
  /[a-z][A-Z]/.test(name) || ['Array', 'Set', 'Response'].some((owner) => (builtins[owner] ?? api[owner])[name]);

/** Calls `use(name, node, ...features)` for each use. It is safe if the browsers have one of the features. */
export function scanScript(tree, source, use) {
  const textOf = (node) => source.slice(node.start, node.end);
  const declarations = source.match(/\bimport [^'"]+|\b(class|function|const|let) \w+/g) ?? [];
  const declared = new Set(declarations.join().match(/\w+/g));
  const globalOf = (name) =>
    builtins[name] ?? api[INSTANCES[name] ?? name] ?? (name && isDistinctive(name) ? api.Window[name] : undefined);

  function member(node) {
    const [{ object }, { name }] = [node, node.property];
    const owner = globalOf(object.name);
    const exact = owner?.[`${name}_static`] ?? owner?.[name];
    const isIterator = /^(keys|values|entries)$/.test(object.callee?.property?.name) && !object.arguments.length;
    if (exact && !declared.has(object.name)) use(`${object.name}.${name}`, node, exact);
    else if (isIterator) use(`Iterator.${name}`, node, builtins.Iterator[name]);
    else if (members.has(name) && isDistinctive(name))
      use(source[node.end] === '(' ? `${name}()` : name, node, ...members.get(name));
  }

  function element(node) {
    const { name: tag, attributes } = node;
    use(`<${tag}>`, node, html.elements[tag]);
    for (const attribute of attributes) {
      const { type, name } = attribute;
      if (type === 'Attribute') use(name, attribute, html.elements[tag]?.[name] ?? html.global_attributes[name]);
    }
  }

  function visit(node, isTopLevel) {
    if (!node || typeof node !== 'object') return;
    if (Array.isArray(node)) return node.forEach((child) => visit(child, isTopLevel));
    if (!node.type) return;
    if (node.type === 'MemberExpression' && !node.computed) member(node);
    if (node.type === 'RegularElement') element(node);
    const called = node.callee?.name;
    const feature = called && globalOf(called);
    if (feature && !declared.has(called)) use(called, node, feature[called] ?? feature);
    if (/\(\?<[=!]/.test(node.regex?.pattern))
      use('lookbehind', node, javascript.regular_expressions.lookbehind_assertion);
    if (node.regex?.flags.includes('v')) use('the flag v', node, builtins.RegExp.unicodeSets);
    // The build converts colours in style sheets only.
    const colour = /^(Literal|TemplateElement|Text)$/.test(node.type) && /(light-dark|color-mix)\(/.exec(textOf(node));
    if (colour) use(`${colour[1]}() in a script`, node, mdn.css.types.color[colour[1]]);
    if (isTopLevel && node.type === 'AwaitExpression') use('top-level await', node);
    // A module's texts load beside it, so they may not be there yet while it runs.
    if (isTopLevel && /^(say|tell|word)$/.test(called)) use('a text at the top level of a module', node);
    const staysOnTop = isTopLevel && !/Function|ClassBody/.test(node.type);
    for (const child of Object.values(node)) visit(child, staysOnTop);
  }

  if (tree.type === 'Program') return visit(tree, true);
  visit(tree.module, true);
  visit([tree.instance, tree.fragment], false);
}
