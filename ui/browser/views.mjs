//! Accessibility and width of a page on a desktop and on two phones. A scenario runs once, on the smallest phone, and
//! switches the open page to each view: loading it again for each one costs several times as much.
import assert from 'node:assert/strict';
import { until } from './demo.mjs';
import { barriers, DESK, PHONE, tooWide } from './visitor.mjs';

/** Options for `visitor`. Touch is off because `checkAllViews` could not override Playwright's own emulation. */
export const SMALL_PHONE = { ...DESK, viewport: { width: 320, height: 640 } };
/** The scenario continues in the last one. */
const VIEWS = { desktop: DESK, 'dark phone': PHONE, 'small phone': { ...SMALL_PHONE, hasTouch: true } };

/**
 * The emulation of touch lasts as long as the session that asked for it. With touch turned off, Chromium reports no
 * pointer at all, so styles for `(pointer: fine)` or `(hover: hover)` would not apply in the desktop view.
 */
const sessions = new WeakMap();

async function switchTo(page, { viewport, colorScheme, hasTouch = false }) {
  if (!sessions.has(page)) sessions.set(page, await page.context().newCDPSession(page));
  await page.setViewportSize(viewport);
  await page.emulateMedia({ colorScheme });
  await sessions.get(page).send('Emulation.setTouchEmulationEnabled', { enabled: hasTouch });
  const pointer = hasTouch ? '(pointer: coarse)' : '(not (pointer: coarse))';
  const query = `(width: ${viewport.width}px) and (prefers-color-scheme: ${colorScheme}) and ${pointer}`;
  await page.waitForFunction((query) => {
    // Colours in the middle of a transition would be measured with the wrong contrast.
    const isChanging = document.getAnimations().some((animation) => animation instanceof CSSTransition);
    return matchMedia(query).matches && !isChanging;
  }, query);
}

/** Fails if axe finds a barrier, or the page is wider than its window, in any view. */
export async function checkAllViews(page, what) {
  for (const [name, view] of Object.entries(VIEWS)) {
    await switchTo(page, view);
    // Canvases and charts follow a new width one frame later.
    await until(`${what}, ${name}: it fits`, async () => {
      assert.equal(await tooWide(page), '');
      return true;
    });
    assert.deepEqual(await barriers(page), [], `${what}, ${name}`);
    const folder = process.env.USHER_UI_SHOTS;
    if (folder) await page.screenshot({ path: `${folder}/${what.replaceAll('/', '_')}-${name}.png`, fullPage: true });
  }
}
