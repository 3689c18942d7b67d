//! Polling ends with its page.
import { afterEach, expect, test, vi } from 'vitest';
import { follow } from './follow';

afterEach(() => void vi.useRealTimers());

test('polling that is ended during a request does not go on after the answer', async () => {
  vi.useFakeTimers();
  const look = vi.fn(() => new Promise((answer) => setTimeout(answer, 50)));
  const end = follow(look, () => true, 100, 100);
  await vi.advanceTimersByTimeAsync(260);
  expect(look).toHaveBeenCalledTimes(2);
  end();
  await vi.advanceTimersByTimeAsync(1_000);
  expect(look).toHaveBeenCalledTimes(2);
});
