//! Which files a page needs beside the first ones, and which has the words of a language. The server names them in the page's
//! head: a browser then fetches them beside the program, and not once that has asked for them.
const PAGES = { e: ['Event'], events: ['Event'], s: ['Seats'], q: ['queue/Queue'], c: ['Basket'], basket: ['Basket'], legal: ['Text'], withdraw: ['Withdraw'], o: ['Order'], t: ['Order'], w: ['waitlist/Join', 'waitlist/Entry'], unsubscribe: ['unsubscribe/Unsubscribe'], gift: ['gift/Shop'], donate: ['donate/Donate'], join: ['join/Join'], member: ['member/Member'], subscriptions: ['Subscriptions'], renew: ['Renew'], find: ['Find'], account: ['Account'] };
const LANGUAGES = ['en', 'de', 'tr'];

/** A module's file and styles, and those of all that it imports without being asked; `manifest` is Vite's. */
function files(manifest, name, found = new Set()) {
  const { file, css = [], imports = [] } = manifest[name];
  if (found.has(`/${file}`)) return found;
  for (const one of [file, ...css]) found.add(`/${one}`);
  for (const other of imports) files(manifest, other, found);
  return found;
}

/** For each language, all that a browser with an empty cache loads to show these modules: scripts, styles and texts. */
function visit(manifest, ...modules) {
  const code = new Set(['index.html', ...modules].flatMap((name) => [...files(manifest, name)]));
  const later = Object.values(manifest).filter(({ file }) => code.has(`/${file}`)).flatMap(({ dynamicImports = [] }) => dynamicImports);
  const texts = (language) => later.filter((name) => name.endsWith(`${language}.json`)).map((name) => `/${manifest[name].file}`);
  return LANGUAGES.map((language) => [...new Set(['/theme.js', ...code, ...texts(language)])]);
}

/** By the first word of a page's address, and by language; `visits` is for `budget.mjs`. */
export function pieces(manifest) {
  const first = files(manifest, 'index.html');
  const more = (name) => [...files(manifest, name)].filter((file) => !first.has(file));
  /** A browser warns of preloaded styles that go unused, so only those count that every page at the address needs. */
  const preloads = (pages) => {
    const each = pages.map((page) => more(`src/pages/${page}.svelte`));
    return [...new Set(each.flat())].filter((file) => !file.endsWith('.css') || each.every((all) => all.includes(file)));
  };
  return {
    visits: {
      'first page': visit(manifest),
      'seat map': visit(manifest, 'src/pages/Seats.svelte', 'src/pages/seats/later.ts'),
      checkout: visit(manifest, 'src/pages/Basket.svelte', 'src/basket/HeaderLink.svelte'),
      'first staff page': visit(manifest, 'src/admin/Admin.svelte', 'src/admin/Today.svelte'),
      widget: [['/widget.js']],
    },
    pages: Object.fromEntries(Object.entries(PAGES).map(([word, pages]) => [word, preloads(pages)])),
    words: Object.fromEntries(LANGUAGES.map((language) => [language, more(`src/i18n/${language}.json`)])),
  };
}
