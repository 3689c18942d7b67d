// What buyers see of names, passes, price steps and visit cards, and the programme on the house's own website.
import assert from 'node:assert/strict';
import { until } from './demo.mjs';
import { button, euros, inHours, says, stage } from './sentences/stage.mjs';
import { askForLink, followLink, signInByLink } from './sign-in-link.mjs';
import { checkAllViews } from './views.mjs';
import { addToBasket, fillIn, openOffers, pay, setParty, state } from './visitor.mjs';
import { pageWith } from './website.mjs';

const CASH = { method: 'box_office', kind: 'cash' };
const NAME = { id: 'name', text: 'Who is it for?', kind: 'name', required: true };
const standing = (quantity) => ({ areas: [{ area: 'Field', quantity }] });
const names = (page) => page.getByLabel(NAME.text);

/** Three days and a workshop in a field, at €40 each, and a pass to the three days for €90. */
async function festival(demo, details = {}) {
  const house = await stage(demo);
  const { call } = house;
  const { venue } = await call('GET', `/showtimes/${house.showtime}`);
  const areas = [{ name: 'Field', capacity: 50, category: 'Field' }];
  const plan = await call('POST', `/venues/${venue}/plans/generate`, { name: 'Field', sections: [], areas });
  const { id: event } = await call('POST', '/events', {
    title: 'Quay Days',
    state: 'published',
    category: 'festival',
    ...details,
  });
  const tier = { id: 'field', name: 'Day ticket', categories: ['Field'], price: euros(40) };
  const dates = [];
  for (const day of [10, 11, 12, 13]) {
    const body = { plan: plan.id, starts_at: `2099-07-${day}T12:00:00Z`, state: 'on_sale', price_tiers: [tier] };
    dates.push((await call('POST', `/events/${event}/showtimes`, body)).id);
  }
  const prices = [{ tier: 'field', price: euros(90) }];
  const pass = await call('POST', '/packages', {
    name: 'Weekend pass',
    showtimes: dates.slice(0, 3),
    prices,
    state: 'on_sale',
  });
  const widget = (attributes = `event="${event}"`) =>
    pageWith(demo, `<script src="${demo.url}/widget.js" async></script><usher-tickets ${attributes}></usher-tickets>`, {
      site: 'corn',
    });
  return { ...house, event, dates, tier, pass: pass.id, widget };
}

async function neverSays(page, words, name) {
  if (process.env.USHER_UI_SHOTS)
    await page.screenshot({ path: `${process.env.USHER_UI_SHOTS}/festival-${name}.png`, fullPage: true });
  assert.doesNotMatch(
    await page
      .locator('body')
      .evaluate(
        (body) =>
          body.innerText + (body.querySelector('usher-tickets')?.shadowRoot.querySelector('.widget').innerText ?? ''),
      ),
    words,
  );
  assert.deepEqual(page.complaints, []);
}
const look = (page, name) => neverSays(page, /season|subscri(?!be at)|renew|\bseat/i, name);

export const festivalShop = (demo) => ({
  'festival shop: two passes get a name each and camping once, with no word about seasons or seats': async () => {
    const { page, call, event, buyer, widget } = await festival(demo, { questions: [NAME] });
    await call('POST', '/extras', {
      name: 'Camping',
      price: euros(25),
      vat_rate: 0,
      events: [event],
      whole_event: true,
    });
    await page.goto(`${demo.url}/e/${event}`);
    await page.getByRole('link', { name: 'Book pass: Weekend pass' }).waitFor();
    await look(page, 'event');
    await checkAllViews(page, 'an event with a pass');
    const feed = await page.getByRole('link', { name: 'Calendar feed' }).getAttribute('href');
    assert.match(await (await fetch(demo.url + feed)).text(), /^BEGIN:VCALENDAR/);

    await page.goto(await widget());
    await page.locator('[data-pass]').getByText('3 dates · from €90').waitFor();
    await look(page, 'widget');
    await page.getByRole('link', { name: 'Book pass, Weekend pass' }).click();
    await page.locator('[data-total]', { hasText: '€180' }).waitFor();
    await look(page, 'pass');
    await addToBasket(page);
    await openOffers(page, 'Add extras');
    await says(page, 'For the whole event');
    await button(page.getByRole('group', { name: 'Camping' }), 'More').click();
    await fillIn(page, buyer.name, buyer.email);
    assert.deepEqual(await names(page).evaluateAll((all) => all.map(({ value }) => value)), [buyer.name, '']);
    await button(page, 'Pay €205.00').click();
    await page.getByRole('link', { name: `Please answer: ${NAME.text}` }).waitFor();
    await look(page, 'basket');
    await names(page).nth(1).fill('Zoe Abbott');
    await button(page, 'Pay €205.00').click();
    await pay(page);
    await state(page, 'paid');

    await page.getByText('Names on your tickets').click();
    assert.equal(await names(page).count(), 2);
    await names(page).nth(1).fill('Zoë Abbott');
    await button(page, 'Save').click();
    await button(page, 'Zoë Abbott').click();
    await says(page, 'Pass · Zoë Abbott');
    await page.getByText('See or change your 3 dates').click();
    await page.getByText('show details').click();
    await page.getByRole('button', { name: /^Add extras/ }).waitFor();
    await look(page, 'order');
    await page.goto(`${demo.url}/find`);
    await button(page, 'Zoë Abbott').waitFor();
    await look(page, 'my-tickets');
  },

  'festival shop: a name is added later, until the time that staff have set': async () => {
    const questions = [{ ...NAME, required: false, until_minutes_before_start: 120 }];
    const { page, call, dates, buyer } = await festival(demo, { questions });
    const hold = await call('POST', `/showtimes/${dates[3]}/holds`, standing(1));
    const order = await call('POST', '/orders', { holds: [hold.id], buyer, payment: CASH });
    await page.goto(`${demo.url}/o/${order.id}#${hold.token}`);
    await page.getByText(/^You can change it until .*13 July, 12:00/).waitFor();
    await names(page).fill('Zoe Abbott');
    await button(page, 'Save').click();
    await page.locator('[data-name]', { hasText: 'Zoe Abbott' }).waitFor();
    await look(page, 'named');
    await call('PATCH', `/showtimes/${dates[3]}`, { starts_at: inHours(1) });
    await page.reload();
    await page.getByText('Names on your tickets').click();
    await page.getByText('It’s too late to change this name online.').waitFor();
    assert.deepEqual([await names(page).isEditable(), await button(page, 'Save').count()], [false, 0]);
    await page.goto(`${demo.url}/find`);
    await page.locator('[data-name]', { hasText: 'Zoe Abbott' }).waitFor();
  },

  'festival shop: the total is right across a price step, before and after holding': async () => {
    const { page, call, dates, tier, widget } = await festival(demo);
    const early_prices = [
      { tickets: 3, price: euros(20) },
      { tickets: 2, until: '2098-03-04T09:00:00Z', price: euros(30) },
    ];
    for (const date of dates.slice(0, 2))
      await call('PATCH', `/showtimes/${date}`, { price_tiers: [{ ...tier, early_prices }] });
    const costs = (amount) => page.locator('[data-total]', { hasText: `€${amount}.00` }).waitFor();
    await page.goto(`${demo.url}/s/${dates[0]}`);
    await says(page, '3 left at this price, then €30');
    await costs(40);
    await setParty(page, 4);
    await costs(90);
    await look(page, 'steps');
    await addToBasket(page);
    await page.getByText('The lower price ran out').waitFor();
    await costs(90);
    await look(page, 'steps-basket');
    await page.getByRole('link', { name: 'Change tickets' }).click();
    await page.getByText(/^1 left at this price until .*4 Mar, 10:00, then €40/).waitFor();
    await button(page.getByRole('complementary'), 'Go to basket').waitFor();
    await setParty(page, 6);
    await costs(160);
    await addToBasket(page);
    await button(page, 'Pay €160.00').waitFor();

    await page.goto(await widget());
    await page.getByRole('button', { name: /^Book tickets, .*11 July/ }).click();
    await says(page, '3 left at this price, then €30');
    for (const total of [20, 40, 60, 90]) {
      await button(page, 'More').and(page.locator('[aria-disabled=false]')).click();
      await costs(total);
    }
    await button(page, 'Add to basket').click();
    await button(page, 'Checkout').waitFor();
    await page.getByText('3 × €20 + 1 × €30').waitFor();
    await look(page, 'steps-widget');
    await button(page, 'More').click();
    await costs(120);
  },

  'festival shop: a workshop tells visitors whom it is for, and gives a holder one ticket for each pass': async () => {
    const { page, call, dates, pass, buyer } = await festival(demo);
    await call('PATCH', `/showtimes/${dates[3]}`, { only_for: [{ package: pass }] });
    const hold = await call('POST', `/packages/${pass}/holds`, standing(1));
    await call('POST', '/orders', { holds: [hold.id], buyer, payment: CASH });
    await page.goto(`${demo.url}/s/${dates[3]}`);
    await says(page, 'Weekend pass holders only');
    await look(page, 'holders');
    await button(page, 'Sign in to book').click();
    await page.getByRole('link', { name: 'Weekend pass' }).waitFor();
    await look(page, 'holders-ways');
    await followLink(page, await askForLink(demo, page, buyer.email));
    await says(page, 'You can book one ticket for this date.');
    await page.locator('[data-total]', { hasText: '€40.00' }).waitFor();
    await addToBasket(page);
    await button(page, 'Pay €40.00').click();
    await pay(page);
    await state(page, 'paid');
    await page.goto(`${demo.url}/s/${dates[3]}`);
    await page.getByText('you already have yours for this date').waitFor();
    await look(page, 'holders-done');
  },

  'festival shop: a visit card shows what is left': async () => {
    const { page, call, dates, buyer, organization } = await festival(demo);
    const card = {
      name: 'Three days out',
      price: euros(90),
      vat_rate: 0,
      tickets_in_all: 3,
      discount: { basis_points: 10_000 },
    };
    const { id: scheme } = await call('POST', '/membership-schemes', card);
    const { customer } = await call('POST', '/membership-orders', { memberships: [{ scheme }], buyer, payment: CASH });
    await call('POST', `/showtimes/${dates[0]}/holds`, { ...standing(2), customer });
    await page.goto(`${demo.url}/find`);
    await signInByLink(demo, page, buyer.email);
    await page.goto(`${demo.url}/member?of=${organization}`);
    await says(page, '1 of 3 visits left');
    await look(page, 'visit-card');
    await page.getByRole('link', { name: 'Buy another for €90' }).click();
    await says(page, 'Who is it for?');
    await says(page, '3 tickets in all');
    await says(page, '1 of 3 visits left');
    await page.goto(`${demo.url}/s/${dates[1]}`);
    await says(page, 'Three days out: 1 visit left.');
    await page.locator('[data-total]', { hasText: '€40.00' }).waitFor();
    await look(page, 'visit-booking');

    await call('POST', `/showtimes/${dates[1]}/holds`, { ...standing(1), customer });
    await page.reload();
    await says(page, 'Three days out: 0 visits left.');
    await page.getByRole('button', { name: 'Add to basket' }).click();
    await page.getByText('No visits left: buy another card').click();
    await page.getByRole('button', { name: 'Add Three days out' }).click();
    await says(page, 'It starts straight away. If you already have one, you keep what’s left on it.');
    // Only two tickets for a date are covered, and they have one already.
    await page.getByRole('button', { name: 'Pay €130.00' }).waitFor();
  },

  'festival shop: a widget without an event lists the programme, and leads into booking and back': async () => {
    const { page, call, organization, widget } = await festival(demo);
    await until('both are found', async () => (await call('GET', `/search?organization=${organization}`)).total === 2);
    const scripts = [];
    page.on('request', (request) => request.url().includes('programme.js') && scripts.push(request.url()));
    await page.goto(await widget());
    await says(page, 'Weekend pass');
    assert.deepEqual(scripts, []);

    const titles = () => page.locator('[data-event] .words strong').allTextContents();
    await page.goto(await widget(`organization="${organization}" category="festival"`));
    await says(page, 'Quay Days');
    assert.deepEqual(await titles(), ['Quay Days']);
    await page.goto(await widget(`organization="${organization}"`));
    await says(page, 'Quay Days');
    assert.deepEqual(await titles(), ['The Salt Wedding', 'Quay Days']);
    await checkAllViews(page, 'the programme in the widget');
    await button(page, 'Book tickets, Quay Days').click();
    await page.getByRole('button', { name: /^Book tickets, .*10 July/ }).click();
    await button(page, 'More').and(page.locator('[aria-disabled=false]')).click();
    await button(page, 'Add to basket').click();
    await button(page, 'Checkout').waitFor();
    await page.reload();
    await page.getByRole('button', { name: 'All events' }).click();
    await says(page, 'The Salt Wedding');
    await look(page, 'programme');
    await button(page, 'Checkout').click();
    await button(page, 'Pay €40.00').waitFor();
  },
});
