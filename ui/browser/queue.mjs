//! The waiting room: coming early and late, keeping a place, selling out, bots' checks, and staff at the controls.
import assert from 'node:assert/strict';
import { button, clean, clerk, look } from './clerk.mjs';
import { api, houseOf, letters, until } from './demo.mjs';
import { onThreeNodes } from './nodes.mjs';
import { alone, DESK, fillIn, live, pay, PHONE, state, takeBest, visitor } from './visitor.mjs';

/** A busy machine needs some seconds to load the seat page and choose seats, and the turn must outlast that. */
const TURN_SECONDS = 20;

const path = (id, rest = '') => `/api/v1/showtimes/${id}${rest}`;
const steer = (demo, id, settings) => api(demo, 'PUT', path(id, '/queue/settings'), { enabled: true, per_address: 1_000, ...settings });
const stage = (page, name) => page.locator(`h1[data-stage=${name}]`).waitFor();
const numberOf = (page) => page.locator('[data-number]').getAttribute('data-number');
const ticketOf = (page, id) => page.evaluate((name) => JSON.parse(localStorage.getItem(name)).ticket, `usher.queue.${id}`);
const openSale = (demo, id) => api(demo, 'PATCH', path(id), { on_sale_from: null });

/** A date with a queue whose sale opens in 20 minutes, known to every node. */
async function announced(demo, settings) {
  const showtime = await api(demo, 'PATCH', path(await houseOf(demo, 200)), { on_sale_from: new Date(Date.now() + 1_200_000).toISOString(), hold_ttl_seconds: 600 });
  await steer(demo, showtime.id, settings);
  for (const node of demo.currentUrls()) await api(demo, 'GET', path(showtime.id, '/queue?consistency=linearizable'), undefined, { node });
  return showtime;
}
/** So many others join. */
const crowd = (demo, id, count) => Promise.all(Array.from({ length: count }, () => api(demo, 'POST', path(id, '/queue/tickets'), { visitor: crypto.randomUUID() })));
/** Where the link that was e-mailed to somebody leads. */
const linkFor = (demo, email) => until('the link is written', async () => /\/q\/\S+/.exec((await letters(demo, email)).find((mail) => mail.to === email).text)[0], 30_000);

export const queues = (demo) => ({
  'queue: an early buyer is drawn, keeps the place in any tab or device, checks the draw and buys': onThreeNodes(async () => {
    const { id, event } = await announced(demo, { paused: true, proof: 'normal' });
    const page = await visitor(PHONE);
    await page.goto(`${demo.url}/e/${event}`);
    await page.locator(`.showtime a[href="/q/${id}"]`).tap();
    await stage(page, 'gathering');
    assert.match(await page.getByRole('timer').textContent(), /^(1\d|20):\d\d$/);
    await look(page, 'queue-gathering');
    await steer(demo, id, { paused: true });
    await crowd(demo, id, 40);
    const tab = await page.context().newPage();
    await tab.goto(`${demo.url}/s/${id}`);
    assert.equal(await numberOf(tab), '1');
    await tab.close();

    await openSale(demo, id);
    await page.reload();
    await stage(page, 'waiting');
    await page.getByText('The box office has paused the queue.').first().waitFor();
    const ahead = await page.locator('[data-ahead]').textContent();
    assert.ok((await page.title()).startsWith(`(${ahead}) `));
    await look(page, 'queue-waiting');
    const ticket = await ticketOf(page, id);
    const laptop = await visitor(DESK);
    await laptop.goto(`${demo.urls[1]}/q/${id}#${ticket}`);
    assert.deepEqual([await numberOf(laptop), await laptop.locator('[data-ahead]').textContent()], ['1', ahead]);
    await laptop.waitForURL((url) => !url.hash);

    await page.goto(`${demo.url}/q/${id}?draw`);
    await button(page, 'Repeat the draw').click();
    await page.getByText(`Number 1 gets place ${Number(ahead) + 1}, which is the place you were given.`).waitFor();
    await page.getByText('matches the fingerprint from before the draw').waitFor();
    await look(page, 'queue-draw');
    await page.getByLabel('The fingerprint you saw').fill('00');
    await button(page, 'Repeat the draw').click();
    await page.getByText('does not match').waitFor();

    await steer(demo, id, { pace: 6_000 });
    await live(laptop);
    await laptop.locator('[data-turn]').waitFor();
    await takeBest(laptop);
    await fillIn(laptop);
    await laptop.getByRole('button', { name: /^Pay/ }).click();
    await pay(laptop);
    await state(laptop, 'paid');
    assert.deepEqual([page.complaints, laptop.complaints], [[], []]);
  }),

  'queue: a turn that is over leads to the seats that are still held': async () => {
    const { id } = await announced(demo, { turn_seconds: TURN_SECONDS });
    await openSale(demo, id);
    const page = await visitor(PHONE);
    await page.goto(`${demo.url}/q/${id}`);
    await live(page);
    await takeBest(page);
    await page.waitForURL('**/basket');
    const headers = { 'x-queue-ticket': await ticketOf(page, id) };
    await until('the turn is over', async () => (await api(demo, 'GET', path(id, '/queue'), undefined, { more: headers })).ticket.state === 'lapsed', 30_000);
    await page.goto(`${demo.url}/q/${id}`);
    await stage(page, 'lapsed');
    await page.getByText('Tickets from €45').waitFor();
    await look(page, 'queue-lapsed');
    await page.getByRole('link', { name: 'Go to basket' }).click();
    await button(page, 'Pay €90.00').waitFor();
  },

  'queue: the seat page names the end of a turn only while it lasts': async () => {
    const { id } = await announced(demo, { turn_seconds: TURN_SECONDS });
    await openSale(demo, id);
    const page = await visitor(PHONE);
    await page.goto(`${demo.url}/q/${id}`);
    await page.locator('[data-turn]').waitFor();
    await page.locator('[data-turn]').waitFor({ state: 'detached' });
    assert.ok(page.url().endsWith(`/s/${id}`));
  },

  'queue: a latecomer lines up behind, becomes a member, and is offered the waitlist when it sells out': async () => {
    const { id } = await announced(demo, { pace: 1, members_code: 'FRIENDS' });
    await crowd(demo, id, 5);
    await openSale(demo, id);
    await until('the first is let in', async () => (await api(demo, 'GET', path(id, '/queue/settings'))).admitted);
    await steer(demo, id, { paused: true, members_code: 'FRIENDS' });
    const page = await visitor(PHONE);
    await page.goto(`${demo.url}/s/${id}`);
    await page.getByRole('heading', { name: 'Your place: 6' }).waitFor();
    await page.getByRole('status').filter({ hasText: 'People ahead of you: 4.' }).waitFor({ state: 'attached' });
    // A link from an e-mail does not make a second person of somebody who has a place.
    await api(demo, 'POST', path(id, '/queue/links'), { email: `late-${id}@example.org` });
    await page.goto(demo.url + (await linkFor(demo, `late-${id}@example.org`)));
    const first = await ticketOf(page, id);
    await page.getByLabel('Members’ code').fill('foes');
    await button(page, 'Move to the members’ line').tap();
    await page.getByText('That is not the members’ code.').waitFor();
    await page.getByLabel('Members’ code').fill('friends');
    await button(page, 'Move to the members’ line').tap();
    await page.locator('[data-line=members][data-number="1"]').waitFor();
    assert.equal((await api(demo, 'GET', path(id, '/queue?consistency=linearizable'), undefined, { more: { 'x-queue-ticket': first } })).ticket.line, 'members');

    await api(demo, 'POST', '/api/v1/blocks', { showtimes: [id], places: Array.from({ length: 200 }, (_, seat) => `r0s${seat}`) });
    await stage(page, 'sold_out');
    await look(page, 'queue-sold-out');
    await page.getByRole('link', { name: 'Join the waitlist' }).click();
    await page.waitForURL(`**/w/${id}`);
    assert.deepEqual(page.complaints, []);
  },

  'queue: a browser without cryptography joins by e-mail, and one without JavaScript on a plain page': async () => {
    const { id } = await announced(demo, { proof: 'normal' });
    const page = await visitor({ ...PHONE, locale: 'tr-TR' });
    await page.addInitScript(() => Object.defineProperty(crypto, 'subtle', { value: undefined }));
    await page.goto(`${demo.url}/q/${id}`);
    await stage(page, 'refused');
    await look(page, 'queue-by-mail');
    await page.locator('input[type=email]').fill(`old-${id}@example.org`);
    await button(page, 'Bana bağlantı gönder').click();
    await page.goto(demo.url + (await linkFor(demo, `old-${id}@example.org`)));
    await stage(page, 'gathering');

    const plain = await visitor({ ...DESK, javaScriptEnabled: false });
    await plain.goto(`${demo.url}/s/${id}`);
    await plain.getByLabel('E-mail address').fill(`plain-${id}@example.org`);
    await button(plain, 'Send me the link').click();
    await plain.getByText('Please ask the box office for your link.').waitFor();
    await plain.goto(demo.url + (await linkFor(demo, `plain-${id}@example.org`)));
    await button(plain, 'Join the queue').click();
    await plain.getByText('You’re in the right place.').waitFor();
    await openSale(demo, id);
    await plain.getByRole('link', { name: 'Choose your tickets' }).waitFor({ timeout: 60_000 });
    assert.deepEqual(page.complaints, []);
  },

  'queue: staff turn it on, watch, pause and turn it off, and holds then take a proof of work': async () => {
    const id = await houseOf(demo, 200);
    const page = await clerk(demo, `/admin/house/${id}`);
    await page.getByRole('link', { name: 'Queue', exact: true }).click();
    await page.getByLabel('People per minute').fill('1');
    await page.getByLabel('People from one network address').fill('1000');
    await button(page, 'Turn the queue on').click();
    await page.locator('h1[data-state=moving]').waitFor();
    await page.reload();
    assert.equal(await page.getByLabel('People per minute').inputValue(), '1');
    await crowd(demo, id, 30);
    await button(page, 'Pause').click();
    await page.locator('h1[data-state=paused]').waitFor();
    await page.getByText(/^Likely to get seats: 2\d$/).waitFor();
    await look(page, 'queue-staff');
    await page.getByLabel('Bot check').selectOption('normal');
    await button(page, 'Save settings').click();
    await page.getByText('Saved').waitFor();
    await button(page, 'Turn it off').click();
    await button(page.getByRole('dialog'), 'Turn it off').click();
    await page.locator('h1[data-state=off]').waitFor();
    await clean(page);

    const buyer = await visitor(PHONE);
    const statuses = [];
    buyer.on('response', (response) => response.url().endsWith('/holds') && statuses.push(response.status()));
    await buyer.goto(`${demo.url}/s/${id}`);
    await live(buyer);
    await takeBest(buyer);
    await buyer.waitForURL('**/basket');
    assert.deepEqual([statuses, buyer.complaints], [[403, 201], []]);
  },

  'queue: a place outlasts the node that gave it, which led the cluster': onThreeNodes(alone(async () => {
    const { id } = await announced(demo, { paused: true });
    const { leader, nodes } = await api(demo, 'GET', '/api/v1/cluster');
    const at = demo.urls.indexOf(nodes.find((node) => node.id === leader).public_url);
    await crowd(demo, id, 3);
    const page = await visitor(PHONE);
    await page.goto(`${demo.urls[at]}/q/${id}`);
    assert.equal(await numberOf(page), '4');
    demo.kill(at);
    try {
      await until('another node opens the sale', () => openSale(demo, id), 30_000);
      await stage(page, 'waiting');
      assert.equal(await numberOf(page), '4');
      assert.equal((await api(demo, 'GET', path(id, '/queue'))).draw.public, 4);
    } finally {
      await demo.restart(at);
    }
  })),
});
