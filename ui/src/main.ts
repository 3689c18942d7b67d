//! Where the program begins: loads the words of the visitor's language, then shows the page.
import { mount } from 'svelte';
import '$lib/styles/app.css';
import App from '$shop/App.svelte';
import { meta, nodes, ownerAtFirst } from '$lib/api/client';
import { keepNodes } from '$lib/api/kept';
import { standBy } from '$lib/api/storage';
import { matchLanguage } from '$lib/i18n/match';
import { loadWords, setHasMailServer, STAFF_LANGUAGES, usherTexts } from '$lib/i18n/words.svelte';
import { wear } from '$lib/components/brand.svelte';
import { followTranslation } from '$lib/components/translated';
import { here, routeOf } from '$lib/navigation/router.svelte';
import { keepPositions } from '$lib/navigation/scroll';
import { reloadIfUpgraded } from '$lib/navigation/upgrade';

async function start(): Promise<void> {
  addEventListener('vite:preloadError', reloadIfUpgraded);
  Object.assign(globalThis, { usherTexts });
  followTranslation(document.body);
  // Buyers load nothing of the pages for staff.
  const staff = routeOf(location.pathname).page === 'admin';
  // After a restore, a link that somebody asks for waits until sales are opened.
  setHasMailServer(!meta('no-mail').length && (staff || meta('closed')[0] !== 'restore'));
  const root = document.documentElement;
  // A language that only the shop speaks would be mixed with English there.
  if (staff) root.lang = matchLanguage([root.lang, ...navigator.languages], STAFF_LANGUAGES);
  // In the house's own looks from the first moment, if the page brought them: nothing jumps.
  await Promise.all([loadWords(), ownerAtFirst && wear(ownerAtFirst)]);
  keepPositions(() => here.path + here.query);
  const target = document.getElementById('app') as HTMLElement;
  // What the node wrote into the page stays until the same is ready here, and is then replaced between two frames.
  const prerendered = document.getElementById('prerendered');
  if (prerendered) {
    new MutationObserver((_, observer) => {
      if (!target.querySelector('h1')) return;
      observer.disconnect();
      prerendered.remove();
      document.adoptedStyleSheets = [];
    }).observe(target, { childList: true, subtree: true });
  }
  mount(staff ? (await import('$admin/shell/frame/Admin.svelte')).default : App, { target });
  keepNodes(nodes);
  if (!import.meta.env.DEV) standBy('/sw.js');
}

// In a browser that is too old, `public/theme.js` shows a notice instead.
if (!document.documentElement.hasAttribute('data-too-old')) void start();
