//! Which files a page needs beside the first ones, and which has the words of a language. The server names them in the page's
//! head: a browser then fetches them beside the program, and not once that has asked for them.
import { isForStaff, languages, staffLanguages } from './texts/locales.mjs';

const PAGES = { e: ['pages/Event'], events: ['pages/Event'], s: ['pages/SeatSelectionPage'], q: ['queue/Queue'], c: ['pages/BasketPage'], basket: ['pages/BasketPage'], legal: ['pages/Text'], withdraw: ['pages/WithdrawalPage'], o: ['pages/OrderPage'], t: ['pages/OrderPage'], w: ['waitlist/Join', 'waitlist/Entry'], unsubscribe: ['messages/Unsubscribe'], gift: ['gift-vouchers/Shop'], donate: ['donations/DonationPage'], join: ['memberships/MembershipJoinPage'], member: ['memberships/MemberPage'], subscriptions: ['pages/SubscriptionShopPage'], renew: ['pages/RenewPage'], find: ['pages/MyTicketsPage'], account: ['pages/Account'] };

/** A module's file and styles, and those of all that it imports without being asked; `manifest` is Vite's. */
function files(manifest, name, found = new Set()) {
  const { file, css = [], imports = [] } = manifest[name];
  if (found.has(`/${file}`)) return found;
  for (const one of [file, ...css]) found.add(`/${one}`);
  for (const other of imports) files(manifest, other, found);
  return found;
}

/** By the first word of a page's address, and by language; `visits` is for `budget.mjs`. */
export function pieces(manifest, { hash, needs }) {
  const ofStaff = staffLanguages();
  const textFile = (language, name) => `/assets/${isForStaff(name) && !ofStaff.includes(language) ? 'en' : language}.${name}-${hash}.js`;
  const textsOf = (code, language) => [...new Set(code.flatMap((file) => needs[file] ?? []))].map((name) => textFile(language, name));
  const byLanguage = (of) => Object.fromEntries(languages().map((language) => [language, of(language)]));
  /** For each language, all that a browser with an empty cache loads to show these modules: scripts, styles and texts. */
  const visit = (...modules) => {
    const code = [...new Set(['index.html', ...modules].flatMap((name) => [...files(manifest, name)]))];
    return languages().map((language) => ['/theme.js', ...code, textFile(language, 'base'), ...textsOf(code, language)]);
  };
  const first = files(manifest, 'index.html');
  const more = (name) => [...files(manifest, name)].filter((file) => !first.has(file));
  /** A browser warns of preloaded styles that go unused, so only those count that every page at the address needs. */
  const preloads = (pages) => {
    const each = pages.map((page) => more(`src/shop/${page}.svelte`));
    return [...new Set(each.flat())].filter((file) => !file.endsWith('.css') || each.every((all) => all.includes(file)));
  };
  return {
    visits: {
      'first page': visit(),
      'seat map': visit('src/shop/pages/SeatSelectionPage.svelte', 'src/shop/seat-picker/deferred-parts.ts'),
      checkout: visit('src/shop/pages/BasketPage.svelte', 'src/shop/basket/BasketHeaderLink.svelte'),
      'first staff page': visit('src/admin/shell/frame/Admin.svelte', 'src/admin/shell/today/Today.svelte'),
      widget: languages().map((language) => ['/widget.js', ...(language === 'en' ? [] : [`/widget/${language}.json`])]),
    },
    pages: Object.fromEntries(Object.entries(PAGES).map(([word, pages]) => [word, preloads(pages)])),
    words: byLanguage((language) => [textFile(language, 'base')]),
    page_words: Object.fromEntries(Object.entries(PAGES).map(([word, pages]) => [word, byLanguage((language) => textsOf(preloads(pages), language))])),
  };
}
