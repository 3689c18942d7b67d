//! From the programme to the ticket, in all the ways that there are: finger, keyboard, list, best available, areas.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import jsQR from 'jsqr';
import { api, letters, showtimeLike, until } from './demo.mjs';
import { eventWithDates } from './programme.mjs';
import { newHouse } from './season.mjs';
import { house } from './odd-browsers.mjs';
import { addToBasket, alone, barriers, buy, chooseFromList, DESK, fillIn, live, openList, pay, PHONE, reachPaymentPage, setParty, showPlan, state, takeBest, visitor } from './visitor.mjs';

const sums = (page) => page.locator('[data-total]').first().textContent();

/** Goes on by Tab, at the end from the beginning, until what has the focus says so; then presses keys there. */
async function keyTo(page, name, ...keys) {
  const focused = () => page.evaluate(() => document.activeElement?.getAttribute('role') ?? document.activeElement?.textContent.trim() ?? '');
  for (let i = 0; i < 80 && !name.test(await focused()); i++) await page.keyboard.press('Tab');
  assert.match(await focused(), name);
  for (const key of keys) await page.keyboard.press(key);
}
/** From checkout to the paid order. */
async function payByKeys(page) {
  await page.getByLabel('Name', { exact: true }).waitFor();
  await until('the heading has the focus', async () => (await page.evaluate(() => document.activeElement?.tagName)) === 'H1');
  for (let i = 0; i < 30 && (await page.evaluate(() => document.activeElement?.id)) !== 'email'; i++) await page.keyboard.press('Tab');
  await page.keyboard.type('grace@example.org');
  await page.keyboard.press('Tab');
  await page.keyboard.type('Grace Hopper');
  await page.keyboard.press('Enter');
  await reachPaymentPage(page);
  await page.locator('input[name=number]').focus();
  await page.keyboard.type('4242424242424242');
  await page.keyboard.press('Enter');
  await state(page, 'paid');
}

export const buying = (demo) => ({
  'the programme is filtered in the address, which can be shared and reloaded': alone(async () => {
    const page = await visitor(DESK);
    // The search index of a node that has just started takes a moment.
    await until('the programme is there', async () => {
      await page.goto(demo.url);
      await page.locator('.event').first().waitFor();
      return parseInt(await page.locator('.found strong').textContent(), 10) > 10;
    });
    await page.locator('.event').nth(10).waitFor();
    /** What was found before stays until there is an answer. */
    const fewer = async (choose) => {
      const all = await page.locator('.event').count();
      await choose();
      await until('fewer events', async () => (await page.locator('.event').count()) < all);
    };
    await fewer(() => page.getByRole('button', { name: /^Theatre/ }).click());
    await page.getByRole('button', { name: 'Filters', exact: true }).click();
    await fewer(() => page.getByLabel('City').selectOption({ index: 1 }));
    const [address, titles] = [page.url(), await page.locator('.event .title').allTextContents()];
    assert.match(address, /category=theatre&city=/);
    await page.reload();
    await page.locator('.event').first().waitFor();
    assert.deepEqual(await page.locator('.event .title').allTextContents(), titles);
    const other = await visitor(PHONE);
    await other.goto(address);
    await other.locator('.event').first().waitFor();
    assert.deepEqual(await other.locator('.event .title').allTextContents(), titles);
    await page.goBack();
    await until('one filter less', async () => !page.url().includes('city='));
    assert.deepEqual(page.complaints, []);
  }),

  'a returning buyer types nothing, and reads when the doors open': async () => {
    const { house } = await newHouse(demo, `Club ${Date.now()}`);
    const [event, showtime] = await eventWithDates(house, 'Late Set', ['2099-01-05T19:00:00Z']);
    const { organization } = await api(house, 'GET', `/api/v1/events/${event}`);
    await api(house, 'PUT', `/api/v1/organizations/${organization}/message-settings`, { reminder_hours: 0, doors_minutes: 45, thanks: false });
    const page = await visitor(PHONE);
    for (const isFirst of [true, false]) {
      await page.goto(`${demo.url}/s/${showtime}`);
      await setParty(page, 1);
      await addToBasket(page);
      if (isFirst) {
        await fillIn(page);
        await page.getByLabel('Remember my details on this device').check();
      } else await page.getByRole('button', { name: 'Change my details' }).waitFor();
      await page.getByRole('button', { name: /^Pay/ }).tap();
      await pay(page);
      await state(page, 'paid');
    }
    await page.getByText(/Doors open at (19|0?7):15/).first().waitFor();
    assert.deepEqual([await barriers(page), page.complaints], [[], []]);
  },

  'an event is found by its date, and leads on to similar ones': async () => {
    const { house } = await newHouse(demo, `Playhouse ${Date.now()}`);
    let organization;
    for (const [title, start] of [['Macbeth', '2099-05-01T21:30:00Z'], ['Othello', '2099-05-01T22:30:00Z']]) {
      const [event] = await eventWithDates(house, title, [start]);
      ({ organization } = await api(house, 'PATCH', `/api/v1/events/${event}`, { category: 'tragedy', intervals: 1 }));
    }
    await until('both can be found', async () => (await api(house, 'GET', `/api/v1/search?organization=${organization}&category=tragedy`)).total === 2, 30_000);
    const page = await visitor(PHONE);
    await page.goto(`${demo.url}/?organization=${organization}`);
    await page.getByRole('button', { name: 'This weekend' }).tap();
    await page.getByText('No events found').waitFor();
    await page.getByRole('button', { name: 'Pick dates' }).tap();
    // In Vienna, Othello starts after midnight.
    for (const end of ['From', 'To']) await page.getByLabel(end, { exact: true }).fill('2099-05-01');
    await page.getByRole('button', { name: 'Show events' }).tap();
    await page.getByText('1 event', { exact: true }).waitFor();
    assert.deepEqual(await barriers(page), []);
    await page.getByRole('link', { name: 'Macbeth' }).tap();
    await page.locator('[data-similar]').getByRole('link', { name: 'Othello' }).tap();
    await page.getByRole('heading', { name: 'Othello', level: 1 }).waitFor();
    await page.locator('.hero-facts').getByText('1 interval').waitFor();
    assert.deepEqual(page.complaints, []);
  },

  'words are suggested, chosen by keys, and marked where they were found': async () => {
    const page = await visitor(DESK);
    await page.goto(demo.url);
    const field = page.getByRole('combobox', { name: 'Search' });
    await field.fill('qua');
    await page.getByRole('option').first().waitFor();
    assert.deepEqual(await barriers(page), []);
    await field.press('Escape');
    await field.press('Enter');
    await page.locator('mark').first().waitFor();
    assert.match(page.url(), /q=qua/);
    await field.fill('nothinglikethis');
    await field.press('Enter');
    await page.getByText('No events found').waitFor();
  },

  'a phone buys two seats on the map and ends with a code that can be read': async () => {
    const page = await visitor(PHONE);
    const { id } = await showtimeLike(demo, 'Theater am Ufer');
    await page.goto(`${demo.url}/s/${id}`);
    await live(page);
    await showPlan(page);
    // The first tap zooms in, and only later ones choose; there may be an aisle in the middle.
    let taps = 0;
    await until('a seat is chosen by tapping', async () => {
      if (await page.locator('[data-chosen] li').count()) return true;
      const box = await page.locator('[data-map]').boundingBox();
      await page.touchscreen.tap(box.x + box.width / 2 + 12 * (taps++ % 6), box.y + box.height / 2);
      await page.evaluate(() => new Promise((drawn) => setTimeout(drawn, 400)));
      return false;
    });
    assert.equal(await page.locator('[data-chosen] li').count(), 1);
    // What was tapped is told beside it, as a pointer is told that rests on it.
    assert.ok((await page.locator('[data-places]').textContent()).endsWith(await page.locator('.map .tip strong').textContent()));
    await chooseFromList(page, 1);
    const total = await sums(page);
    await addToBasket(page);
    await fillIn(page);
    assert.equal(await sums(page), total);
    await page.getByRole('button', { name: `Pay ${total}` }).tap();
    await pay(page);
    await state(page, 'paid');
    assert.equal(await sums(page), total);
    assert.equal(await page.locator('.pass').count(), 2);
    const picture = page.locator('.pass .code img').first();
    await picture.waitFor();
    const shot = await picture.evaluate(async (img) => {
      await img.decode();
      const canvas = Object.assign(document.createElement('canvas'), { width: 400, height: 400 });
      const context = canvas.getContext('2d');
      context.fillStyle = '#fff';
      context.fillRect(0, 0, 400, 400);
      context.imageSmoothingEnabled = false;
      context.drawImage(img, 0, 0, 400, 400);
      return [...context.getImageData(0, 0, 400, 400).data];
    });
    const code = jsQR(Uint8ClampedArray.from(shot), 400, 400)?.data;
    assert.match(code, /^USHER1:/);
    const download = page.waitForEvent('download');
    await page.getByRole('button', { name: 'Tickets as PDF' }).tap();
    assert.match((await download).suggestedFilename(), /\.pdf$/);
    const entry = page.waitForEvent('download');
    await page.getByRole('button', { name: 'Add to calendar' }).tap();
    const calendarText = readFileSync(await (await entry).path(), 'utf8');
    assert.match(calendarText, /UID:ord_\w+\.\w+@usher\r\n/);
    assert.match(calendarText, /SEQUENCE:\d+\r\n/);
    const order = /ord_\w+/.exec(page.url())[0];
    const letter = await until('the letter is written', async () => (await letters(demo)).find((mail) => mail.text?.includes(order)));
    const digits = (text) => text.replace(/\D/g, '');
    assert.equal(digits(/^Total\b.*$/m.exec(letter.text)[0]), digits(total), 'the letter names the same sum');
    const scan = await api(demo, 'POST', `/api/v1/showtimes/${id}/scans`, { code });
    assert.equal(scan.verdict, 'admitted');
    await page.reload();
    await page.getByText(/^Used at \d+:\d\d$/).waitFor();
    assert.deepEqual(page.complaints, []);
  },

  'two seats are bought with the keyboard alone': async () => {
    const page = await visitor(DESK);
    const { id } = await showtimeLike(demo, 'Theater am Ufer');
    await page.goto(`${demo.url}/s/${id}`);
    await live(page);
    await keyTo(page, /^List$/, 'Enter');
    await page.getByRole('gridcell').first().waitFor();
    await keyTo(page, /^gridcell$/, 'f', ' ', 'f', 'Enter');
    assert.equal(await page.getByRole('gridcell', { selected: true }).count(), 2);
    await keyTo(page, /^Add to basket$/, 'Enter');
    await payByKeys(page);
  },

  'a wheelchair space, its companion’s seat and another seat are bought with the keyboard alone': async () => {
    const page = await visitor(DESK);
    await page.goto((await house(demo)).url);
    await live(page);
    await keyTo(page, /^\+$/, 'Enter');
    await keyTo(page, /^Wheelchair spaces/, 'Enter');
    await keyTo(page, /^List$/, 'Enter');
    await page.getByRole('gridcell', { name: /wheelchair space/ }).first().waitFor();
    await keyTo(page, /^gridcell$/, ' ', 'f', ' ');
    await keyTo(page, /^Wheelchair spaces/, 'Enter');
    await keyTo(page, /^gridcell$/, 'f', ' ');
    const chosen = await page.getByRole('gridcell', { selected: true }).evaluateAll((cells) => cells.map((cell) => /wheelchair space|companion seat/.exec(cell.ariaLabel)?.[0] ?? ''));
    assert.deepEqual(chosen, ['wheelchair space', 'companion seat', '']);
    await keyTo(page, /^Add to basket$/, 'Enter');
    await payByKeys(page);
    assert.equal(await page.locator('.pass').count(), 3);
    assert.deepEqual(page.complaints, []);
  },

  'two seats are bought from the list by their names alone, in German': async () => {
    const page = await visitor({ ...DESK, locale: 'de-AT' });
    const { id } = await showtimeLike(demo, 'Theater am Ufer');
    await page.goto(`${demo.url}/s/${id}`);
    await openList(page, 'Liste');
    const grid = page.getByRole('grid', { name: 'Aus der Liste wählen' });
    for (let i = 0; i < 2; i++) await grid.getByRole('gridcell', { name: /^Reihe .+, Platz .+ frei/, selected: false }).first().click();
    await addToBasket(page, 'In den Warenkorb');
    await page.getByLabel('Name', { exact: true }).fill('Käthe');
    await page.getByRole('textbox', { name: 'E-Mail' }).fill('kaethe@example.org');
    await page.getByRole('button', { name: /^Zahlungs\u00ad?pflichtig bestellen/ }).click();
    await pay(page);
    await page.getByRole('heading', { name: 'Vielen Dank für Ihre Bestellung!' }).waitFor({ timeout: 30_000 });
  },

  'a fee per order is told apart, and the sum is the same from the map to the order': async () => {
    const page = await visitor(PHONE);
    const fees = [{ name: 'Postage', amount: { amount: 350, currency: 'EUR' }, per: 'order' }];
    const { id, event } = await showtimeLike(demo, 'Theater am Ufer', { fees, max_places_per_order: 7 });
    await page.goto(`${demo.url}/e/${event}`);
    await page.locator('.showtime summary').last().tap();
    await page.locator('.showtime details li').last().waitFor();
    assert.deepEqual(await barriers(page), []);
    await page.goto(`${demo.url}/s/${id}`);
    await chooseFromList(page, 3);
    await page.getByText('€3.50 fees per order').waitFor();
    const sum = await sums(page);
    assert.deepEqual(await barriers(page), []);
    await addToBasket(page);
    await page.getByRole('heading', { name: 'Checkout' }).waitFor();
    assert.equal(await sums(page), sum);
    await fillIn(page);
    await page.getByRole('button', { name: `Pay ${sum}` }).tap();
    await pay(page);
    await state(page, 'paid');
    assert.equal(await sums(page), sum);
    assert.deepEqual(page.complaints, []);
  },

  'the best four together are held at once': async () => {
    const page = await visitor(DESK);
    const { id } = await showtimeLike(demo, 'Theater am Ufer');
    await buy(page, demo.url, id, 4);
    assert.equal(await page.locator('.pass').count(), 4);
  },

  'an event says of each date what is left, and what was called off or moved': async () => {
    const { venue } = await showtimeLike(demo, 'Theater am Ufer');
    const hall = { name: 'Studio', sections: [{ name: 'Parquet', rows: 2, seats: 10, categories: [{ category: 'All' }] }] };
    const plan = await api(demo, 'POST', `/api/v1/venues/${venue}/plans/generate`, hall);
    const event = await api(demo, 'POST', '/api/v1/events', { title: 'A short season', state: 'published' });
    const price_tiers = [{ id: 'all', name: 'All', price: { amount: 2_000, currency: 'EUR' }, categories: ['All'] }];
    const on = async (days, { taken = 0, ...more } = {}, then = undefined) => {
      const day = (n) => new Date(Date.now() + n * 86_400_000).toISOString();
      const made = await api(demo, 'POST', `/api/v1/events/${event.id}/showtimes`, { plan: plan.id, zone: 'Europe/Vienna', starts_at: day(days), price_tiers, state: 'on_sale', max_places_per_order: 20, ...(more.later ? { on_sale_from: day(more.later) } : {}) });
      if (taken) await api(demo, 'POST', `/api/v1/showtimes/${made.id}/holds`, { best_available: { quantity: taken } });
      if (then) await api(demo, 'PATCH', `/api/v1/showtimes/${made.id}`, then);
    };
    await on(10, { taken: 20 });
    await on(11, { taken: 19 });
    await on(12);
    await on(13, {}, { state: 'cancelled', reason: 'The lead is ill.' });
    await on(14, {}, { state: 'postponed' });
    await on(15, { later: 5 });
    const page = await visitor(PHONE);
    await page.goto(`${demo.url}/e/${event.id}`);
    const dates = page.locator('.showtime');
    for (const [nth, text, buys] of [[0, 'Sold out', false], [1, 'Only 1 left', true], [2, 'Available', true], [3, 'Cancelled', false], [4, 'Postponed', false], [5, 'On sale from', false]]) {
      await dates.nth(nth).getByText(text).waitFor();
      assert.equal(await dates.nth(nth).getByRole('link', { name: 'Choose seats' }).count(), buys ? 1 : 0, text);
    }
    await dates.nth(3).getByText('The lead is ill.').waitFor();
    assert.deepEqual(await barriers(page), []);
    assert.deepEqual(page.complaints, []);
  },

  'places of an area are bought by number': async () => {
    const page = await visitor(PHONE);
    const found = await api(demo, 'GET', '/api/v1/search?limit=100');
    const of = found.items.flatMap((e) => e.showtimes).find((s) => s.venue_name === 'Kesselhaus' && s.state === 'on_sale' && Date.parse(s.starts_at) > Date.now() + 86_400_000);
    await page.goto(`${demo.url}/s/${of.id}`);
    await showPlan(page);
    await addToBasket(page);
    await fillIn(page);
    await page.getByRole('button', { name: /^Pay/ }).tap();
    await pay(page);
    await state(page, 'paid');
    assert.equal(await page.locator('.pass').count(), 2);
  },

  'a single seat left over is refused, and repaired with one tap': async () => {
    const page = await visitor(DESK);
    const { id, plan } = await showtimeLike(demo, 'Theater am Ufer', { orphan_rule: 'strict' });
    const geometry = await api(demo, 'GET', `/api/v1/plans/${plan}/geometry`);
    const [first] = geometry.runs.find(([, length]) => length >= 6);
    const name = (at) => geometry.places[first + at];
    await page.goto(`${demo.url}/s/${id}`);
    await live(page);
    // The second seat of a row: the first would be alone.
    await setParty(page, 1);
    await openList(page);
    await page.locator(`#section`).selectOption({ index: geometry.rows[name(1).row].section });
    await page.locator(`[data-seat="${first + 1}"]`).click();
    await addToBasket(page);
    await page.getByText('Please don’t leave a single empty seat').waitFor();
    assert.deepEqual(await barriers(page), []);
    await page.getByRole('button', { name: 'Take these instead' }).click();
    await page.getByRole('heading', { name: 'Checkout' }).waitFor();
  },

  'no more than allowed can be chosen, and that is said': async () => {
    const page = await visitor(DESK);
    const { id } = await showtimeLike(demo, 'Theater am Ufer', { max_places_per_order: 2 });
    await page.goto(`${demo.url}/s/${id}`);
    await live(page);
    await chooseFromList(page, 2);
    await page.getByRole('gridcell', { name: /available/ }).first().click();
    await page.locator('[data-said]').getByText('You can book up to 2 tickets.').waitFor();
    assert.ok(await page.getByRole('button', { name: 'More' }).first().isDisabled());
    assert.equal(await page.locator('[data-chosen] li').count(), 2);
  },

  'a voucher that is none is refused, a good one changes the price before it is paid': async () => {
    const page = await visitor(DESK);
    const { id } = await showtimeLike(demo, 'Theater am Ufer');
    await api(demo, 'POST', '/api/v1/vouchers', { code: `TEN-${id.slice(-6).toUpperCase()}`, discount: { percent: 10 }, max_uses: 5 }).catch(async () => api(demo, 'POST', '/api/v1/vouchers', { code: `TEN-${id.slice(-6).toUpperCase()}`, discount: { basis_points: 1000 }, max_uses: 5 }));
    await page.goto(`${demo.url}/s/${id}`);
    await takeBest(page);
    await fillIn(page);
    await page.getByLabel('Promo code').fill('NONSENSE');
    await page.getByRole('button', { name: 'Apply' }).click();
    await page.getByText('This code isn’t valid for these tickets').waitFor();
    await page.getByLabel('Promo code').fill(`TEN-${id.slice(-6).toUpperCase()}`);
    await page.getByText('This code isn’t valid for these tickets').waitFor({ state: 'detached' });
    // A code that was left in the field is applied, and the new total is shown before anything is ordered.
    await page.getByRole('button', { name: /^Pay/ }).click();
    await page.getByText(/applied: you save/).waitFor();
    assert.deepEqual((await api(demo, 'GET', `/api/v1/orders?showtime=${id}`)).items, []);
    await page.getByRole('button', { name: /^Pay/ }).click();
    await pay(page);
    await state(page, 'paid');
    await page.getByRole('rowheader', { name: /^Promo code TEN-/ }).waitFor();
  },

  'a voucher opens seats that are off sale, and its bearer buys them': async () => {
    const page = await visitor(PHONE);
    const { id } = await showtimeLike(demo, 'Theater am Ufer');
    await page.goto(`${demo.url}/s/${id}`);
    await live(page);
    const seats = await page.evaluate(() => window.usherHouse.sections[0].rows[0].seats.slice(0, 2));
    const places = await page.evaluate((of) => of.map((seat) => window.usherHouse.ids[seat]), seats);
    const states = (wanted) => until(`the seats are ${wanted}`, async () => (await page.evaluate((of) => of.map((seat) => window.usherHouse.states[seat]).join(), seats)) === wanted);
    await api(demo, 'POST', '/api/v1/blocks', { showtimes: [id], places, reason: 'friends' });
    const [block] = (await api(demo, 'GET', `/api/v1/showtimes/${id}/blocks?consistency=linearizable`)).items;
    const code = `FRIENDS-${id.slice(-6).toUpperCase()}`;
    await api(demo, 'POST', '/api/v1/vouchers', { code, block: block.id });
    await states('3,3');
    await page.getByText('Have a promo code?').click();
    await page.getByLabel('Promo code').fill('NONSENSE');
    await page.getByRole('button', { name: 'Apply' }).click();
    await page.getByText('This promo code isn’t valid here').waitFor();
    await page.getByLabel('Promo code').fill(code);
    await page.keyboard.press('Enter');
    await page.getByText('more tickets are now available to you').waitFor();
    await states('0,0');
    assert.deepEqual(await barriers(page), []);
    await openList(page);
    for (const seat of seats) await page.locator(`[data-seat="${seat}"]`).click();
    await addToBasket(page);
    await fillIn(page);
    await page.getByRole('button', { name: /^Pay/ }).click();
    await pay(page);
    await state(page, 'paid');
    assert.deepEqual(page.complaints, []);
  },

  'what an event asks is answered at checkout, what is missing is pointed to, and all that was typed stays': async () => {
    const like = await showtimeLike(demo, 'Theater am Ufer');
    const questions = [
      { id: 'way', text: 'How do you come?', kind: 'choice', choices: ['By bus', 'On foot'], required: true },
      { id: 'guest', text: 'Who comes?', per: 'ticket' },
    ];
    const event = await api(demo, 'POST', '/api/v1/events', { title: 'A curious evening', state: 'published', questions });
    const { plan, price_tiers, zone, starts_at } = like;
    const { id } = await api(demo, 'POST', `/api/v1/events/${event.id}/showtimes`, { plan, price_tiers, zone, starts_at, state: 'on_sale' });
    const page = await visitor(PHONE);
    await page.goto(`${demo.url}/s/${id}`);
    await takeBest(page);
    await fillIn(page);
    await page.getByLabel(/^Who comes/).nth(1).fill('Ben');
    await page.getByRole('button', { name: /^Pay/ }).click();
    await page.getByRole('link', { name: 'Please answer: How do you come?' }).click();
    await page.waitForFunction(() => document.activeElement?.tagName === 'SELECT');
    assert.deepEqual(await barriers(page), []);
    await page.getByLabel('How do you come?').selectOption('On foot');
    // Staff ask for more meanwhile: the new question is shown, and nothing typed is lost.
    await api(demo, 'PATCH', `/api/v1/events/${event.id}`, { questions: [...questions, { id: 'dog', text: 'Is there a dog?', kind: 'yes_no', required: true }] });
    await page.getByRole('button', { name: /^Pay/ }).click();
    await page.getByRole('link', { name: 'Please answer: Is there a dog?' }).waitFor();
    assert.equal(await page.getByLabel(/^Who comes/).nth(1).inputValue(), 'Ben');
    await page.getByLabel('Is there a dog?').selectOption('No');
    await page.getByRole('button', { name: /^Pay/ }).click();
    await pay(page);
    await state(page, 'paid');
    await page.getByText('Your answers').click();
    await page.getByLabel(/^Who comes/).nth(0).fill('Ada');
    await page.getByRole('button', { name: 'Save' }).click();
    const order = /ord_\w+/.exec(page.url())[0];
    const said = async () => (await api(demo, 'GET', `/api/v1/orders/${order}`)).asked.flatMap((of) => of.answers.map((one) => one.answer));
    await until('all answers are there', async () => (await said()).join() === 'On foot,Ada,Ben,no');
    assert.deepEqual(await barriers(page), []);
    assert.deepEqual(page.complaints, []);
  },

  'who comes back from checkout for another seat keeps those that are held': async () => {
    const { id } = await showtimeLike(demo, 'Theater am Ufer');
    const page = await visitor(DESK);
    await page.goto(`${demo.url}/s/${id}`);
    await live(page);
    await chooseFromList(page, 2);
    const lines = page.locator('[data-chosen] strong');
    const held = await lines.allTextContents();
    await addToBasket(page);
    const [checkout] = [await page.getByRole('heading', { name: 'Checkout' }).waitFor().then(() => page.url())];
    await page.getByRole('link', { name: 'Change seats' }).click();
    await live(page);
    await until('they are chosen', async () => (await lines.count()) === 2);
    assert.deepEqual(await lines.allTextContents(), held);
    // Nothing was changed: it is the same hold.
    await addToBasket(page);
    await page.waitForURL(checkout);
    await page.goBack();
    await live(page);
    await until('they are chosen', async () => (await lines.count()) === 2);
    await setParty(page, 3);
    await openList(page);
    await page.getByRole('grid').getByRole('gridcell', { name: /available/, selected: false }).nth(8).click();
    await addToBasket(page);
    await page.locator('[data-hold] li').nth(2).waitFor();
    for (const seat of held) await page.getByRole('button', { name: new RegExp(`^Remove .*${seat}$`) }).waitFor();
    assert.deepEqual(page.complaints, []);
  },

  'a page that is open when sales begin sells by itself, whatever the visitor’s clock says': alone(async () => {
    const page = await visitor(DESK);
    // Even a busy machine has to show the page and its countdown before sales begin.
    const { event } = await showtimeLike(demo, 'Theater am Ufer', { on_sale_from: new Date(Date.now() + 15_000).toISOString() });
    // Three hours slow.
    await page.addInitScript(() => { const now = Date.now.bind(Date); Date.now = () => now() - 3 * 3_600_000; });
    await page.goto(`${demo.url}/e/${event}`);
    const soon = page.locator('.showtime').filter({ hasText: 'On sale from' });
    await soon.waitFor();
    const when = await soon.locator('.when').textContent();
    await soon.locator('.tag').filter({ hasText: /\(0:\d\d\)$/ }).waitFor();
    await soon.getByRole('button', { name: 'Add to calendar' }).waitFor();
    await page.locator('.showtime').filter({ hasText: when }).getByRole('link', { name: /Choose seats/ }).first().waitFor();
    await soon.waitFor({ state: 'detached' });
  }),
});
