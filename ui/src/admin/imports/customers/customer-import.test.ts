import { beforeEach, expect, test, vi } from 'vitest';
import type { Schemas } from '$lib/api/client';
import { read } from './read-for-tests';
import { Run } from './customer-import.svelte';

const requests = vi.hoisted(() => [] as Schemas['ImportedCustomer'][][]);
vi.mock('$lib/api/idempotency', () => ({
  Once: class {
    send = (request: (headers: object) => unknown) => request({});
  },
}));
// This server rejects customers with notes, and counts one consent in each request.
vi.mock('$lib/api/client', () => ({
  given: (answer: unknown) => answer,
  client: {
    POST(_: string, { body }: { body: Schemas['CustomerImport'] }) {
      requests.push(body.customers);
      return {
        rows: body.customers.map(({ details }) => ({ outcome: details.notes ? 'refused' : 'created' })),
        consents: [{ channel: 'email', granted: 1, refused: 0, overruled: 0 }],
      };
    },
  },
}));
beforeEach(() => void requests.splice(0));

async function sent(...text: string[]) {
  const run = new Run(read(...text), 'From the form', { preview: false, households: true });
  await run.send();
  return run;
}

test('a consent has its own wording or else the form’s', async () => {
  await sent(
    'E-mail,Newsletter,Newsletter: wording',
    'a@example.org,yes,Own',
    'b@example.org,yes,',
    'c@example.org,no,',
  );
  expect(requests.flat().map(({ consents }) => consents?.[0]?.wording)).toEqual(['Own', 'From the form', '']);
});

test('the refusals of lines that the page or the server leaves out are sent alone, and count as no import', async () => {
  const run = await sent('Name,E-mail,Notes,Newsletter', 'A,a@example.org;a@,,no', 'B,b@example.org,Rejected,no');
  expect(requests.flat().slice(1)).toMatchObject([
    { details: { name: '', emails: ['a@example.org'] }, consents: [{ granted: false }] },
    { details: { name: '', emails: ['b@example.org'] }, consents: [{ granted: false }] },
  ]);
  expect([run.counts.created, run.refused.length, run.hasLeftOutRefusals]).toEqual([0, 2, true]);
});

test('a consent is never sent if a later batch refuses, and the counts of the batches add up', async () => {
  const others = Array.from({ length: 500 }, (_, at) => `n${at}@example.org,`);
  const run = await sent('E-mail,Newsletter', 'a@example.org,yes', 'a@example.org,yes', ...others, 'a@example.org,no');
  expect(requests.flat().filter(({ consents }) => consents?.[0]?.granted)).toEqual([]);
  expect(run.consents[0]).toMatchObject({ granted: 2, overruled: 1 });
});

test('a person’s lines stay in one batch, so that the server counts them once', async () => {
  const others = Array.from({ length: 499 }, (_, at) => `n${at}@example.org,`);
  await sent('E-mail,Newsletter', ...others, 'a@example.org,yes', 'b@example.org,', 'A@example.org,yes');
  expect(requests.map(({ length }) => length)).toEqual([499, 3]);
});

test('a person with more lines than a batch takes is still sent', async () => {
  await sent('E-mail,Newsletter', ...Array.from({ length: 501 }, () => 'a@example.org,yes'));
  expect(requests.map(({ length }) => length)).toEqual([500, 1]);
});
