//! The browser's part of `tests/failover`: buys tickets at a name with three addresses while the machine at the first
//! one is lost, and prints the delays. It asks the test for each fault with a line on its standard output.
import assert from 'node:assert/strict';
import { createInterface } from 'node:readline';
import { chromium } from 'playwright-core';
import { DESK, fillIn, pay, reachPaymentPage, state, takeBest, visitor } from './visitor.mjs';

const [showtime, lostAddress] = process.argv.slice(2);
const input = createInterface({ input: process.stdin });
const replies = input[Symbol.asyncIterator]();
/** Longer than a node keeps an idle connection open. */
const TYPING_MS = 7_000;

async function request(action) {
  console.log(action);
  await replies.next();
}

/** Runs a step, which must take less than `limit` seconds, and prints how long it took. */
async function timed(name, limit, step) {
  const began = performance.now();
  await step();
  const seconds = (performance.now() - began) / 1_000;
  console.log(`${name}: ${seconds.toFixed(1)} s`);
  assert.ok(seconds < limit, `${name} may take ${limit} s`);
}

/** Opens the performance, and returns the address that answered. */
async function open(page) {
  const response = await page.goto(showtime, { timeout: 200_000 });
  await page.getByRole('button', { name: /^Find best/ }).waitFor();
  return (await response.serverAddr()).ipAddress;
}

async function toCheckout(page) {
  await takeBest(page);
  await fillIn(page);
}

async function toPayment(page) {
  await page.getByRole('button', { name: /^Pay/ }).click();
  await reachPaymentPage(page);
}

async function toTickets(page) {
  await pay(page);
  await state(page, 'paid');
}

/** A buyer at checkout who has so far talked only to the machine that will be lost. */
async function buyerAtCheckout(page) {
  assert.equal(await open(page), lostAddress);
  await page.evaluate(() => navigator.serviceWorker.ready);
  await toCheckout(page);
}

/** Has the browser open as many connections as it will, as it has after loading a page. */
const openConnections = (page) =>
  page.evaluate(() =>
    Promise.all(Array.from({ length: 24 }, () => fetch('/healthz', { cache: 'no-store' }))).then(() => 0),
  );

async function finish(page, name, limit) {
  await timed(`${name}, to the payment page`, limit, () => toPayment(page));
  await timed(`${name}, from paying to the tickets`, 20, () => toTickets(page));
}

const scenarios = {
  async 'no fault'(page, name) {
    await timed(`${name}, first page`, 10, () => open(page));
    await toCheckout(page);
    await finish(page, name, 10);
  },

  async 'new visitor'(page, name) {
    await request('unplug');
    await timed(`${name}, first page`, 10, async () => assert.notEqual(await open(page), lostAddress));
    await toCheckout(page);
    await finish(page, name, 5);
  },

  async 'buyer who was typing'(page, name) {
    await buyerAtCheckout(page);
    await page.waitForTimeout(TYPING_MS);
    await request('unplug');
    await finish(page, name, 8);
  },

  async 'buyer with open connections'(page, name) {
    await buyerAtCheckout(page);
    await openConnections(page);
    await request('unplug');
    await finish(page, name, 14);
  },

  async 'buyer with open connections who reloads'(page, name) {
    await buyerAtCheckout(page);
    await openConnections(page);
    await request('unplug');
    await timed(`${name}, checkout`, 14, async () => {
      await page.reload();
      await page.getByRole('heading', { name: 'Checkout' }).waitFor();
    });
  },

  async 'buyer on a node that is cut off from the others'(page, name) {
    await buyerAtCheckout(page);
    await openConnections(page);
    await request('cut');
    await finish(page, name, 12);
  },
};

/** Chromium used to try a name's addresses one after the other, each until the operating system gave up. */
async function withoutHappyEyeballs(page, name) {
  await request('unplug');
  await timed(`${name}, first answer`, 200, () => page.goto(new URL('/healthz', showtime).href, { timeout: 200_000 }));
}

async function run(name, scenario, flags = []) {
  await request('mend');
  // The test has checked the certificate against Pebble's root, which this browser does not know.
  const args = [
    '--no-sandbox',
    '--disable-dev-shm-usage',
    '--disable-gpu',
    '--no-proxy-server',
    '--ignore-certificate-errors',
    ...flags,
  ];
  const browser = await chromium.launch({
    executablePath: process.env.CHROMIUM ?? '/usr/bin/chromium-headless-shell',
    args,
  });
  try {
    await scenario(await visitor(DESK, browser), name);
  } finally {
    await browser.close();
  }
}

for (const [name, scenario] of Object.entries(scenarios)) await run(name, scenario);
await run('new visitor without Happy Eyeballs', withoutHappyEyeballs, ['--disable-features=HappyEyeballsV2']);
input.close();
