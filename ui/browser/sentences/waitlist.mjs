// What an entry's page and the newest e-mail say about a place on a waitlist.
import assert from 'node:assert/strict';
import { api, letters, until } from '../demo.mjs';
import { pay, state } from '../visitor.mjs';
import { button, lastEmailSays, says, scenariosFor, stage } from './stage.mjs';

/** Each step follows the one before it. */
async function entryAt(demo) {
  const house = await stage(demo);
  const { call, showtime, buyer, page } = house;
  await house.hold(18);
  const last = await house.hold(2);
  const body = JSON.stringify({ quantity: 2, buyer });
  const headers = { 'content-type': 'application/json' };
  const joined = await fetch(`${demo.url}/api/v1/showtimes/${showtime}/waitlist`, { method: 'POST', headers, body });
  const { id, token } = await joined.json();
  const read = () => call('GET', `/waitlist/${id}`);
  const reaches = (wanted) => until(`the entry is ${wanted}`, async () => (await read()).state === wanted, 30_000);
  async function confirm() {
    await page.goto(/http\S+#uwt_\S+/.exec((await letters(demo, buyer.email))[0].text)[0]);
    await reaches('waiting');
  }
  async function getOffer() {
    await confirm();
    await call('DELETE', `/holds/${last.id}`);
    await reaches('offered');
  }
  async function payBy(card) {
    await page.getByRole('link', { name: 'Book for €40' }).click();
    await page.getByRole('button', { name: /^Pay/, disabled: false }).click();
    await pay(page, card);
  }
  const book = (card) => getOffer().then(() => payBy(card));
  const leave = () => api({ ...demo, key: token }, 'DELETE', `/api/v1/waitlist/${id}`);
  return { ...house, link: `${demo.url}/w/${id}#${token}`, read, reaches, confirm, getOffer, payBy, book, leave };
}

const OFFER = /^Seats for you: The Salt Wedding/;
const CASES = {
  unconfirmed: {
    reach: () => undefined,
    heading: /^(Check your inbox|Not confirmed yet)$/,
    email: /^Confirm your place/,
  },
  waiting: {
    reach: ({ confirm }) => confirm(),
    heading: 'You’re on the waitlist',
  },
  offered: { reach: ({ getOffer }) => getOffer(), heading: '2 seats have come up', email: OFFER },
  ordered: { reach: ({ book }) => book('4000000000000002'), heading: 'Your order isn’t paid yet' },
  claimed: { reach: ({ book }) => book(), heading: 'You’ve taken up this offer', email: /^Your tickets/ },
  left: {
    reach: ({ confirm, leave }) => confirm().then(leave),
    heading: 'You’ve left the waitlist',
  },
  over: {
    async reach({ book, reaches, read, call }) {
      await book();
      await reaches('claimed');
      await call('POST', `/orders/${(await read()).order}/refunds`, {});
    },
    heading: 'You’re no longer on the waitlist',
    email: /^Your refund/,
  },
};

export const waitlistSentences = (demo) => ({
  ...scenariosFor('WaitlistState', CASES, async (wanted, { reach, heading, email }) => {
    const entry = await entryAt(demo);
    await reach(entry);
    await entry.reaches(wanted);
    await entry.page.goto('about:blank');
    await entry.page.goto(entry.link);
    await entry.page.getByRole('heading', { level: 1, name: heading }).waitFor();
    await lastEmailSays(entry, email);
    assert.deepEqual(entry.page.complaints, []);
  }),

  'sentences: an offer outlasts a payment that runs out, and an order that is changed': async () => {
    const entry = await entryAt(demo);
    const { page, call, showtime } = entry;
    await entry.getOffer();
    await call('POST', `/showtimes/${showtime}/waitlist`, {
      quantity: 2,
      buyer: { name: 'Nora', email: `nora.${showtime}@example.org` },
    });
    await entry.change({ payment_time_seconds: 10 });
    await entry.payBy('4000000000000002');
    await entry.reaches('ordered');
    await entry.reaches('offered');
    await entry.change({ payment_time_seconds: 600 });
    await page.goto(entry.link);
    await entry.payBy('4000000000000341');
    await lastEmailSays(entry, /^Payment not completed.*offer from the waitlist stands until/);

    await page.goto(entry.link);
    await entry.payBy('4000000000000002');
    await page.goto(entry.link);
    await page.getByRole('link', { name: 'View your order' }).click();
    await says(page, 'Your card was declined');
    await page
      .getByRole('status')
      .getByText(/^Your offer from the waitlist stands until/)
      .waitFor();
    await button(page, 'Change my order').click();
    await page.getByRole('button', { name: 'Pay €40.00', disabled: false }).click();
    await pay(page);
    await state(page, 'paid');
    await entry.reaches('claimed');
  },
});
