// The evening's sheet, the people to ring after a cancellation, and a sale that was left at the desk.
import assert from 'node:assert/strict';
import { button, clerk, focused, hold, look, nav, printed, shows } from './clerk.mjs';
import { signIn, until } from './demo.mjs';
import { openWatched, smallHouse } from './small-house.mjs';
import { DESK, live } from './visitor.mjs';

const IDA = { name: 'Ida Marsh', phone: '020 7946 0018' };
const total = (page) => page.locator('[data-total]');

async function reserve({ call, showtime }, place, details) {
  const held = await call('POST', `/showtimes/${showtime}/holds`, { places: [{ id: place, ticket_type: 'adult' }] });
  return call('POST', '/reservations', { hold: held.id, minutes_before: 30, ...details });
}

export const frontOfHouse = (demo) => ({
  'front of house: the box office leaves tickets, times house seats and hands over, and the door only reads':
    async () => {
      const house = await smallHouse(demo, 'Lantern Court');
      const { call, showtime } = house;
      const order = await house.sell(['adult', 'child'], 'cash', IDA);
      await reserve(house, 'r0s5', { name: 'Bo Reed', phone: '020 7946 0555', note: 'Comes by the late train' });
      await call('PUT', `/showtimes/${showtime}/briefing`, { text: 'No latecomers.' });
      const page = await clerk(demo, `/admin/desk/${showtime}`, await house.member('box_office'));
      const dialog = page.getByRole('dialog');
      await hold(page, 1);
      await page.keyboard.press('Enter');
      await page.getByLabel('To collect at the box office').check();
      await focused(page, '[data-cell]');
      await page.goto(`${demo.url}/admin/order/${order.id}`);
      await page.getByLabel('To collect at the box office').check();
      await page.getByText('Tickets left at the box office').waitFor();

      const refused = await openWatched(page, `${demo.url}/admin/house/${showtime}`);
      await live(page);
      await button(page, 'Select rows').click();
      await page.getByRole('combobox', { name: 'Row', exact: true }).selectOption({ label: 'House, row 2' });
      await button(page, 'Select or clear this row').click();
      await page.getByLabel('Reason').fill('House seats');
      await button(page, /^Block \d+ places/).click();
      await dialog.getByLabel('Put back on sale').fill('2');
      await button(dialog, /^Block \d+ places/).click();
      await page.getByText('Back on sale').waitFor();
      await button(page, 'Release time').click();
      await dialog.getByLabel('Put back on sale').fill('1.5');
      await dialog.getByText('get the new release time').waitFor();
      await look(page, 'release-time');
      await button(dialog, 'Save release time').click();
      await page.getByText('The release time has been saved.').waitFor();
      assert.equal((await call('GET', `/showtimes/${showtime}/blocks`)).items[0].release_minutes_before, 90);

      await nav(page, 'Front of house');
      const toCollect = page.locator('[data-list=pickups] [data-left]');
      await shows(toCollect, '2');
      await button(page, 'Hand over: Ida Marsh').click();
      await shows(toCollect, '1');
      await button(page, 'Undo: Ida Marsh').click();
      await button(page, 'Hand over: Ida Marsh').click();
      await page.getByText('Collected', { exact: true }).waitFor();
      await look(page, 'front-of-house');
      await button(page, 'Print').click();
      const paper = await printed(page, 0);
      assert.match(paper.text, /No latecomers.*Ida Marsh.*Bo Reed.*€45.00 to pay.*House seats.*Back on sale/s);
      assert.match(paper.page, /a4/i);
      await page.getByRole('searchbox').fill('reed');
      await shows(page.locator('[data-party] .who strong'), 'Bo Reed');

      await signIn(demo, page, await house.member('scanner'));
      await page.goto(`${demo.url}/admin/door/${showtime}`);
      await nav(page, 'Front of house');
      await page.getByText('Bo Reed').waitFor();
      assert.doesNotMatch(await page.locator('main').innerText(), /7946|late train|€|Hand over|Undo/);
      await signIn(demo, page, await house.member('accountant'));
      await page.goto(`${demo.url}/admin/front-of-house/${showtime}`);
      await page.getByText('Nobody has ordered extras').waitFor();
      assert.deepEqual([refused, page.complaints], [[], []]);
    },

  'house: seats are not blocked once their release time has passed': async () => {
    const { owner, call, addPerformance } = await smallHouse(demo, 'Tallow Gate');
    const soon = await addPerformance({ starts_at: new Date(Date.now() + 7_200_000).toISOString() });
    await call('POST', '/blocks', { showtimes: [soon], places: ['r0s0'], reason: 'Press', release_minutes_before: 30 });
    const page = await clerk(demo, `/admin/house/${soon}`, owner);
    await button(page, 'Release time').click();
    await page.getByLabel('Put back on sale').fill('3');
    await page.getByText('that release time has already passed').waitFor();
    assert.ok(await button(page, 'Save release time').isDisabled());
    await page.getByLabel('Put back on sale').fill('');
    await button(page, 'Save release time').click();
    await page.getByText('Blocked until released').waitFor();
  },

  'calls: after a cancellation the box office rings everybody and sees who has chosen': async () => {
    const house = await smallHouse(demo, 'Wick Lane');
    const { call, showtime } = house;
    const { customer } = await house.sell(['adult', 'child'], 'cash', IDA);
    await house.sell(['adult'], 'cash', { name: 'Walter Upp' });
    await reserve(house, 'r0s5', { name: 'Bo Reed', phone: '020 7946 0555', note: 'Ring after six' });
    await call('PATCH', `/showtimes/${showtime}`, { state: 'cancelled', reason: 'The lead is ill.' });
    const choice = { until: new Date(Date.now() + 7 * 86_400_000).toISOString(), default: 'refund' };
    await call('PUT', `/showtimes/${showtime}/choice`, choice);

    const page = await clerk(demo, '/admin', house.owner);
    await page.locator('[data-need=choosing]', { hasText: 'Undecided: 3 tickets' }).waitFor();
    assert.equal(await page.locator('[data-need=refund]').count(), 0);
    await look(page, 'calls-today');
    await signIn(demo, page, await house.member('box_office'));
    await page.goto(`${demo.url}/admin`);
    await page.locator('[data-need=ring]', { hasText: '2 people to ring' }).getByRole('link').click();
    await shows(page.locator('[data-outcome=undecided]'), '3');
    assert.equal(await page.locator('[data-outcome]').count(), 1, 'an outcome without tickets is left out');
    await page.locator('[data-call=no_contact]', { hasText: 'Walter Upp' }).waitFor();
    await page.locator('a[href="tel:02079460555"]').waitFor();
    assert.equal(await page.getByRole('link', { name: 'Sell', exact: true }).count(), 0);
    await page.getByLabel('Ida Marsh').check();
    await page.getByLabel('Bo Reed').check();
    await page.getByText('Nobody left to ring').waitFor();
    await page.getByLabel('Bo Reed').uncheck();
    await page.getByText('1 person to ring').waitFor();
    await look(page, 'calls');
    await button(page, 'Print the list').click();
    assert.match(
      (await printed(page, 0)).text,
      /The lead is ill.*Ida Marsh.*Rung by Robin Ash.*Bo Reed.*Ring after six.*Walter Upp/s,
    );

    await nav(page, 'Reservation');
    await page.getByText('Reservation cancelled with the performance').waitFor();
    await page.goto(`${demo.url}/admin/customer/${customer}`);
    await page.getByText('Cancelled, to choose by').waitFor();
    assert.equal(await page.getByText('None booked').count(), 0);
    await look(page, 'calls-customer');
    assert.deepEqual(page.complaints, []);
  },

  'calls: the list for a moved performance gives its old and its new time': async () => {
    const { call, showtime, sell, owner } = await smallHouse(demo, 'Taper Walk');
    await call('PATCH', `/showtimes/${showtime}`, { starts_at: '2099-02-01T19:00:00Z', zone: 'UTC' });
    await sell(['adult'], 'cash', IDA);
    await call('PATCH', `/showtimes/${showtime}`, { starts_at: '2099-02-03T14:30:00Z' });
    const page = await clerk(demo, `/admin/house/${showtime}`, owner);
    await page
      .locator('[data-calls]', {
        hasText: /moved from Sun,? 1 Feb.*(19:00|7\W?pm|7:00) .*to Tue,? 3 Feb.*(14:30|2.30)/,
      })
      .waitFor();
    assert.deepEqual(page.complaints, []);
  },

  'desk: another date joins an unfinished sale only when asked, and the amount to take stays in view': async () => {
    const house = await smallHouse(demo, 'Snuff Row');
    const { customer } = await house.sell(['adult', 'adult'], 'cash', IDA);
    const dates = [];
    for (const day of [1, 2, 3]) dates.push(await house.addPerformance({ starts_at: `2099-02-0${day}T19:00:00Z` }));
    const large = { ...DESK, viewport: { width: 1440, height: 900 } };
    const page = await clerk(demo, `/admin/customer/${customer}`, house.owner, large);
    const bookAgain = (nth) => page.locator(`a[href^="/admin/desk/${dates[nth]}?"]`).click();
    await bookAgain(0);
    await focused(page, '.given input');
    await page.goBack();
    await bookAgain(1);
    await page.getByText('There’s an unfinished sale for Ida Marsh').waitFor();
    await focused(page, '[data-unfinished] .main');
    await page.keyboard.press('Enter');
    await focused(page, '.given input');
    await shows(total(page), '€90.00');
    await page.locator('.dates a:not([aria-current])').first().click();
    await focused(page, '[data-unfinished] .main');
    await page.goBack();
    await shows(total(page), '€90.00');
    await page.goBack();
    await page.getByRole('link', { name: 'Continue the sale' }).waitFor();
    await bookAgain(0);
    await button(page, 'As well: add to this sale').click();
    await shows(total(page), '€180.00');
    await button(page, 'Split payment').click();
    await page.getByLabel('Amount for this part').fill('50');
    await page.keyboard.press('Enter');
    await shows(page.locator('[data-to-take]'), '€130.00');
    await page.getByLabel('Customer’s language').focus();
    await page.mouse.wheel(0, 2_000);
    await until('the page has scrolled', () => page.evaluate(() => scrollY > 100));
    for (const line of [page.locator('.ways'), page.locator('[data-to-take]')]) {
      const isSeen = await line.evaluate((one) => {
        const { x, y } = one.getBoundingClientRect();
        return one.contains(document.elementFromPoint(x + 5, y + 10));
      });
      assert.ok(isSeen, 'the amount and the ways to pay are in view');
    }
    if (process.env.USHER_UI_SHOTS) await page.screenshot({ path: `${process.env.USHER_UI_SHOTS}/desk-bill.png` });

    await nav(page, 'Today');
    await page.locator(`a[href="/admin/sale/${dates[2]}"]`).click();
    await button(page, 'Instead: start a new sale').waitFor();
    await look(page, 'desk-unfinished');
    await button(page, 'Instead: start a new sale').click();
    await hold(page, 1);
    await shows(total(page), '€45.00');
    assert.equal(await page.locator('[data-chosen]').count(), 0);
    assert.deepEqual(page.complaints, []);
  },
});
