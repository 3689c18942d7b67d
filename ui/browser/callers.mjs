// A caller's contact details and consent: taken in a sale or reservation, and changed later.
import assert from 'node:assert/strict';
import { button, clerk, focused, hold, look, shows } from './clerk.mjs';
import { letters, until } from './demo.mjs';
import { smallHouse } from './small-house.mjs';

const IVY = { name: 'Ivy Marsh', email: 'ivy.marsh@example.org', phone: '07700 900412' };

const field = (within, name) => within.getByRole(name === 'Name' ? 'combobox' : 'textbox', { name });
const choice = (within, channel, name) =>
  within.locator(`[data-consent=${channel}]`).getByRole('radio', { name, exact: true });
const channels = (within) =>
  within.locator('[data-consent]').evaluateAll((all) => all.map((one) => one.dataset.consent));

async function sent(page, path, act) {
  const isIt = (response) => response.url().endsWith(path) && response.request().method() === 'POST';
  const [response] = await Promise.all([page.waitForResponse(isIt), act()]);
  return response.json();
}
const pay = (page) => sent(page, '/orders', () => page.locator('.next button').click());

function hasAnswers({ call }, customer, expected) {
  return until(`the record has ${expected}`, async () => {
    const { consents } = await call('GET', `/customers/${customer}`);
    return consents.map(({ channel, state }) => `${channel} ${state}`).join(', ') === expected;
  });
}

export const callers = (demo) => ({
  'customers: new contact details reach upcoming bookings, and so does a cancellation': async () => {
    const house = await smallHouse(demo, 'Flint Street');
    const { call, showtime } = house;
    const old = { ...IVY, email: `ivy.${Date.now()}@example.org` };
    const email = `new.${old.email}`;
    const { id, customer } = await house.sell(['adult'], 'cash', old);
    const held = await call('POST', `/showtimes/${showtime}/holds`, { places: ['r0s1'] });
    await call('POST', '/reservations', { hold: held.id, ...old });
    const buyer = async () => (await call('GET', `/orders/${id}`)).buyer;
    const page = await clerk(demo, `/admin/customer/${customer}`, await house.member('box_office'));
    const dialog = page.getByRole('dialog');
    const box = dialog.getByLabel('Also update 2 upcoming bookings');

    // Enter comes before the box has appeared.
    await button(page, 'Edit details').click();
    await field(dialog, /^E-mail/).fill(email);
    await page.keyboard.press('Enter');
    await page.getByText('2 upcoming bookings now have the new details.').waitFor();
    assert.equal((await buyer()).email, email);
    await look(page, 'caller-updated');

    await button(page, 'Edit details').click();
    await field(dialog, 'Phone').fill('07700 900999');
    assert.ok(await box.isChecked());
    await look(page, 'caller-edit');
    await box.uncheck();
    await button(dialog, 'Save').click();
    await page.getByText('2 upcoming bookings still have the old details.').waitFor();
    assert.equal((await buyer()).phone, IVY.phone);

    await call('PATCH', `/showtimes/${showtime}`, { state: 'cancelled' });
    const isTold = async (address) =>
      (await letters(demo, address)).some(({ to, subject }) => to === address && /cancelled/i.test(subject));
    await until('the cancellation goes to the new address', () => isTold(email));
    assert.equal(await isTold(old.email), false);
    assert.deepEqual(page.complaints, []);
  },

  'customers: the desk takes a new caller’s phone number and consent by keyboard, and in a reservation': async () => {
    const house = await smallHouse(demo, 'Lantern Row');
    const page = await clerk(demo, `/admin/desk/${house.showtime}`, await house.member('box_office'));
    await hold(page, 2);
    await page.keyboard.press('n');
    await focused(page, '[role=combobox]');
    await page.keyboard.type(IVY.name);
    assert.deepEqual(await channels(page), []);
    await page.keyboard.press('Tab');
    await page.keyboard.type(IVY.phone);
    assert.deepEqual(await channels(page), ['phone', 'sms']);
    const [questions, sell] = await Promise.all(
      ['[data-questions]', '.next'].map((one) => page.locator(one).boundingBox()),
    );
    assert.ok(questions.y + questions.height <= sell.y, 'the button does not cover the questions');
    for (const key of ['Tab', 'Tab', 'Tab', 'ArrowRight', 'Tab', 'ArrowRight', 'ArrowRight'])
      await page.keyboard.press(key);
    await look(page, 'caller-desk');
    const order = await sent(page, '/orders', () => page.keyboard.press('Enter'));
    await hasAnswers(house, order.customer, 'phone granted, sms refused');
    const { phone, emails, consents } = await house.call('GET', `/customers/${order.customer}`);
    assert.deepEqual([order.buyer.phone, phone, emails], [IVY.phone, IVY.phone, []]);
    assert.equal(consents[0].wording, 'May we ring you with our news and offers?');

    await hold(page, 1);
    await page.keyboard.press('n');
    await field(page, 'Name').fill('Tom Reed');
    await field(page, 'Phone').fill('07700 900555');
    assert.ok(await choice(page, 'phone', 'Not asked').isChecked(), 'the next sale has no answers');
    await choice(page, 'sms', 'Yes').check();
    await button(page, /^Reserve/).click();
    const dialog = page.getByRole('dialog');
    assert.ok(await choice(dialog, 'sms', 'Yes').isChecked());
    await field(dialog, 'E-mail').fill('tom@example.org');
    await choice(dialog, 'email', 'Yes').check();
    await button(dialog, 'Go back').click();
    assert.ok(await choice(page, 'email', 'Yes').isChecked());
    await button(page, /^Reserve/).click();
    assert.ok(await choice(dialog, 'email', 'Yes').isChecked());
    await field(dialog, 'E-mail').fill('tim@example.org');
    assert.ok(await choice(dialog, 'email', 'Not asked').isChecked(), 'a yes does not pass to another address');
    await field(dialog, 'E-mail').fill('');
    await look(page, 'caller-reserve');
    const reservation = await sent(page, '/reservations', () => button(dialog, /^Reserve/).click());
    await hasAnswers(house, reservation.customer, 'sms granted');

    await page.goto(`${demo.url}/admin/desk/${house.showtime}?collect=${reservation.hold.id}`);
    await shows(page.locator('[data-consent=sms] .tag'), 'Yes');
    await choice(page, 'phone', 'No').check();
    await page.keyboard.press('k');
    const collected = await pay(page);
    assert.deepEqual([collected.customer, collected.buyer.phone], [reservation.customer, '07700 900555']);
    await hasAnswers(house, reservation.customer, 'phone refused, sms granted');
    assert.deepEqual(page.complaints, []);
  },

  'customers: the desk lifts no refusal by accident, and says if an answer was not saved': async () => {
    const house = await smallHouse(demo, 'Lamp Court');
    const { customer } = await house.sell(['adult'], 'cash', { name: IVY.name, email: IVY.email });
    await house.call('POST', `/customers/${customer}/consents`, { channel: 'email', granted: false });
    const page = await clerk(demo, `/admin/desk/${house.showtime}`, house.owner);
    const notice = page.locator('[data-record-notice]');
    await hold(page, 1);
    await page.keyboard.press('n');
    await field(page, 'Name').fill(IVY.name);
    await field(page, 'E-mail').fill(IVY.email);
    await choice(page, 'email', 'Yes').check();
    await pay(page);
    await notice.getByText('has said no to marketing before (E-mail)').waitFor();
    await hasAnswers(house, customer, 'email refused');
    await button(notice, 'Dismiss').click();

    await hold(page, 1);
    await page.keyboard.press('n');
    await field(page, 'E-mail').fill('somebody.else@example.org');
    await choice(page, 'email', 'Yes').check();
    await field(page, 'Name').fill('ivy');
    await page.getByRole('option', { name: IVY.name }).click();
    await shows(page.locator('[data-consent=email] .tag'), 'No');
    assert.equal(await page.locator('[data-consent] input').count(), 0, 'another customer’s answer is gone');
    await page.getByText('A yes was for another address or number').waitFor();
    await field(page, 'Phone').fill(IVY.phone);
    await page.getByText('This number will be added to their record.').waitFor();
    await choice(page, 'sms', 'Yes').check();
    await look(page, 'caller-known');
    await button(page, 'Change: E-mail').click();
    await choice(page, 'email', 'Yes').check();
    await page.route('**/consents', (route) => route.fulfill({ status: 500, json: { code: 'internal' } }));
    const order = await pay(page);
    await notice.getByText('The booking for Ivy Marsh went through').waitFor();
    await page.locator(`[data-sold=${order.id}]`).waitFor();
    await look(page, 'caller-unsaved');
    await page.unroute('**/consents');
    await button(notice, 'Try again').click();
    await notice.waitFor({ state: 'detached' });
    await focused(page, '[data-cell]');
    await hasAnswers(house, customer, 'email granted, sms granted');
    assert.equal((await house.call('GET', `/customers/${customer}`)).phone, IVY.phone);
  },
});
