//! The oldest browsers that the UI supports, under MDN's names. `docs/guide/browsers.md` lists the same.

export const BUYERS = { safari_ios: '15.4', safari: '15.4', firefox: '115', chrome: '109' };
export const STAFF = { safari_ios: '17', safari: '17', firefox: '128', chrome: '117' };

/** What the build converts syntax and styles for. */
export const TARGET = Object.entries(BUYERS).map(([name, version]) => name.replace('safari_', '') + version);
