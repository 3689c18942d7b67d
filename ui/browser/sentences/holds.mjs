// What the basket and the widget say about a hold.
import assert from 'node:assert/strict';
import { until } from '../demo.mjs';
import { holdInWidget, says, scenariosFor, stage } from './stage.mjs';

const CASES = {
  active: { reach: () => undefined, basket: 'Pay €40.00', widget: 'Checkout' },
  expired: { seconds: 30, reach: () => undefined, basket: 'Time is up', widget: 'Your seats have been released' },
  released: {
    reach: ({ call }, { id }) => call('DELETE', `/holds/${id}`),
    basket: 'Your seats have been released',
    widget: 'Your seats have been released',
  },
  confirmed: {
    reach: ({ call, buyer }, { id }) => call('POST', '/orders', { holds: [id], buyer, payment: { method: 'mock' } }),
    basket: 'Payment not completed',
    widget: 'Payment not completed',
  },
};

export const holdSentences = (demo) =>
  scenariosFor('HoldState', CASES, async (state, { seconds = 600, reach, basket, widget }) => {
    const house = await stage(demo);
    const { page, call } = house;
    await house.change({ hold_ttl_seconds: seconds });
    const hold = await holdInWidget(house);
    await page.goto('about:blank');
    await reach(house, hold);
    await until(`the hold is ${state}`, async () => (await call('GET', `/holds/${hold.id}`)).state === state, 45_000);
    await page.goto(house.website);
    await says(page, widget);
    await page.goto(`${demo.url}/c/${hold.id}#${hold.token}`);
    await says(page, basket);
    assert.deepEqual(page.complaints, []);
  });
