// Finds the imports of a file that break the rules. Types, styles, tests and `import()` count too.
import { posix } from 'node:path';
import { ENTRY_POINTS, GROUPS, LAYERS } from './rules.mjs';

const SPECIFIER = /(?:\bfrom|\bimport\s*\(?|\bmock\()\s*['"]([.$][^'"\n]*)['"]/g;
const COMMON_GROUPS = ['kit', 'shared'];

function groupsFor(group) {
  const earlier = Object.keys(GROUPS).slice(0, Object.keys(GROUPS).indexOf(group));
  return [...COMMON_GROUPS, ...GROUPS[group]].filter((other) => earlier.includes(other));
}

function faultOfImport(file, specifier) {
  const target = specifier.startsWith('$') ? specifier.slice(1) : posix.join(posix.dirname(file), specifier);
  const isOutsideSrc = target.startsWith('../');
  if (isOutsideSrc || ENTRY_POINTS.includes(file)) return undefined;
  const [layer, group] = file.split('/');
  const [targetLayer, targetGroup] = target.split('/');
  if (targetLayer !== layer && !LAYERS[layer].includes(targetLayer)) return `${layer} must not import ${targetLayer}`;
  if (targetLayer === 'admin' && targetGroup !== group && !groupsFor(group).includes(targetGroup)) {
    return `admin/${group} must not import admin/${targetGroup}`;
  }
  return specifier.startsWith('../') ? `write $${target}` : undefined;
}

/** `file` is relative to `src/`. */
export function check(file, text) {
  const [layer, group] = file.split('/');
  const hasPlace = layer === 'admin' ? Object.hasOwn(GROUPS, group) : Object.hasOwn(LAYERS, layer);
  if (!hasPlace && !ENTRY_POINTS.includes(file)) return [`src/${file} is in no known folder`];
  return [...text.matchAll(SPECIFIER)].flatMap(([, specifier]) => {
    const fault = faultOfImport(file, specifier);
    return fault ? `src/${file}: ${specifier}: ${fault}` : [];
  });
}
