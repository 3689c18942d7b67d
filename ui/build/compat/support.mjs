//! Reads MDN's browser-compat-data.
import { createRequire } from 'node:module';

export const mdn = createRequire(import.meta.url)('@mdn/browser-compat-data');

const { compare } = new Intl.Collator('en', { numeric: true });
const isAtMost = (version, limit) => compare(version.replace('≤', ''), limit) <= 0;

/** Those of `browsers` that lack a feature, such as "firefox 115". None if MDN does not know the feature. */
export function lacking(feature, browsers) {
  if (!feature?.__compat) return [];
  const supports = ([name, version]) =>
    [feature.__compat.support[name]].flat().some((range) => {
      const { version_added: added, version_removed: removed } = range;
      const isPlain = !range.flags && !range.prefix && !range.alternative_name;
      return isPlain && added && isAtMost(added, version) && !(removed && isAtMost(removed, version));
    });
  return Object.entries(browsers)
    .filter((browser) => !supports(browser))
    .map((browser) => browser.join(' '));
}
