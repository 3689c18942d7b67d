//! Writes the pictures of the README and the manual to `docs/images/`: `npm run pictures`, or for only some of them
//! `npm run pictures -- desk refund`. It starts a demo as the scenarios do, so `USHER_BIN`, `USHER_DEMO_TEMPLATE`,
//! `USHER_DEMO`, `USHER_PAGES` and `CHROMIUM` apply. What each picture shows is in `picture-scenes.mjs`.
import { writeFileSync } from 'node:fs';
import { signIn, startDemo } from './demo.mjs';
import { scenes } from './picture-scenes.mjs';
import { close, DESK, saveProcessorTime, visitor } from './visitor.mjs';

const FOLDER = new URL('../../docs/images/', import.meta.url);
/** Pages are laid out for a tablet, so that their text can still be read when a phone shrinks the picture. */
const WINDOW = { width: 900, height: 1800, scale: 1.2, margin: 10 };
const WEBP_QUALITY = 45;
/** Every version of a picture stays in the repository's history. */
const BYTES_MAX = 80 * 1024;
/** The pages show the time of day, so a new demo starts at one when a house is open, before tonight's play. */
const TIME_OF_DAY = '17:30';

/** Starts a demo under Debian's libfaketime. The browser must not inherit it, because it makes Chromium very slow. */
async function startDemoAt(plainTime) {
  const now = Temporal.Now.zonedDateTimeISO(DESK.timezoneId);
  const seconds = Math.round(now.until(now.withPlainTime(plainTime)).total('seconds'));
  Object.assign(process.env, {
    LD_PRELOAD: '/usr/$LIB/faketime/libfaketimeMT.so.1',
    FAKETIME: seconds < 0 ? String(seconds) : `+${seconds}`,
    FAKETIME_DONT_FAKE_MONOTONIC: '1',
    // Under libfaketime, jemalloc's background thread can spin.
    _RJEM_MALLOC_CONF: 'background_thread:false',
  });
  const demo = await startDemo();
  delete process.env.LD_PRELOAD;
  return demo;
}

/** The time on the demo's clock. */
const timeOf = async (demo) => new Date((await fetch(`${demo.url}/healthz`)).headers.get('date'));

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
async function bandAround(page, parts, margin) {
  const { x, width } = await page.getByRole('main').boundingBox();
  const [first, last] = await Promise.all([parts.at(0).boundingBox(), parts.at(-1).boundingBox()]);
  const y = Math.max(0, first.y - margin);
  const bottom = Math.min(page.viewportSize().height, last.y + last.height + margin);
  return { x, y, width, height: bottom - y };
}

async function clipOf(page, shown, margin) {
  if (!shown) return { x: 0, y: 0, ...page.viewportSize() };
  return Array.isArray(shown) ? bandAround(page, shown, margin) : shown.boundingBox();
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
  const { width, height, scale, margin, isPublic, show } = { ...WINDOW, ...scenes[name] };
  const page = await visitor({ ...DESK, viewport: { width, height } });
  try {
    demo.now = await timeOf(demo);
    await page.clock.setSystemTime(demo.now);
    if (!isPublic) await signIn(demo, page);
    const shown = await show(page, demo);
    await settle(page);
    await save(page, name, { ...(await clipOf(page, shown, margin)), scale });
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
// A template was seeded by the real clock, so its copy has to keep that.
const demo = await (process.env.USHER_DEMO_TEMPLATE ? startDemo() : startDemoAt(TIME_OF_DAY));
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
