import { expect, test } from 'vitest';
import { Refused } from '$lib/api/problem';
import { Justification } from './justification.svelte';

const refuse = (body: object) => () => Promise.reject(new Refused({ code: 'rule-violated', status: 422, ...body }));

test('a reason is asked for until the refused choice changes', async () => {
  let method = 'cash';
  const justification = new Justification({ choices: () => method });
  expect(await justification.attempt(refuse({ reason: 'reason-required', unusual: ['other_method'] }))).toBeUndefined();
  justification.reason = ' ';
  expect(justification.isMissing).toBe(true);
  justification.reason = 'Card expired ';
  expect([justification.isMissing, justification.ifUnusual]).toEqual([false, 'Card expired']);
  method = 'card';
  expect([justification.unusual, justification.ifUnusual]).toEqual([[], '']);
});

test('a preview asks for it at once, and other refusals are passed on', async () => {
  const justification = new Justification({ choices: () => [], previewed: () => ['admitted'] });
  expect(justification.isMissing).toBe(true);
  await expect(justification.attempt(refuse({}))).rejects.toThrow('rule-violated');
});
