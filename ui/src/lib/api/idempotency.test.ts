import { expect, test } from 'vitest';
import { Once } from './idempotency';
import { Refused } from './problem';

test('only the repeat of a request that got no answer has the same key', async () => {
  const [once, keys] = [new Once(), [] as unknown[]];
  async function send(content: string, status?: number): Promise<number> {
    const request = (headers: Record<string, string>) => {
      if (!keys.includes(headers['Idempotency-Key'])) keys.push(headers['Idempotency-Key']);
      return status ? Promise.reject(new Refused({ code: 'conflict', status })) : Promise.resolve();
    };
    await once.send(request, content).catch(() => undefined);
    return keys.length;
  }
  expect([await send('two seats', 503), await send('two seats', 503)]).toEqual([1, 1]);
  expect(await send('three seats', 409), 'another request').toBe(2);
  expect(await send('three seats'), 'after a refusal').toBe(3);
  expect(await send('three seats'), 'after an answer').toBe(4);
});
