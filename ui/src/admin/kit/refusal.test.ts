import { mount } from 'svelte';
import { beforeAll, expect, test } from 'vitest';
import type { Problem } from '$lib/api/problem';
import { loadWords } from '$lib/i18n/words.svelte';
import Refusal from './Refusal.svelte';

beforeAll(() => loadWords('en'));

function shown(more: Partial<Problem>): string {
  const target = document.createElement('div');
  mount(Refusal, { target, props: { problem: { code: 'role-required', status: 403, ...more } } });
  return target.textContent.trim();
}

test('staff are not told the name of a scope, but are told whom to ask', () => {
  expect(shown({ detail: 'this needs the scope sell', scope: 'sell' })).toBe('You don’t have permission to do this');
  expect(shown({ detail: 'this is a colleague’s till: ask a manager' })).toContain('ask a manager');
});
