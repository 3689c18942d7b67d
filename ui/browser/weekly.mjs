// What a house sets up every week: a run in a hall that it draws, and a museum's time slots. Both count their inputs.
import assert from 'node:assert/strict';
import { api, signIn } from './demo.mjs';
import { newHouse } from './season.mjs';
import { checkAllViews, SMALL_PHONE } from './views.mjs';
import { DESK, visitor } from './visitor.mjs';
import { originOf, pageWith } from './website.mjs';

async function shoot(page, name) {
  if (process.env.USHER_UI_SHOTS)
    await page.screenshot({ path: `${process.env.USHER_UI_SHOTS}/weekly-${name}.png`, fullPage: true });
}

/** The owner of a new organisation, who has just added its venue. */
async function newManager(demo, name) {
  const { id, house, owner } = await newHouse(demo, `${name} ${Date.now()}`);
  const page = await visitor(DESK);
  let inputs = 0;
  const press = (name, role = 'button') => (inputs++, page.getByRole(role, { name }).first().click());
  async function write(values) {
    for (const [label, value] of Object.entries(values)) {
      const field = page
        .getByLabel(new RegExp(`^\\s*${label}`))
        .and(page.locator('input, textarea'))
        .last();
      await field.fill(value);
      await field.dispatchEvent('change');
      inputs++;
    }
  }
  async function publish(inputsMax) {
    await press('Publish event');
    await page.getByText('Your event is published.').waitFor();
    assert.ok(inputs <= inputsMax, `${inputs} inputs`);
    return page.url().split('/').pop();
  }
  const datesOf = async (event) =>
    (await api(house, 'GET', `/api/v1/showtimes?event=${event}&limit=100&consistency=linearizable`)).items;
  await signIn(demo, page, owner);
  await page.goto(`${demo.url}/admin`);
  await press('Add venue', 'link');
  await write({ Name: name, Street: 'Lindengasse 4', Town: 'Vienna' });
  await press('Add venue');
  await page.getByRole('link', { name: 'Draw a plan' }).waitFor();
  return { id, house, page, press, write, publish, datesOf };
}

async function run(demo) {
  const { house, page, press, write, publish, datesOf } = await newManager(demo, 'Playhouse');
  await press('Draw a plan', 'link');
  await write({ Rows: '18', 'Seats per row': '18, 20, 22, 24', Curve: '20' });
  await press('Centre aisle', 'checkbox');
  await press('Add to the plan');
  await press('Rows of Stalls');
  await press(/^Row A/);
  await press('Wheelchair spaces', 'checkbox');
  await page.getByText('have no companion seat').waitFor();
  await shoot(page, 'plan');
  await press('Save…');
  await page.getByText('Capacity: 420.').waitFor();
  await write({ Name: 'Main house' });
  await press('Save plan');
  await page.getByText('Plan saved').waitFor();
  await press('Programme', 'link');
  await press('New event', 'link');
  await write({ Title: 'The Seagull' });
  await press('Next: add performances', 'link');
  await press('By weekday');
  await write({ From: '2099-03-02', Until: '2099-03-29', 'Sales open': '2099-01-10T10:00' });
  for (const day of ['Wed', 'Thu', 'Fri', 'Sat']) await press(day);
  await press('Add a matinee');
  await page.getByRole('option', { name: 'Main house (420 seats)' }).waitFor({ state: 'attached' });
  await shoot(page, 'run');
  await press('Add 20 performances and set prices');
  await press('Add a tax');
  await write({ 'Standard, Price': '30', 'Per cent': '13' });
  await press('Save and publish…');
  const event = await publish(80);
  assert.equal((await api(house, 'GET', '/api/v1/price-defaults')).taxes[0].basis_points, 1300);

  const dates = await datesOf(event);
  const { places } = await api(house, 'GET', `/api/v1/plans/${dates[0].plan}/geometry`);
  await api(house, 'POST', '/api/v1/blocks', {
    showtimes: dates.map(({ id }) => id),
    places: [places[50].id],
    reason: 'House seats',
  });
  await press(/^Performances$/, 'link');
  await press('In a calendar');
  await press(/ 1 April 2099/);
  await press('Add 1 performance');
  await page.getByText('1 performance added.').waitFor();
  await press('Select all', 'checkbox');
  await press('Length…');
  await write({ Length: '150' });
  await press('Change 21 performances');
  await page.getByText('21 performances changed.').waitFor();
  await press('Texts and pictures', 'link');
  await page.getByText('An event with performances').waitFor();
  await press('Copy event');
  await page.getByRole('dialog').getByRole('button', { name: 'Copy event' }).click();
  await press('Add 21 performances');
  await page.getByText('21 performances added.').waitFor();
  const copies = await datesOf(/evt_\w+/.exec(page.url())[0]);
  assert.deepEqual(
    copies.map((one) => one.places.blocked),
    Array(21).fill(1),
  );
  assert.match(`${copies[0].on_sale_from} ${copies[0].local_ends_at}`, /^2100-01-09.* 2100-03-03T22:00/);
  assert.deepEqual(page.complaints, []);
}

async function museum(demo) {
  const { id, house, page, press, write, publish, datesOf } = await newManager(demo, 'Museum');
  await press('Programme', 'link');
  await press('New event', 'link');
  await write({ Title: 'Costumes' });
  await press('English');
  await write({ Description: 'On show:\n- Hats\n- https://example.org/gowns' });
  await press('Next: add performances', 'link');
  await press('Timed entry');
  await write({ From: '2099-03-02', Until: '2099-03-09', 'People per': '40' });
  await page.locator('[data-coming]').nth(7).waitFor();
  await shoot(page, 'slots');
  await press('Add 120 time slots and set prices');
  await press('Add a ticket type');
  await write({ 'General admission, Full': '12', 'General admission, Reduced': '8', 'Quota.*Reduced': '1' });
  await shoot(page, 'prices');
  await press('Save and publish…');
  await page.getByText('120 performances have no VAT').waitFor();
  const event = await publish(30);

  await press(/^Performances$/, 'link');
  await press(/^Select Mon.* 9 Mar/, 'checkbox');
  assert.deepEqual([await page.locator('[data-date]').count(), await page.getByText('Clashes').count()], [8, 0]);
  await shoot(page, 'dates');
  await press('Capacity…');
  await write({ 'General admission': '25' });
  await page.locator('[data-current=true]').waitFor();
  await shoot(page, 'capacity');
  await press('Change 15 performances');
  await page.getByText('15 performances changed.').waitFor();
  for (const name of ['Today', 'Programme']) {
    await press(name, 'link');
    await page
      .getByRole('link', { name: /^(Times|15 time slots)/ })
      .nth(7)
      .waitFor();
    await shoot(page, name);
  }

  const buyer = await visitor(SMALL_PHONE);
  await buyer.goto(`${demo.url}/e/${event}`);
  await buyer.getByRole('listitem').getByRole('link', { name: 'example.org/gowns' }).waitFor();
  await checkAllViews(buyer, 'weekly-picker');
  await buyer.getByRole('button', { name: 'Later' }).click();
  await buyer.getByRole('link', { name: '10:30 25 left' }).click();
  const more = buyer.getByRole('group', { name: 'Reduced' }).getByRole('button').last();
  await more.click();
  assert.ok(await more.isDisabled());
  await shoot(buyer, 'party');
  await buyer.getByRole('button', { name: 'Add to basket' }).click();
  await buyer.locator('option:disabled', { hasText: 'Reduced (Sold out)' }).first().waitFor({ state: 'attached' });
  assert.deepEqual([...page.complaints, ...buyer.complaints], []);

  // In the widget, somebody else takes the last reduced ticket first.
  await api(house, 'PUT', `/api/v1/organizations/${id}/sites`, { origins: [originOf('museum')] });
  const code = `<script src="${demo.urls[0]}/widget.js" async></script><usher-tickets event="${event}"></usher-tickets>`;
  await buyer.goto(await pageWith(demo, code, { site: 'museum' }));
  await buyer.locator('.slots').waitFor();
  await shoot(buyer, 'widget');
  await buyer.getByRole('button', { name: '10:00' }).click();
  await more.click();
  const [slot] = await datesOf(event);
  const { areas } = await api(house, 'GET', `/api/v1/plans/${slot.plan}/geometry`);
  await api(house, 'POST', `/api/v1/showtimes/${slot.id}/holds`, {
    areas: [{ area: areas[0].id, quantity: 1, ticket_type: 'reduced' }],
  });
  await buyer.getByRole('button', { name: 'Add to basket' }).click();
  await buyer.getByText('There aren’t enough tickets of that type').waitFor();
  await buyer.getByText('Sold out').waitFor();
}

async function levy(demo) {
  const { house, page, press, write } = await newManager(demo, 'Spa theatre');
  await press('Settings', 'link');
  await press('VAT and fees', 'link');
  await press('Add a tax');
  const kind = page.getByRole('combobox', { name: 'Kind' });
  assert.equal(await kind.inputValue(), 'vat');
  await write({ Tax: 'Kurtaxe', 'Per cent': '5' });
  await page.getByRole('button', { name: 'Save', disabled: true }).waitFor();
  assert.equal(await kind.getAttribute('aria-invalid'), 'true');
  await shoot(page, 'levy');
  await kind.selectOption('levy');
  await press('Save');
  await page.getByRole('status').getByText('Saved').waitFor();
  const { taxes } = await api(house, 'GET', '/api/v1/price-defaults?consistency=linearizable');
  assert.equal(taxes[0].kind, 'levy');
}

export const weekly = (demo) => ({
  'weekly: a tax whose name is overwritten needs its kind again, and is saved as a levy': () => levy(demo),
  'weekly: a drawn plan gets dates with matinees and prices, and a copy of the event keeps its blocks': () => run(demo),
  'weekly: time slots get a capacity and a quota, and are sold on the event page and in the widget': () => museum(demo),
});
