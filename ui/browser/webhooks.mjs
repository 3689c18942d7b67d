//! Webhooks in the browser, with a server of the scenario's own: added, tested, failing, sent again, deleted.
import assert from 'node:assert/strict';
import { createHmac } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';
import { look } from './clerk.mjs';
import { api, signIn, until } from './demo.mjs';
import { DESK, visitor } from './visitor.mjs';
import { onAnotherDay } from './zones.mjs';

const signed = (secret, { headers, body }) =>
  `v1,${createHmac('sha256', Buffer.from(secret.slice('whsec_'.length), 'base64')).update(`${headers['webhook-id']}.${headers['webhook-timestamp']}.${body}`).digest('base64')}`;

async function manage(demo, server) {
  const page = await visitor(onAnotherDay(DESK));
  await signIn(demo, page);
  await page.goto(`${demo.url}/admin/webhooks/new`);
  await page.getByLabel('URL').fill(server.url.replace('//', '//ada:secret@'));
  const { components } = await api(demo, 'GET', '/api/v1/openapi.json');
  const offered = await page.locator('label.type').allTextContents();
  assert.deepEqual(['webhook.test', ...offered.map((type) => type.trim())].sort(), components.schemas.Change.properties.type.examples.sort());
  await page.getByLabel('Orders').uncheck();
  await page.getByRole('button', { name: 'Add webhook' }).click();
  await page.getByText('Choose at least one type of change.').waitFor();
  await page.getByLabel('event.deleted').check();
  await page.getByRole('button', { name: 'Add webhook' }).click();
  await page.getByRole('alert').getByText(/user name or password/).first().waitFor();
  await page.getByLabel('URL').fill(server.url);
  await page.getByLabel('What it’s for').fill('Website');
  await look(page, 'webhook-new');
  await page.getByRole('button', { name: 'Add webhook' }).click();
  const secret = await page.locator('[data-secret]').textContent();
  await look(page, 'webhook-secret');
  await page.getByRole('link', { name: 'Continue' }).click();

  await page.getByRole('button', { name: 'Send a test' }).click();
  const test = page.locator('[data-delivery="webhook.test"]');
  await test.locator('summary').getByText('HTTP 500').waitFor();
  server.status = 204;
  await page.getByRole('button', { name: 'Resend failed' }).click();
  await test.getByText('Delivered').waitFor();
  const event = await api(demo, 'POST', '/api/v1/events', { title: 'Soon gone' });
  await api(demo, 'DELETE', `/api/v1/events/${event.id}`);
  await until('the change arrives', () => server.calls.some((call) => call.body.includes(event.id)));
  for (const call of server.calls) assert.equal(call.headers['webhook-signature'], signed(secret, call));
  await page.locator('[data-delivery="event.deleted"]').first().waitFor();
  await test.locator('summary').click();
  await until('the body is shown', async () => (await test.getByLabel('Request body').inputValue()).includes('"type": "webhook.test"'));
  await look(page, 'webhook');

  await page.getByRole('button', { name: 'Switch off' }).click();
  await page.getByText('This webhook is off.').waitFor();
  await page.goto(`${demo.url}/admin/webhooks`);
  const row = page.locator(`[data-webhook="${server.url}"]`);
  await row.getByText('Off').waitFor();
  await look(page, 'webhooks');
  await row.getByRole('link').click();
  await page.getByRole('button', { name: 'Delete' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Delete' }).click();
  await page.getByRole('heading', { name: 'No webhooks yet' }).waitFor();
}

export const webhooks = (demo) => ({
  'staff: a webhook is added, tested, sent again and deleted': async () => {
    const server = { status: 500, calls: [] };
    const listening = createServer(async (request, response) => {
      server.calls.push({ headers: request.headers, body: await text(request) });
      response.writeHead(server.status).end();
    }).listen(0, '127.0.0.1');
    await once(listening, 'listening');
    server.url = `http://127.0.0.1:${listening.address().port}/usher`;
    try {
      await manage(demo, server);
    } finally {
      listening.close().closeAllConnections();
    }
  },
});
