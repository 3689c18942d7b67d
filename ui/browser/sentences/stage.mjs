// What the tests of the shop's sentences share: a house, its surfaces, and the check that no value lacks a test.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { api, letters, until } from '../demo.mjs';
import { PHONE, visitor } from '../visitor.mjs';
import { originOf, pageWith } from '../website.mjs';

const { schemas } = JSON.parse(readFileSync(new URL('../../../api/openapi.json', import.meta.url), 'utf8')).components;
export const euros = (amount) => ({ amount: amount * 100, currency: 'EUR' });
export const inHours = (hours) => new Date(Date.now() + hours * 3_600_000).toISOString();
export const button = (within, name) => within.getByRole('button', { name, exact: true });
export const says = (within, text) =>
  within.getByText(text, { exact: true }).filter({ visible: true }).first().waitFor();

/** One scenario for each value of an enumeration in the API's document, and one that fails if a value has no case. */
export function scenariosFor(name, cases, play) {
  const each = Object.entries(cases).map(([value, one]) => [`sentences: ${name} is ${value}.`, () => play(value, one)]);
  const isComplete = () => assert.deepEqual(Object.keys(cases).sort(), [...schemas[name].enum].sort());
  return Object.fromEntries([[`sentences: every ${name} has a test`, isComplete], ...each]);
}

/** A new house on `cluster` with one performance of 20 seats at €20, and a website with its widget. */
export async function stage(demo, cluster = demo, eventDetails = {}) {
  const { id, key } = await api(cluster, 'POST', '/api/v1/organizations', { name: 'Corn Exchange' });
  const call = (method, path, body) => api({ ...cluster, key }, method, `/api/v1${path}`, body);
  const address = { address: 'Test 1', city: 'Vienna', country: 'AT', zone: 'Europe/Vienna' };
  const venue = await call('POST', '/venues', { name: 'Corn Hall', ...address });
  const sections = [{ name: 'Stalls', rows: 2, seats: 10, categories: [{ category: 'Stalls' }] }];
  const plan = await call('POST', `/venues/${venue.id}/plans/generate`, { name: 'Main house', sections });
  const event = await call('POST', '/events', { title: 'The Salt Wedding', state: 'published', ...eventDetails });
  const tier = { id: 'stalls', name: 'Stalls', categories: ['Stalls'] };
  async function addDate(day, price) {
    const body = { plan: plan.id, starts_at: `2099-01-${day}T18:30:00Z`, state: 'on_sale', max_places_per_order: 20 };
    return (await call('POST', `/events/${event.id}/showtimes`, { ...body, price_tiers: [{ ...tier, price }] })).id;
  }
  const showtime = await addDate(13, euros(20));
  await call('PUT', `/organizations/${id}/sites`, { origins: [originOf('corn')] });
  const code = `<script src="${cluster.url}/widget.js" async></script><usher-tickets event="${event.id}"></usher-tickets>`;
  const email = `ada.${id.slice(-10).toLowerCase()}@example.org`;
  return {
    organization: id,
    cluster,
    call,
    tier,
    event: event.id,
    showtime,
    addDate,
    buyer: { name: 'Ada Lovelace', email, language: 'en' },
    page: await visitor(PHONE),
    website: `${await pageWith(demo, code, { site: 'corn' })}${cluster === demo ? '' : '?no-policy'}`,
    change: (details) => call('PATCH', `/showtimes/${showtime}`, details),
    hold: (quantity, date = showtime) => call('POST', `/showtimes/${date}/holds`, { best_available: { quantity } }),
  };
}

/** Puts two seats into the widget's basket, and returns their hold with its token. */
export async function holdInWidget({ page, website, showtime }) {
  await page.goto(website);
  await page.locator('[data-status=live]').waitFor({ state: 'attached' });
  await page.getByRole('button', { name: /^Find best/ }).click();
  await button(page, 'Add to basket').click();
  await button(page, 'Checkout').waitFor();
  const stored = (key) => JSON.parse(localStorage.getItem(key))?.hold;
  return until('the widget has the hold', () => page.evaluate(stored, `usher.widget.basket.${showtime}`));
}

/** Waits until the buyer's newest e-mail that is still true has this subject and text. Without `expected`, there is none. */
export async function lastEmailSays({ cluster, buyer }, expected = /^$/) {
  await until('the e-mail says so', async () => {
    const newest = (await letters(cluster, buyer.email)).findLast(({ subject }) => subject);
    assert.match(newest ? `${newest.subject} ${newest.text}`.replaceAll(/\s+/g, ' ') : '', expected);
    return true;
  });
}
