//! A visitor with a browser of their own: a phone, a desk, a keyboard; and what visitors do on the way to a ticket.
import { AsyncLocalStorage } from 'node:async_hooks';
import { existsSync, readFileSync } from 'node:fs';
import { chromium } from 'playwright-core';

export const PHONE = { viewport: { width: 390, height: 780 }, hasTouch: true, colorScheme: 'dark', locale: 'en-GB', timezoneId: 'Europe/Vienna' };
export const DESK = { viewport: { width: 1280, height: 860 }, colorScheme: 'light', locale: 'en-GB', timezoneId: 'Europe/Vienna' };

const flags = ['--no-sandbox', '--disable-dev-shm-usage'];
/** Pages in scenarios live too briefly for optimising compilers, helper threads and spare processes to pay off. Not for benchmarks. */
export const saveProcessorTime = () => flags.push('--js-flags=--max-opt=1 --single-threaded --min-semi-space-size=16', '--disable-gpu', '--in-process-gpu', '--renderer-process-limit=1');
const launch = (...more) => chromium.launch({ executablePath: process.env.CHROMIUM ?? ['/usr/bin/chromium', '/usr/bin/chromium-headless-shell'].find(existsSync), args: [...flags, ...more] });
let browser;
export const open = async () => (browser = browser?.isConnected() ? browser : await launch());
/** The browser of somebody who has set text to be twice as large. */
export const openLarge = () => launch('--blink-settings=defaultFontSize=32');
export const close = async () => {
  await browser?.close();
  browser = undefined;
};

/** The windows that a scenario opened, so that those of others stay when it ends. */
export const scene = new AsyncLocalStorage();
/** Marks a scenario that has the demo to itself: it changes what all see, looks at the newest of all, or takes nodes away. */
export const alone = (run) => Object.assign(run, { alone: true });

/** A page in a window of its own, of the browser that most have or of another; what the page complains of is kept. */
export async function visitor(options = DESK, browser = undefined) {
  const context = await (browser ?? (await open())).newContext({ reducedMotion: 'reduce', ...options });
  scene.getStore()?.push(context);
  context.setDefaultTimeout(30_000);
  const page = await context.newPage();
  page.complaints = [];
  page.on('pageerror', (error) => page.complaints.push(String(error)));
  // What could not be loaded is no complaint of the page's; Chromium has words of its own for the service worker's script.
  page.on('console', (message) => message.type() === 'error' && !/Failed to load resource|WebSocket connection|ERR_|when fetching the script/.test(message.text()) && page.complaints.push(message.text()));
  return page;
}

const axe = readFileSync(new URL('../node_modules/axe-core/axe.min.js', import.meta.url), 'utf8');
/** What axe finds, in words: everything on buyers' pages, and what is serious or critical on staff pages. */
export async function barriers(page) {
  const isStaff = new URL(page.url()).pathname.startsWith('/admin');
  // A page has no main heading while it loads, so that rule of axe is replaced by waiting for one.
  if (!isStaff) await page.getByRole('heading', { level: 1 }).first().waitFor({ state: 'attached' });
  // The content security policy does not apply to scripts that the debugger runs.
  if (!(await page.evaluate(() => 'axe' in window))) await page.evaluate(axe);
  const violations = await page.evaluate(async (isStaff) => {
    // All findings of a rule have the rule's impact, so rules whose findings would be ignored need not run.
    const ignored = window.axe._audit.rules.filter(({ impact }) => isStaff && ['minor', 'moderate'].includes(impact)).map(({ id }) => id);
    const rules = Object.fromEntries(['page-has-heading-one', ...ignored].map((id) => [id, { enabled: false }]));
    return (await window.axe.run(document, { resultTypes: ['violations'], rules })).violations;
  }, isStaff);
  return violations.filter((v) => !isStaff || ['serious', 'critical'].includes(v.impact)).map((v) => `${v.id}: ${v.nodes.map((n) => n.target.join(' ')).slice(0, 3).join(' | ')}`);
}

/** How much wider than the window a page is, and because of what. */
export const tooWide = (page) => page.evaluate(() => {
  const wide = document.documentElement.scrollWidth - innerWidth;
  const over = [...document.querySelectorAll('main *, .top *, .foot *')].filter((e) => e.getBoundingClientRect().right > innerWidth + 1).slice(0, 4);
  return wide <= 0 ? '' : `${wide} px: ${over.map((e) => `${e.tagName} ${e.className}`).join(', ')}`;
});

export const live = (page) => page.locator(':is(.pick, .map .status)[data-status=live]').waitFor();

/** Says who one is, and goes to the payment page. */
export async function fillIn(page, name = 'Ada Lovelace', email = 'ada@example.org') {
  await page.getByLabel('Name', { exact: true }).fill(name);
  await page.getByRole('textbox', { name: 'E-mail' }).fill(email);
}
/** Unfolds offers in the basket, by words of their titles. */
export async function openOffers(page, ...titles) {
  for (const hasText of titles) await page.locator('[data-offer] > summary', { hasText }).click();
}
/** The id of the first hold in the basket. */
export const holdInBasket = (page) => page.locator('[data-hold]').first().getAttribute('data-hold');
/** If the provider takes over two seconds to create its page, the buyer is shown the order, which then links to it. */
export async function reachPaymentPage(page) {
  const [number, link] = [page.locator('input[name=number]'), page.locator('a.button.main[href*="/pay/"]:visible')];
  await number.or(link).first().waitFor();
  // This fails if the page is already being left.
  await link.evaluateAll((links) => links[0]?.click()).catch(() => undefined);
  await number.waitFor();
}
export async function pay(page, card = '4242 4242 4242 4242') {
  await reachPaymentPage(page);
  await page.locator('input[name=number]').fill(card);
  await page.locator('button').first().click();
}
export const state = (page, of) => page.locator(`h1[data-state=${of}]`).waitFor({ timeout: 30_000 });

/** On a phone, goes on from "Who's coming?" to the plan. */
export async function showPlan(page) {
  await page.locator('.pick').waitFor();
  const button = page.locator('.to-plan');
  if (await button.isVisible()) await button.click();
}
/** On a phone, goes back from the plan to "Who's coming?", which also has the promo code. */
export async function showParty(page) {
  await page.locator('.pick').waitFor();
  const button = page.locator('.pick .party');
  if (await button.isVisible()) await button.click();
}
/** Says how many are coming with a ticket type, by default the first. */
export async function setParty(page, count, type = undefined) {
  await showParty(page);
  const stepper = type ? page.getByRole('group', { name: type }) : page.locator('.pick-who .stepper').first();
  const by = count - Number(await stepper.locator('output').textContent());
  for (let i = 0; i < Math.abs(by); i++) await stepper.getByRole('button').nth(Number(by > 0)).click();
}
export async function findBest(page, name = /^Find best/) {
  await showPlan(page);
  await page.getByRole('button', { name }).click();
}
export const addToBasket = (page, name = /^(Add to|Update|Go to) basket$/) => page.getByRole('complementary').getByRole('button', { name }).click();
/** Has the best seats proposed, and goes to the basket with them. */
export async function takeBest(page, words = {}) {
  await findBest(page, words.best);
  await addToBasket(page, words.hold);
}
/** Shows the house as a list. */
export async function openList(page, name = 'List') {
  await showPlan(page);
  // The page remembers the list through Back and a reload.
  if (!(await page.locator('.pick.listed').count())) await page.getByRole('button', { name, exact: true }).click();
}

/** Chooses so many more seats from the list by their names alone, for as many people. */
export async function chooseFromList(page, count) {
  await setParty(page, count + (await page.locator('[data-chosen] li').count()));
  await showPlan(page);
  const grid = page.getByRole('grid');
  if (!(await grid.isVisible())) await openList(page);
  await grid.waitFor();
  for (let i = 0; i < count; i++) await grid.getByRole('gridcell', { name: /available/, selected: false }).first().click();
}

/** From a showtime to a paid order, by the shortest way. */
export async function buy(page, url, showtime, quantity = 2) {
  await page.goto(`${url}/s/${showtime}`);
  if (quantity > 2) await setParty(page, quantity);
  await takeBest(page);
  await fillIn(page);
  await page.getByRole('button', { name: /^Pay/ }).click();
  await pay(page);
  await state(page, 'paid');
}
