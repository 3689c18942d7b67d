//! Where the program begins: loads the words of the visitor's language, then shows the page.
import { mount } from 'svelte';
import './app.css';
import App from './App.svelte';
import { nodes, ownerAtFirst } from './api/client';
import { keepNodes } from './api/kept';
import { standBy, visit } from './api/storage';
import { loadWords } from './i18n/words.svelte';
import { wear } from './parts/brand.svelte';
import { followTranslation } from './parts/translated';
import { routeOf } from './router.svelte';

// A node with another build was asked for a piece of this one, during an upgrade: begin anew with that build, once. Not in
// checkout, which loads its pieces when it is entered, and not offline, where a reload could take a working door down.
addEventListener('vite:preloadError', (event) => {
  // Where the next page could not know of it, it would begin anew for ever.
  if (!navigator.onLine || location.pathname.startsWith('/c/') || visit.get('usher.reloaded') || !visit.set('usher.reloaded', '1')) return;
  event.preventDefault();
  location.reload();
});

followTranslation(document.body);
// In the house's own looks from the first moment, if the page brought them: nothing jumps.
await Promise.all([loadWords(), ownerAtFirst && wear(ownerAtFirst)]);
// Buyers load nothing of the pages for staff.
const staff = routeOf(location.pathname).page === 'admin';
mount(staff ? (await import('./admin/Admin.svelte')).default : App, { target: document.getElementById('app') as HTMLElement });
keepNodes(nodes);
if (!import.meta.env.DEV) standBy('/sw.js');
