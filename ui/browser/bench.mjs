//! How fast the pages are, on this machine: `npm run bench [-- load|house|frames|pixels|proof|editor [SEATS]]`, best with USHER_BIN=…/target/dist/usher and nothing else running.
//! - load: on a slow phone (150 ms, 1.6 Mbit/s, a quarter of the processor) the programme: largest paint, list to be seen, what
//!   jumps; and the seat map of a theatre, from its address until it is live
//! - house: a house of 60,000 seats until it is drawn; from a click on a seat to its mark; what it takes
//! - frames: a house of 20,000 and one of 60,000 seats dragged while so many seats change a second, the latter also on a phone
//!   (twice the pixels, a quarter of the processor); and what it takes of the processor while nobody touches it
//! - pixels: from asking for a seat until every map shows it, drawn
//! - proof: one try of a proof of work, here and on a slow phone (a quarter of the processor)
//! - editor: selecting, painting, moving, panning and zooming in a seating plan of 5,000 seats
import { editor } from './bench-editor.mjs';
import { api, houseOf, showtimeLike, startDemo } from './demo.mjs';
import { close, DESK, live, visitor } from './visitor.mjs';

const LOADS = 5;
const CHANGES_PER_S = 1_000;
/** Seats that are asked for at once. */
const TOGETHER = 10;
const HOLDS = 60;
const DRAG_MS = 6_000;
const CLICKS = 60;
const PROOFS = 20;

const demo = await startDemo();
const at = (times, share) => [...times].sort((a, b) => a - b)[Math.min(times.length - 1, Math.floor(times.length * share))];
const ms = (time) => `${time.toFixed(time < 100 ? 1 : 0)} ms`;

/** Notes in `window.seen` when something is first in the page and drawn. */
const noteSeen = (page, selector) => page.addInitScript((selector) => {
  new MutationObserver((_, observer) => {
    if (!document.querySelector(selector)) return;
    observer.disconnect();
    requestAnimationFrame(() => { window.seen = performance.now(); });
  }).observe(document, { attributes: true, childList: true, subtree: true });
}, selector);

async function slowPhone() {
  const page = await visitor({ ...DESK, viewport: { width: 390, height: 780 } });
  const chrome = await page.context().newCDPSession(page);
  await chrome.send('Network.enable');
  await chrome.send('Network.emulateNetworkConditions', { offline: false, latency: 150, downloadThroughput: 200_000, uploadThroughput: 200_000 });
  await chrome.send('Emulation.setCPUThrottlingRate', { rate: 4 });
  return page;
}

async function load() {
  const [paints, lists, jumps, maps] = [[], [], [], []];
  const { id } = await showtimeLike(demo, 'Theater am Ufer');
  for (let i = 0; i < LOADS; i++) {
    const page = await slowPhone();
    await page.addInitScript(() => {
      [window.paint, window.jumped] = [0, 0];
      new PerformanceObserver((list) => { for (const entry of list.getEntries()) window.paint = entry.startTime; }).observe({ type: 'largest-contentful-paint', buffered: true });
      new PerformanceObserver((list) => { for (const entry of list.getEntries()) window.jumped += entry.value; }).observe({ type: 'layout-shift', buffered: true });
    });
    await noteSeen(page, '.event');
    await page.goto(`${demo.url}/`, { waitUntil: 'networkidle' });
    await page.waitForFunction(() => window.seen);
    const seen = await page.evaluate(() => [window.paint, window.seen, window.jumped]);
    [paints, lists, jumps].forEach((of, i) => of.push(seen[i]));
    await page.context().close();
    const other = await slowPhone();
    await noteSeen(other, '.pick[data-status=live]');
    await other.goto(`${demo.url}/s/${id}`);
    await other.waitForFunction(() => window.seen);
    maps.push(await other.evaluate(() => window.seen));
    await other.context().close();
  }
  console.log(`load    largest paint ${ms(at(paints, 0.5))}, list ${ms(at(lists, 0.5))}, layout shift ${at(jumps, 0.5).toFixed(3)}, live seat map ${ms(at(maps, 0.5))}: medians of ${LOADS}`);
}

async function house(seats) {
  const showtime = await houseOf(demo, seats);
  const [drawn, taps] = [[], []];
  let heap = 0;
  for (let i = 0; i < LOADS; i++) {
    const page = await visitor(DESK);
    await noteSeen(page, '.pick[data-status=live]');
    await page.goto(`${demo.url}/s/${showtime}`);
    await page.waitForFunction(() => window.seen);
    // The plan is often there before the page runs, whose first question is whether the cluster sells.
    drawn.push(await page.evaluate(() => {
      const entry = (end) => performance.getEntriesByType('resource').find((one) => one.name.endsWith(end));
      return window.seen - Math.max(entry('/geometry').responseEnd, entry('/readyz').startTime);
    }));
    if (i === LOADS - 1) {
      const painted = () => page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));
      const box = await page.locator('[data-map]').boundingBox();
      for (let k = 0; k < 8; k++) await page.getByRole('button', { name: 'Zoom in' }).click();
      await painted();
      // From the click to the next paint, as browsers measure it, in steps of 8 ms; what is faster than 16 they do not tell.
      await page.evaluate(() => {
        window.taps = [];
        new PerformanceObserver((list) => window.taps.push(...list.getEntries().filter((one) => one.name === 'pointerup').map((one) => one.duration))).observe({ type: 'event', durationThreshold: 16 });
      });
      for (let k = 0; k < CLICKS; k++) {
        await page.mouse.click(box.x + box.width / 2, box.y + box.height / 2);
        await painted();
      }
      taps.push(...(await page.evaluate(() => window.taps)));
      const chrome = await page.context().newCDPSession(page);
      await chrome.send('HeapProfiler.collectGarbage');
      heap = (await chrome.send('Runtime.getHeapUsage')).usedSize;
    }
    await page.context().close();
  }
  const packed = await fetch(`${demo.url}/api/v1/showtimes/${showtime}/seats`, { headers: { accept: 'application/vnd.usher.seats', 'accept-encoding': 'gzip' } });
  while (taps.length < CLICKS) taps.push(16);
  console.log(`house   ${seats} seats: from the plan to the drawn map ${ms(at(drawn, 0.5))}, from a click to the mark p95 ${ms(at(taps, 0.95))}, ${Math.round(heap / 1e6)} MB of scripts' memory, ${packed.headers.get('content-length') ?? '?'} bytes of states`);
}

/** Seats held all over the house until told to stop; answers how many. */
function storm(showtime, seats) {
  let [going, held] = [true, 0];
  const ask = async () => {
    while (going) {
      const began = performance.now();
      const seat = () => Math.floor(Math.random() * seats);
      const places = new Set(Array.from({ length: TOGETHER }, seat));
      const body = JSON.stringify({ places: [...places].map((seat) => `r${Math.floor(seat / 200)}s${seat % 200}`) });
      const headers = { 'content-type': 'application/json', 'idempotency-key': crypto.randomUUID() };
      const answer = await fetch(`${demo.url}/api/v1/showtimes/${showtime}/holds`, { method: 'POST', headers, body });
      held += answer.status === 201 ? places.size : 0;
      await answer.arrayBuffer();
      await new Promise((go) => setTimeout(go, Math.max(0, (10_000 * TOGETHER) / CHANGES_PER_S - (performance.now() - began))));
    }
  };
  const all = Promise.all(Array.from({ length: 10 }, ask));
  return async () => { going = false; await all; return held; };
}

/** `way`: `dragged`, `phone` (dragged on one), or `still`. */
async function frames(seats, way) {
  const showtime = await houseOf(demo, seats);
  const page = await visitor(way === 'phone' ? { ...DESK, viewport: { width: 390, height: 780 }, deviceScaleFactor: 2 } : DESK);
  const chrome = await page.context().newCDPSession(page);
  await page.goto(`${demo.url}/s/${showtime}`);
  await live(page);
  await page.locator('[data-map]').scrollIntoViewIfNeeded();
  if (way === 'phone') await chrome.send('Emulation.setCPUThrottlingRate', { rate: 4 });
  const box = await page.locator('[data-map]').boundingBox();
  const [x, y] = [box.x + box.width / 2, box.y + box.height / 2];
  const stop = storm(showtime, seats);
  await chrome.send('Performance.enable');
  /** Seconds that the page's own thread was busy. */
  const busy = async () => (await chrome.send('Performance.getMetrics')).metrics.find((one) => one.name === 'TaskDuration').value;
  await page.evaluate(() => {
    window.frames = [];
    let last = performance.now();
    const next = (now) => { window.frames.push(now - last); last = now; window.asked = requestAnimationFrame(next); };
    window.asked = requestAnimationFrame(next);
  });
  const [began, before] = [performance.now(), await busy()];
  if (way === 'still') await new Promise((go) => setTimeout(go, DRAG_MS));
  else {
    await page.mouse.move(x, y);
    for (let i = 0; i < 4; i++) await page.mouse.wheel(0, -240);
    await page.mouse.down();
    for (let i = 0; performance.now() - began < DRAG_MS; i++) await page.mouse.move(x + (box.width / 4) * Math.sin(i / 20), y + 150 * Math.cos(i / 31));
    await page.mouse.up();
  }
  const took = (await busy()) - before;
  const times = await page.evaluate(() => { cancelAnimationFrame(window.asked); return window.frames; });
  const held = await stop();
  console.log(`frames  ${seats} seats, ${way}: p50 ${ms(at(times, 0.5))}, p95 ${ms(at(times, 0.95))} of ${times.length} frames, ${ms((took * 1_000) / times.length)} of the processor each, ${Math.round((held * 1_000) / DRAG_MS)} changes/s meanwhile`);
  await page.context().close();
}

async function pixels() {
  const { id } = await showtimeLike(demo, 'Theater am Ufer');
  const page = await visitor(DESK);
  await page.goto(`${demo.url}/s/${id}`);
  await live(page);
  const times = [];
  for (let i = 0; i < HOLDS; i++) {
    times.push(await page.evaluate(async (showtime) => {
      const canvas = document.querySelector('[data-map]');
      const look = () => {
        const { data } = canvas.getContext('2d').getImageData(0, 0, canvas.width, canvas.height);
        return new Uint32Array(data.buffer).reduce((sum, pixel, at) => (Math.imul(sum, 31) + (pixel ^ at)) | 0, 0);
      };
      const frame = () => new Promise(requestAnimationFrame);
      const before = look();
      const began = performance.now();
      const headers = { 'content-type': 'application/json', 'idempotency-key': crypto.randomUUID() };
      const asked = fetch(`/api/v1/showtimes/${showtime}/holds`, { method: 'POST', headers, body: '{"best_available":{"quantity":1}}' });
      do await frame(); while (look() === before && performance.now() - began < 5_000);
      const took = performance.now() - began;
      await asked;
      return took;
    }, id));
  }
  console.log(`pixels  from asking for a seat to the drawn map: p50 ${ms(at(times, 0.5))}, p95 ${ms(at(times, 0.95))} of ${HOLDS}`);
  await page.context().close();
}

/** Chromium slows down only the page's own thread, and cryptography runs on another. So this measures at full speed and multiplies. */
async function proof() {
  const id = await houseOf(demo, 200);
  await api(demo, 'PUT', `/api/v1/showtimes/${id}/queue/settings`, { enabled: true, paused: true, proof: 'normal', per_address: 1_000 });
  const solved = [];
  for (let i = 0; i < PROOFS; i++) {
    const page = await visitor(DESK);
    const proved = page.waitForRequest((request) => 'x-altcha' in request.headers(), { timeout: 120_000 });
    await page.goto(`${demo.url}/q/${id}`);
    solved.push(JSON.parse(atob((await proved).headers()['x-altcha'])).solution);
    await page.context().close();
  }
  const [tries, took] = [solved.reduce((sum, { counter }) => sum + counter + 1, 0), solved.reduce((sum, { time }) => sum + time, 0)];
  console.log(`proof   a try takes ${ms(took / tries)} here and ${ms((4 * took) / tries)} on a slow phone, over ${tries} tries`);
}

const wanted = process.argv[2] ?? '';
try {
  if ('load'.startsWith(wanted)) await load();
  if ('house'.startsWith(wanted)) await house(60_000);
  if ('frames'.startsWith(wanted)) for (const [seats, way] of [[20_000, 'dragged'], [60_000, 'dragged'], [60_000, 'phone'], [60_000, 'still']]) await frames(seats, way);
  if ('pixels'.startsWith(wanted)) await pixels();
  if ('proof'.startsWith(wanted)) await proof();
  if ('editor'.startsWith(wanted)) {
    const seats = Number(process.argv[3] ?? 5_000);
    for (const [what, times] of Object.entries(await editor(demo, seats))) console.log(`editor  ${seats} seats, ${what}: p50 ${ms(at(times, 0.5))}, p95 ${ms(at(times, 0.95))} of ${times.length}`);
  }
} finally {
  await close();
  await demo.stop();
}
