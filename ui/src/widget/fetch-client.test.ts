import createOriginal from 'openapi-fetch';
import { expect, test } from 'vitest';
import createClient from './fetch-client';

test('it sends the same requests as the library that it replaces', async () => {
  const sent: unknown[] = [];
  const settings = {
    baseUrl: 'https://tickets.example',
    fetch: async (request: Request) => {
      sent.push([request.method, request.url, [...request.headers].sort(), await request.text()]);
      return Response.json({ code: 'conflict' }, { status: 409 });
    },
  };
  const params = { path: { hold: 'a/b' }, query: { limit: 100, after: undefined } };
  for (const client of [
    createClient(settings),
    createOriginal(settings) as unknown as ReturnType<typeof createClient>,
  ]) {
    await client.GET('/holds/{hold}', { params });
    const answer = await client.PATCH('/holds/{hold}', {
      params,
      headers: { 'x-hold-token': 't' },
      body: { places: [] },
    });
    expect(answer.error).toEqual({ code: 'conflict' });
  }
  expect(sent.slice(0, 2)).toEqual(sent.slice(2));
});
