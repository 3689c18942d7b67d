//! After an upgrade, the nodes no longer have the scripts that an open page asks for. The page then reloads, once.
import { visit } from '$lib/api/storage';
import { here, isLeaving, routeOf } from './router.svelte';

const RELOADED = 'usher.reloaded';
const mainScript = (html: string) => /<script type="module"[^>]* src="([^"]+)"/.exec(html)?.[1];
/** A reload would cancel the way to another page, or interrupt the checkout, which has loaded all it needs. */
const mayReload = () => !isLeaving() && !['checkout', 'basket'].includes(routeOf(here.path).page);

/** A failed import proves nothing: the network may be down, and Firefox and Safari cancel imports on leaving a page. */
export async function reloadIfUpgraded(): Promise<void> {
  const own = mainScript(document.head.innerHTML);
  if (!own || !mayReload()) return;
  const html = await fetch(location.pathname, { cache: 'no-store' })
    .then((response) => (response.ok ? response.text() : ''))
    .catch(() => '');
  const served = mainScript(html);
  if (!served || served === own || !mayReload() || visit.get(RELOADED) === own) return;
  // Without a note for the next page, nodes with different builds could keep it reloading.
  if (visit.set(RELOADED, own)) location.reload();
}
