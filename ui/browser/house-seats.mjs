// House seats for a whole run, and what the desk gives away.
import assert from 'node:assert/strict';
import { button, clerk, hold, look, printed, shows } from './clerk.mjs';
import { smallHouse } from './small-house.mjs';
import { live } from './visitor.mjs';

export const houseSeats = (demo) => ({
  'house: seats are blocked and released for a run, and its audience is written to': async () => {
    const { owner, showtime, call, sell, addPerformance } = await smallHouse(demo, 'Copper Row');
    const second = await addPerformance({ starts_at: '2099-01-02T19:00:00Z' });
    await sell(['adult'], 'cash', { name: 'Ida Marsh', email: 'ida@example.org' });
    const page = await clerk(demo, `/admin/house/${second}`, owner);
    const dialog = page.getByRole('dialog');
    await live(page);
    const { x, y, width, height } = await page.locator('[data-map]').boundingBox();
    await page.mouse.move(x + 2, y + 100);
    await page.mouse.down();
    await page.mouse.move(x + width - 2, y + height - 100);
    await page.mouse.up();
    await page.getByRole('heading', { name: '400 seats selected' }).waitFor();
    await button(page, 'Select rows').click();
    await page.getByRole('combobox', { name: 'Row', exact: true }).selectOption({ label: 'House, row 2' });
    await button(page, 'Select or clear this row').press('Enter');
    await page.getByLabel('Reason').fill('House seats');
    await button(page, 'Block 200 places').click();
    await dialog.getByLabel('All upcoming performances').check();
    await dialog.getByText(/Skipped, because sold or held: .*151/).waitFor();
    await look(page, 'block-run');
    await button(dialog, 'Block 399 places').click();
    await page.getByText('399 places are now off sale.').waitFor();

    await button(page, 'Release').click();
    await button(dialog, 'Include other performances').click();
    await dialog.getByLabel('Choose performances').check();
    await dialog.getByLabel('1 Jan').check();
    await dialog.getByLabel('2 Jan').uncheck();
    await button(dialog, 'Release 199 places').click();
    await page.getByText('The places are back on sale.').waitFor();
    assert.deepEqual((await call('GET', `/showtimes/${showtime}/blocks`)).items, []);

    await page.goto(`${demo.url}/admin/audience`);
    await page.getByRole('link', { name: 'House of 400' }).click();
    await page.getByLabel('All upcoming performances').check();
    await page.getByLabel('Subject').fill('Road closed');
    await page.getByRole('textbox', { name: 'Message' }).fill('Please come by tram.');
    await button(page, 'Preview').click();
    await button(dialog, 'Send to 1 person').click();
    await page.getByText('Everybody, 2 performances').waitFor();
    assert.deepEqual(page.complaints, []);
  },

  'desk: a group gets a house seat, a free place and no fees, and is on the guest list': async () => {
    const { owner, showtime, call } = await smallHouse(demo, 'Heron Wharf');
    const { price_tiers } = await call('GET', `/showtimes/${showtime}`);
    price_tiers[0].ticket_types[1].quota = 12;
    const fees = [{ name: 'Booking fee', amount: { amount: 100, currency: 'EUR' }, per: 'ticket' }];
    await call('PATCH', `/showtimes/${showtime}`, { price_tiers, fees });
    await call('POST', '/blocks', { showtimes: [showtime], places: ['r0s0', 'r0s1'], reason: 'Director' });
    const page = await clerk(demo, `/admin/desk/${showtime}`, owner);
    await shows(page.locator('[data-quota]'), '12 left');
    await page.getByText('Blocked places').click();
    await button(page, 'House 1-1').click();
    await button(page, 'Add to this sale').click();
    await page.getByLabel('Stalls, Adult').fill('2');
    await page.getByLabel('Stalls, Child').fill('13');
    await page.keyboard.press('Enter');
    await page.getByText('To go ahead, tick “Sell as a group booking”.').waitFor();
    await page.getByLabel('Sell as a group booking').check();
    await button(page, 'Find seats').click();
    await page.getByText('There aren’t enough tickets of that type left').waitFor();
    await page.getByLabel('Stalls, Child').fill('10');
    await page.keyboard.press('Enter');
    await page.getByText('Free places and waived fees').click();
    await page.getByLabel('Number of free places').fill('1');
    await page.getByLabel('Waive all fees').check();
    await shows(page.locator('[data-total]'), '€245.00');
    await page.getByLabel('Reason', { exact: true }).fill('Teacher');
    await page.getByLabel('Name', { exact: true }).fill('Alder School');
    await page.getByLabel('Customer’s language').selectOption('de');
    await look(page, 'desk-group');
    await button(page, 'Sell and print 12 tickets').click();
    const order = await call('GET', `/orders/${await page.locator('[data-sold]').getAttribute('data-sold')}`);
    assert.deepEqual([order.buyer.language, order.tickets.some(({ place }) => place === 'r0s0')], ['de', true]);
    await printed(page, 0);
    await page.locator('[data-sold] a').click();
    await page.getByText('1 free place · Fees waived · Reason: Teacher').waitFor();
    await page.getByRole('link', { name: 'House of 400' }).click();
    await page.getByRole('link', { name: 'Front of house' }).click();
    await button(page, 'Print').click();
    assert.match((await printed(page, 1)).text, /Guest list.*Alder School.*1 complimentary\s*Teacher/s);
    assert.deepEqual(page.complaints, []);
  },

  'desk: a group reserves two performances with free places, moves one, and pays the agreed total': async () => {
    const { owner, showtime, call, addPerformance } = await smallHouse(demo, 'Larch Lane');
    const second = await addPerformance({ starts_at: '2099-01-02T19:00:00Z' });
    const third = await addPerformance({ starts_at: '2099-01-03T19:00:00Z' });
    const page = await clerk(demo, `/admin/desk/${showtime}`, owner);
    const dialog = page.getByRole('dialog');
    await hold(page, 3);
    await page.getByText('Free places and waived fees').click();
    await page.getByLabel('Number of free places').fill('2');
    await page.getByLabel('Reason', { exact: true }).fill('Teachers');
    await button(page, 'Add a performance').click();
    await page.locator(`tr[data-date] a[href$="${second}"]`).click();
    await page.getByLabel('Stalls, Child').fill('4');
    await button(page, 'Reserve').click();
    await dialog.getByText('To pay €125.00').waitFor();
    await dialog.getByLabel('Name').fill('Alder School');
    await button(dialog, 'Reserve 7 tickets').click();
    await page.locator('[data-reserved]').waitFor();

    await page.goto(`${demo.url}/admin/reservations`);
    const row = page.getByRole('row').filter({ hasText: '2 free places · Teachers' });
    await button(row, 'Change: Alder School').click();
    await button(dialog, 'Move to another performance').click();
    await dialog.getByLabel('New performance').selectOption(third);
    await dialog.getByRole('row', { name: 'New total €45.00' }).waitFor();
    await button(dialog, 'Move reservation').click();
    await row.filter({ hasText: '3 Jan' }).getByRole('link', { name: 'Collect' }).click();

    await shows(page.locator('[data-total]'), '€125.00');
    assert.equal(await page.getByLabel('Number of free places').inputValue(), '2');
    await button(page, 'Sell and print 7 tickets').click();
    const order = await call('GET', `/orders/${await page.locator('[data-sold]').getAttribute('data-sold')}`);
    assert.deepEqual([order.total.amount, order.waiver.reason], [12_500, 'Teachers']);
    assert.deepEqual(order.items.map((item) => item.showtime).sort(), [second, third].sort());
    assert.deepEqual((await call('GET', '/reservations')).items, []);
    assert.deepEqual(page.complaints, []);
  },
});
