// What the organiser of a festival, a club or a cinema sets up, in a house that has nothing yet.
import assert from 'node:assert/strict';
import { button, clerk, focused, nav, openSetting } from './clerk.mjs';
import { api, until } from './demo.mjs';
import { newHouse } from './season.mjs';
import { smallHouse } from './small-house.mjs';
import { checkAllViews } from './views.mjs';

/** A click, a tick, a choice and a filled field each count as one. The venue is not part of it. */
const INPUTS_MAX = 50;

const link = (within, name) => within.getByRole('link', { name });
const dialog = (page) => page.getByRole('dialog');
const dayIn = (days) => new Date(Date.now() + days * 86_400_000).toISOString().slice(0, 10);
const lacks = async (part, words) => assert.doesNotMatch(await part.innerText(), words);

async function emptyHouse(demo, name) {
  const { id, house, owner } = await newHouse(demo, `${name} ${Date.now()}`);
  return {
    id,
    page: await clerk(demo, '/admin', owner),
    call: (method, path, body) => api(house, method, `/api/v1${path}`, body),
  };
}

function countingHand(page) {
  const hand = { inputs: 0 };
  const counted =
    (act) =>
    (...given) => {
      hand.inputs++;
      return act(...given);
    };
  const field = (name) => page.getByLabel(new RegExp(`^${name}`));
  return Object.assign(hand, {
    press: counted((control) => control.click()),
    write: counted((name, text) => field(name).fill(text)),
    choose: counted((name, option) => field(name).selectOption(option)),
  });
}

async function addDays(page, hand, title, days, start, people) {
  await hand.write('Title', title);
  await hand.press(link(page, 'Next: add performances'));
  for (const day of days) await hand.press(page.locator(`[data-day="${dayIn(day)}"]`));
  await hand.write('Time', start);
  await hand.write('Number of people', people);
}

async function publish(page, hand) {
  await hand.press(button(page, 'Save and publish…'));
  await hand.press(button(dialog(page), 'Publish event'));
  await page.getByText('Your event is published.').waitFor();
  return page.url().split('/').pop();
}

export const organiser = (demo) => ({
  'organiser: a festival with an early bird, a pass, camping and a workshop is on sale in 50 inputs': async () => {
    const { page, call } = await emptyHouse(demo, 'Meadow');
    const [hand, main] = [countingHand(page), page.locator('main')];
    await hand.press(link(page, 'Add venue'));
    await hand.write('Name', 'The Meadow');
    await hand.write('Street and number', 'Mill Lane 1');
    await hand.write('Town', 'Ely');
    await hand.choose('Country', 'GB');
    await hand.press(button(page, 'Add venue'));
    const forVenue = hand.inputs;

    await hand.press(link(page, 'Continue without a plan'));
    await hand.press(page.getByLabel('Ask for a name on each ticket'));
    await addDays(page, hand, 'Meadow Festival', [20, 21, 22], '12:00', '500');
    await hand.write('Length', '660');
    assert.doesNotMatch(await main.textContent(), /seat/i);
    await hand.press(button(page, 'Add 3 performances and set prices'));
    await hand.write('General admission, Price', '40');
    await hand.press(button(page, 'Add an early price'));
    await hand.write('Or for this many tickets', '100');
    await hand.write('General admission, Price', '30');
    await hand.choose('Currency', 'GBP');
    await hand.press(button(page, 'Add a tax'));
    await hand.write('Per cent', '20');
    assert.doesNotMatch(await main.textContent(), /seat/i);
    const festival = await publish(page, hand);

    await hand.press(link(page, 'Add a pass or an extra'));
    await hand.press(button(page, 'Add a pass'));
    await hand.write('Name\\s*$', 'Weekend pass');
    await hand.write('Price', '75');
    await lacks(dialog(page), /season|renew|subscri|seat/i);
    await hand.press(button(dialog(page), 'Put pass on sale'));
    await page.locator('[data-pass="Weekend pass"]').getByText('On sale').waitFor();
    await hand.press(link(page, 'New extra'));
    await hand.write('Name', 'Camping');
    await hand.write('Price', '25');
    await hand.write('VAT rate', '20');
    await hand.press(page.getByLabel('For the whole event'));
    await hand.write('Stock per event', '200');
    await hand.press(button(page, 'Save'));
    await page.getByRole('checkbox', { name: 'Camping', checked: true }).waitFor();
    await lacks(main, /seat/i);

    await hand.press(link(page.locator('#side'), 'Programme'));
    await hand.press(link(page, 'New event').first());
    await addDays(page, hand, 'Songwriting workshop', [21], '10:00', '12');
    await hand.press(page.getByLabel('Pass holders: Weekend pass'));
    await hand.press(button(page, 'Add 1 performance and set prices'));
    await hand.write('General admission, Price', '0');
    const workshop = await publish(page, hand);

    console.log(`The festival took ${hand.inputs - forVenue} inputs, and its venue ${forVenue}.`);
    assert.ok(hand.inputs - forVenue <= INPUTS_MAX);
    const datesOf = async (event) => (await call('GET', `/events/${event}/showtimes`)).items;
    const [days, [session], [pass], [camping]] = await Promise.all([
      datesOf(festival),
      datesOf(workshop),
      ...['/packages', '/extras'].map(async (path) => (await call('GET', path)).items),
    ]);
    const early = [{ tickets: 100, price: { amount: 3_000, currency: 'GBP' } }];
    assert.deepEqual(
      days.map((day) => [day.state, day.price_tiers[0].early_prices]),
      Array(3).fill(['on_sale', early]),
    );
    assert.deepEqual([pass.pass, pass.sale, pass.resale, pass.showtimes.length], [true, 'open', false, 3]);
    assert.deepEqual(
      [camping.whole_event, camping.stock, camping.price.currency, camping.events],
      [true, 200, 'GBP', [festival]],
    );
    assert.deepEqual([session.sale.status, session.only_for[0].package], ['holders_only', pass.id]);
    assert.equal((await call('GET', `/events/${festival}`)).questions[0].kind, 'name');
    await page.reload();
    await link(page.locator('#side'), 'Programme').waitFor();
    await lacks(page.locator('#side'), /Subscriptions/);
    assert.deepEqual(page.complaints, []);
  },

  'organiser: names, a pass and who can book are changed, and other edits keep them': async () => {
    const { owner, event, showtime, call, addPerformance } = await smallHouse(demo, 'Barn');
    const [, talk] = await Promise.all([2, 3].map((day) => addPerformance({ starts_at: `2099-07-0${day}T18:00:00Z` })));
    const name = { id: 'who', text: 'Name', kind: 'name', required: true, until_minutes_before_start: -120 };
    await call('PATCH', `/events/${event}`, { questions: [name] });
    const page = await clerk(demo, `/admin/event/${event}`, owner);
    await button(page, 'Add a question').click();
    await page.getByLabel('Question 1', { exact: true }).fill('Any allergies?');
    await page.getByRole('spinbutton', { name: 'Customers can change names until' }).fill('3');
    await page.keyboard.press('Tab');
    await button(page, 'Update event').click();
    await page.locator('[data-saved=true]').waitFor();
    const { questions } = await call('GET', `/events/${event}`);
    assert.deepEqual(
      questions.map((one) => [one.kind, one.until_minutes_before_start]),
      [
        ['name', -180],
        ['text', undefined],
      ],
    );

    await button(page, 'Add a pass').click();
    await button(dialog(page), 'Put pass on sale').click();
    await dialog(page).getByText('Enter at least one price').waitFor();
    await checkAllViews(page, 'pass-new');
    await dialog(page).getByLabel('Name').fill('Both nights');
    await dialog(page).getByRole('checkbox').last().uncheck();
    await dialog(page).getByLabel('Stalls, Adult').fill('70');
    await button(dialog(page), 'Put pass on sale').click();
    await button(page, 'Edit pass').click();
    await dialog(page).getByLabel('Stalls, Child').fill('30');
    await button(dialog(page), 'Save').click();
    await page.locator('[data-pass]').getByText('€70 / €30').waitFor();
    await checkAllViews(page, 'event-pass');
    await link(page, 'Both nights').click();
    await page.getByText('Value of passes').waitFor();
    await lacks(page.locator('main'), /season|renew/i);

    await page.goto(`${demo.url}/admin/dates/${event}`);
    const row = page.locator(`[data-date="${talk}"]`);
    for (const isOn of [true, false]) {
      await row.getByRole('checkbox').check();
      await button(page, 'Who can book…').click();
      await page.getByLabel('Pass holders: Both nights').setChecked(isOn);
      await button(dialog(page), /1 performance/).click();
      await dialog(page).waitFor({ state: 'detached' });
      assert.equal(await row.getByText('Only for: Both nights').count(), Number(isOn));
    }
    assert.equal((await call('GET', `/showtimes/${showtime}`)).only_for, undefined);
    await page.goto(`${demo.url}/admin/settings`);
    await page.locator('[data-setting=subscriptions] a').click();
    await page.getByText('No subscriptions yet').waitFor();
    await link(page, 'New subscription').click();
    await page.getByLabel('Name', { exact: true }).fill('Summer');
    await page.getByLabel('Select all 3').check();
    await page.getByLabel('Price: Stalls, Adult').fill('100');
    await page.locator('[data-price]').getByText('%').waitFor();
    await button(page, 'Save as draft').click();
    await page.locator('#side a', { hasText: 'Subscriptions' }).waitFor({ state: 'attached' });
    assert.deepEqual(
      (await call('GET', '/packages')).items.map(({ pass }) => pass),
      [true, false],
    );
    assert.deepEqual(page.complaints, []);
  },

  'organiser: price steps and a ticket type for the desk are checked, saved and read again': async () => {
    const { owner, event, showtime, call } = await smallHouse(demo, 'Cellar');
    const page = await clerk(demo, `/admin/prices/${event}`, owner);
    const adult = page.getByLabel('Stalls, Adult');
    for (const price of ['50', '35']) {
      await button(page, 'Add an early price').click();
      await page.getByLabel('Or for this many tickets').fill('20');
      await adult.fill(price);
    }
    await page.locator('[data-fault=step] button').click();
    await focused(page, '[aria-invalid=true]');
    await checkAllViews(page, 'price-steps');
    await adult.fill('25');
    await page.getByLabel('Early price until').fill(`${dayIn(1)}T12:00`);
    await page.getByLabel('Desk only: Child').check();
    await button(page, 'Save prices…').click();
    await button(dialog(page), 'Save for 1 performance').click();
    await page.getByText('1 performance changed.').waitFor();
    const [full, child] = (await call('GET', `/showtimes/${showtime}`)).price_tiers[0].ticket_types;
    const steps = full.early_prices.map(({ until, tickets, price }) => [!!until, tickets, price.amount]);
    assert.deepEqual(
      [steps, child.desk_only],
      [
        [
          [true, 20, 2_500],
          [false, 20, 3_500],
        ],
        true,
      ],
    );
    await page.reload();
    await button(page, 'Next 20 tickets').click();
    assert.match(await adult.inputValue(), /^35/);
    await page.setViewportSize({ width: 390, height: 844 });
    await button(page, 'Add a ticket type').click();
    assert.equal(await button(page, 'Regular price').getAttribute('aria-pressed'), 'true');
    await page.getByLabel('Desk only: Reduced').check();
    const label = await page.getByRole('rowheader', { name: 'Desk only' }).boundingBox();
    assert.ok(label.x >= 0, 'the row keeps its name in view');
    assert.deepEqual(page.complaints, []);
  },

  'organiser: the menu gains memberships with the first visit card, whose visits staff can see': async () => {
    const { owner, call } = await smallHouse(demo, 'Picturehouse');
    const page = await clerk(demo, '/admin/customers', owner);
    await link(page, 'Donations').waitFor();
    await lacks(page.locator('body'), /Subscriptions|Memberships|To post/);
    await openSetting(page, 'Memberships');
    await link(page, 'New scheme').click();
    await page.getByLabel('Name', { exact: true }).fill('Ten films');
    await page.getByLabel(/^Price/).fill('70');
    await page.getByLabel('VAT rate').fill('10');
    await page.getByLabel('It’s a visit card').check();
    await checkAllViews(page, 'visit-card');
    await button(page, 'Save').click();
    await page.locator('[data-scheme]').getByText('The card covers 10 tickets in all.').waitFor();
    await page.locator('.tabs').getByRole('link', { name: 'Customers' }).click();
    await page.getByRole('heading', { name: 'Customers', exact: true }).waitFor();
    await nav(page, 'Memberships');

    const [{ id: scheme }] = (await call('GET', '/membership-schemes')).items;
    const { id: customer } = await call('POST', '/customers', { name: 'Bea Holt', emails: ['bea@example.org'] });
    await call('POST', '/memberships', { scheme, customer });
    await page.goto(`${demo.url}/admin/customer/${customer}`);
    await page.locator('[data-visits]', { hasText: '10 of 10 visits left' }).waitFor();
    assert.deepEqual(page.complaints, []);
  },

  'organiser: a cinema imports its week, prices and publishes its films together, and gets the widget’s code':
    async () => {
      const { id: house, page, call } = await emptyHouse(demo, 'Regal');
      const taxes = [{ name: 'VAT', basis_points: 2_000, included: true, kind: 'vat' }];
      await call('PUT', '/price-defaults', {
        fees: [{ name: 'Booking fee', amount: { amount: 50, currency: 'GBP' } }],
        taxes,
      });
      await link(page.locator('#side'), 'Programme').click();
      await link(page, 'Import a programme').click();
      const lines = ['Metropolis', 'Nosferatu', 'Sunrise'].map(
        (film, nth) => `${film},2099-03-0${nth + 1},20:00,Screen 1,9.50`,
      );
      const buffer = Buffer.from(['Event,Date,Time,Venue,Price', ...lines].join('\n'));
      await page.locator('input[type=file]').setInputFiles({ name: 'week.csv', mimeType: 'text/csv', buffer });
      await page.locator('.hall input[type=number]').fill('80');
      await button(page, 'Create 3 performances').click();
      await link(page, 'Check prices and publish').click();
      await page.getByRole('heading', { name: 'Prices of 3 events' }).waitFor();
      await page.locator('[data-group] .amount').fill('11');
      await checkAllViews(page, 'prices-several');
      await button(page, 'Save and publish…').click();
      await dialog(page)
        .getByRole('checkbox', { name: /Sunrise/ })
        .uncheck();
      await dialog(page).getByText('2 performances will').waitFor();
      await button(dialog(page), 'Publish').click();
      const films = async () => (await call('GET', `/showtimes?organization=${house}`)).items;
      await dialog(page).waitFor({ state: 'detached' });
      assert.deepEqual(
        (await films()).map((one) => [one.event_state, one.state, one.prices[0].from, one.taxes.length]),
        [
          ['published', 'on_sale', 1_150],
          ['published', 'on_sale', 1_150],
          ['draft', 'draft', 1_000],
        ].map(([event, state, amount]) => [event, state, { amount, currency: 'GBP' }, 1]),
      );

      await page.goto(`${demo.url}/admin/programme?month=2099-03`);
      for (const { id } of (await films()).slice(1))
        await page.locator(`[data-date="${id}"]`).getByRole('checkbox').check();
      assert.match(await link(page.getByRole('toolbar'), 'Prices…').getAttribute('href'), /^\/admin\/prices\?dates=/);
      await button(page, 'Publish…').click();
      await button(dialog(page), 'Publish event').click();
      await until('all are published', async () => (await films()).every((one) => one.event_state === 'published'));

      await call('PATCH', `/events/${(await films())[0].event}`, { category: 'film & talk' });
      await page.goto(`${demo.url}/admin/widget`);
      await page.getByLabel('Category').selectOption('film & talk');
      assert.match(
        await page.getByLabel('Paste this').inputValue(),
        /<usher-tickets organization="org_\w+" category="film &amp; talk">/,
      );
      assert.deepEqual(page.complaints, []);
    },
});
