//! What staff see while messages cannot be sent, on a node whose SMS gateway is a port that nothing listens on.
import assert from 'node:assert/strict';
import { clerk, look } from './clerk.mjs';
import { api, houseOf, PORT } from './demo.mjs';
import { withOwnNode } from './own-node.mjs';
import { newHouse } from './season.mjs';

const settings = `sms = { url = "http://127.0.0.1:${PORT + 66}/", body = "{number} {text}", countries = ["+49"] }`;

async function sellWithTextMessage(house) {
  const showtime = await houseOf(house, 200);
  const hold = await api(house, 'POST', `/api/v1/showtimes/${showtime}/holds`, { best_available: { quantity: 1 } });
  const buyer = { name: 'Ada', email: 'ada@example.org', phone: '+49 0171 3920012' };
  const payment = { method: 'box_office', kind: 'cash' };
  await api(house, 'POST', '/api/v1/orders', { holds: [hold.id], buyer, payment, text_messages: true });
}

export const outages = () => ({
  'outages: staff see why messages are not going out': () =>
    withOwnNode({ port: PORT + 64, settings }, async (cluster) => {
      const { house, owner } = await newHouse(cluster, 'Studio');
      await sellWithTextMessage(house);
      const page = await clerk(cluster, '/admin/outbox', { ...owner });
      await page.locator('[data-paused=sms]').getByText('cannot connect to 127.0.0.1').waitFor({ timeout: 30_000 });
      await page.reload();
      const waiting = page.locator('[data-mail="tel:+491713920012"]');
      await waiting.locator('summary').click();
      await waiting.getByText(/sending is paused: .*cannot connect/).waitFor();
      await look(page, 'outbox-paused');

      const { items: organizations } = await api(house, 'GET', '/api/v1/organizations');
      const { id } = organizations.find(({ name }) => name === 'Studio');
      const { items: members } = await api(house, 'GET', `/api/v1/organizations/${id}/members`);
      await api(cluster, 'PUT', `/api/v1/cluster/operators/${members[0].id}`);
      await page.goto(`${cluster.url}/admin/health`);
      await page.locator('[data-condition=sms_paused]').getByText('cannot connect to 127.0.0.1').waitFor();
      await page.locator('[data-condition=single_node]').getByText('There is only one node').waitFor();
      await page.getByText('no mail server is set up').waitFor();
      await look(page, 'health');
    }),

  'the pages have a web app manifest and icons, which iPhones need for notifications': () =>
    withOwnNode({ port: PORT + 67 }, async ({ url }) => {
      const html = await (await fetch(url)).text();
      const link = (rel) => new RegExp(`<link rel="${rel}" href="([^"]+)"`).exec(html)[1];
      const manifest = await (await fetch(url + link('manifest'))).json();
      for (const icon of [link('apple-touch-icon'), manifest.icons[0].src]) {
        assert.equal((await fetch(url + icon)).headers.get('content-type'), 'image/png', icon);
      }
    }),
});
