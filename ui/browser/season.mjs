//! A new house, from "no events" to "on sale": its owner has nothing but the pages, once with a mouse and once with keys alone.
import assert from 'node:assert/strict';
import { api, signIn } from './demo.mjs';
import { addToBasket, DESK, fillIn, findBest, pay, setParty, state, visitor } from './visitor.mjs';

/** More fields than any page has. */
const TABS_MAX = 200;
const PASSWORD = 'correct horse battery';

/** Somebody with a mouse. */
export const mouse = () => ({
  press: (at) => at.click(),
  tick: (at) => at.click(),
  write: (at, text) => at.fill(text),
  choose: (at, label) => at.selectOption({ label }),
  when: (at, _, value) => at.fill(value),
});

/** Somebody with a keyboard alone: goes from field to field, and types only where that led. */
const keyboard = (page) => {
  const { keyboard: keys } = page;
  async function reach(at) {
    await at.and(page.locator(':not(:disabled)')).waitFor();
    for (let n = 0; n < TABS_MAX; n++) {
      // 0: it has the focus; 2: it comes before what has it.
      const way = await at.evaluate((to) => (to === document.activeElement ? 0 : document.activeElement === document.body ? 4 : document.activeElement.compareDocumentPosition(to) & 6));
      if (!way) return;
      await keys.press(way & 2 ? 'Shift+Tab' : 'Tab');
    }
    throw new Error(`no key leads to ${at}`);
  }
  const then = (does) => async (at, ...more) => {
    await reach(at);
    await does(...more);
  };
  return {
    press: then(() => keys.press('Enter')),
    tick: then(() => keys.press('Space')),
    write: then(async (text) => {
      await keys.press('Control+a');
      await keys.type(text);
    }),
    choose: then((label) => keys.type(label)),
    when: then(async (typed) => {
      const [day, time] = typed.split(' ');
      await keys.type(day);
      if (!time) return;
      // A year may have more than four digits.
      await keys.press('ArrowRight');
      await keys.type(time);
    }),
  };
};

/** A house that has nothing yet, and its owner. */
export async function newHouse(demo, name) {
  const { id, key } = await api(demo, 'POST', '/api/v1/organizations', { name });
  return { id, house: { ...demo, key }, owner: await newOwner(demo, { id, key }) };
}

export async function newOwner(demo, { id, key }) {
  const email = `${id.slice(4).toLowerCase()}@example.org`;
  await api({ ...demo, key }, 'POST', `/api/v1/organizations/${id}/invitations`, { email, role: 'owner' });
  const { items: [mail] } = await api(demo, 'GET', `/api/v1/mails?sort=newest&limit=1&consistency=linearizable&to=${email}`);
  await api(demo, 'POST', '/api/v1/account/links/follow', { token: /#(usl_[\w-]+)/.exec(mail.text)[1], name: 'Mara Lind', password: PASSWORD });
  return { email, password: PASSWORD };
}

/** From the first page to the published event, each time by what the page before offers. */
export async function setUp(page, hand, title) {
  const [link, button, field] = [(name) => page.getByRole('link', { name }), (name) => page.getByRole('button', { name }), (name) => page.getByLabel(new RegExp(`^${name}`))];
  let shots = 0;
  const next = async (at) => {
    await at.waitFor();
    if (process.env.USHER_UI_SHOTS) await page.screenshot({ path: `${process.env.USHER_UI_SHOTS}/season-${++shots}.png`, fullPage: true });
    await hand.press(at);
  };

  await next(link('Add venue'));
  await hand.write(field('Name'), 'Lindenhof');
  await hand.write(field('Street and number'), 'Lindengasse 4');
  await hand.write(field('Town'), 'Vienna');
  await hand.choose(field('Country'), 'Austria');
  await next(button('Add venue'));
  await next(link('Generate a plan'));
  for (let n = 0; n < 2; n++) await hand.press(button('Add a price band'));
  for (const [nth, name] of ['Front', 'Middle', 'Back'].entries()) await hand.write(field('Price band').nth(nth), name);
  await next(button('Save plan for 240 people'));

  await next(link('Create an event'));
  await hand.write(field('Title'), title);
  await next(link('Next: add performances'));

  // Three evenings a week, but not on Christmas Eve. Days that read the same in every order.
  await hand.press(button('By weekday'));
  await hand.when(field('From'), '12122098', '2098-12-12');
  await hand.when(field('Until'), '02022099', '2099-02-02');
  for (const day of ['Tue', 'Wed', 'Thu']) await hand.press(button(day));
  await hand.when(page.getByLabel('Sales open'), '01012026 1000AM', '2026-01-01T10:00');
  await hand.tick(page.getByRole('checkbox', { name: /24 Dec/ }));
  await next(button('Add 20 performances and set prices'));

  await hand.press(button('Add a ticket type'));
  await hand.write(field('Name of ticket type 2'), 'Child');
  for (const [name, full, child] of [['Front', '48', '24'], ['Middle', '36', '18'], ['Back', '22', '11']]) {
    await hand.write(field(`${name}, Full price`), full);
    await hand.write(field(`${name}, Child`), child);
  }
  await hand.press(button('Add a fee'));
  await hand.write(field('Amount'), '1.50');
  await hand.press(button('Add a tax'));
  await hand.write(field('Per cent'), '13');
  await next(button('Save and publish…'));
  await next(button('Publish event'));
  await page.getByText('Your event is published.').waitFor();
  if (process.env.USHER_UI_SHOTS) await page.screenshot({ path: `${process.env.USHER_UI_SHOTS}/season-${++shots}.png`, fullPage: true });
}

/** A grown-up and a child buy the best seats of the first date, on the pages as a node serves them: it says how one can pay. */
async function buy(demo, event) {
  const page = await visitor(DESK);
  await page.goto(`${demo.urls[0]}/e/${event}`);
  if (process.env.USHER_UI_SHOTS) await page.screenshot({ path: `${process.env.USHER_UI_SHOTS}/season-e.png`, fullPage: true });
  await page.locator('a[href^="/s/"]').first().click();
  await setParty(page, 1);
  await page.getByRole('button', { name: 'More' }).nth(1).click();
  await findBest(page);
  const cart = page.getByRole('complementary');
  await cart.locator('[data-total]').filter({ hasText: '€75.00' }).waitFor();
  await addToBasket(page);
  await fillIn(page);
  await page.getByRole('button', { name: 'Pay €75.00' }).click();
  await pay(page);
  await state(page, 'paid');
  return /\/o\/(\w+)/.exec(page.url())[1];
}

const play = (demo, handOf) => async () => {
  const title = `The Winter Garden ${Date.now()}`;
  const { house, owner } = await newHouse(demo, `Lindenhof ${Date.now()}`);
  const page = await visitor(DESK);
  await signIn(demo, page, owner);
  await page.goto(`${demo.url}/admin`);
  await setUp(page, handOf(page), title);

  const event = await api(house, 'GET', `/api/v1/events/${page.url().split('/').pop()}`);
  assert.deepEqual([event.title, event.state], [title, 'published']);
  const { items: dates } = await api(house, 'GET', `/api/v1/events/${event.id}/showtimes?limit=100`);
  assert.deepEqual([dates.length, dates.every((of) => of.state === 'on_sale' && Date.parse(of.on_sale_from) === Date.UTC(2026, 0, 1, 9)), dates.some((of) => of.local_starts_at.startsWith('2098-12-24'))], [20, true, false]);
  assert.deepEqual(dates[0].price_tiers.map((of) => [of.name, ...of.ticket_types.map((type) => [type.name, type.price.amount])]), [['Front', ['Full price', 4_800], ['Child', 2_400]], ['Middle', ['Full price', 3_600], ['Child', 1_800]], ['Back', ['Full price', 2_200], ['Child', 1_100]]]);
  const order = await api(house, 'GET', `/api/v1/orders/${await buy(demo, event.id)}`);
  assert.deepEqual([order.state, order.total.amount], ['paid', 7_500]);
  assert.deepEqual(page.complaints, []);
};

export const season = (demo) => ({
  'season: a new manager comes from no events to on sale, by mouse': play(demo, mouse),
  'season: a new manager comes from no events to on sale, by keyboard alone': play(demo, keyboard),
});
