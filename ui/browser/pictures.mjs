//! Writes the pictures of the README and the manual to `docs/images/`: `npm run pictures`, or for only some of them
//! `npm run pictures -- desk refund`. It starts a demo as the scenarios do, so `USHER_BIN`, `USHER_DEMO_TEMPLATE`,
//! `USHER_DEMO`, `USHER_PAGES` and `CHROMIUM` apply. What each picture shows is in `picture-scenes.mjs`.
import { writeFileSync } from 'node:fs';
import { signIn, startDemo } from './demo.mjs';
import { scenes } from './picture-scenes.mjs';
import { close, DESK, saveProcessorTime, visitor } from './visitor.mjs';

const FOLDER = new URL('../../docs/images/', import.meta.url);
/** Pages are laid out for a tablet, so that their text can still be read when a phone shrinks the picture. */
const WINDOW = { width: 900, height: 1800, scale: 1.2 };
const MARGIN_PX = 10;
const WEBP_QUALITY = 45;
/** Every version of a picture stays in the repository's history. */
const BYTES_MAX = 80 * 1024;

/** Waits until the page has loaded everything that it shows. */
async function settle(page) {
  await page.mouse.move(0, 0);
  await page.locator('.skeleton:visible').first().waitFor({ state: 'hidden' });
  await page.evaluate(() => document.fonts.ready);
  // Hidden pictures are loaded lazily, and so never complete.
  await page.waitForFunction(() => [...document.images].every((image) => image.complete || !image.checkVisibility()));
  await page.evaluate(() => {
    document.activeElement?.blur();
    scrollTo(0, 0);
    return new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn)));
  });
}

/** The rectangle from the first element to the last, over the width of the page without its menu. */
async function bandAround(page, parts) {
  const { x, width } = await page.getByRole('main').boundingBox();
  const [first, last] = await Promise.all([parts.at(0).boundingBox(), parts.at(-1).boundingBox()]);
  const y = Math.max(0, first.y - MARGIN_PX);
  const bottom = Math.min(page.viewportSize().height, last.y + last.height + MARGIN_PX);
  return { x, y, width, height: bottom - y };
}

async function clipOf(page, shown) {
  if (!shown) return { x: 0, y: 0, ...page.viewportSize() };
  return Array.isArray(shown) ? bandAround(page, shown) : shown.boundingBox();
}

/** Saves a part of the window as WebP, which Playwright's own screenshots do not offer. */
async function save(page, name, clip) {
  const session = await page.context().newCDPSession(page);
  const { data } = await session.send('Page.captureScreenshot', { format: 'webp', quality: WEBP_QUALITY, clip });
  const picture = Buffer.from(data, 'base64');
  if (picture.length > BYTES_MAX) throw new Error(`it has ${picture.length} bytes, more than ${BYTES_MAX}`);
  writeFileSync(new URL(`${name}.webp`, FOLDER), picture);
  console.log(`${name}.webp: ${picture.length} bytes`);
}

async function take(demo, name) {
  const { width, height, scale, isPublic, show } = { ...WINDOW, ...scenes[name] };
  const page = await visitor({ ...DESK, viewport: { width, height } });
  try {
    if (!isPublic) await signIn(demo, page);
    const shown = await show(page, demo);
    await settle(page);
    await save(page, name, { ...(await clipOf(page, shown)), scale });
  } finally {
    await page.context().close();
  }
}

const all = Object.keys(scenes);
const wanted = process.argv.slice(2);
const unknown = wanted.filter((name) => !all.includes(name));
if (unknown.length > 0) {
  console.error(`There is no picture ${unknown.join(', ')}. The pictures are: ${all.join(', ')}.`);
  process.exit(2);
}

saveProcessorTime();
const demo = await startDemo();
try {
  for (const name of all.filter((one) => wanted.length === 0 || wanted.includes(one))) {
    // Starting a demo takes long, so one failure does not stop the other pictures.
    await take(demo, name).catch((error) => {
      console.error(`${name}.webp was not made: ${error.message}`);
      process.exitCode = 1;
    });
  }
} finally {
  await close();
  await demo.stop();
}
