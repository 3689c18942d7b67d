import { expect, test } from 'vitest';
import { read } from '$lib/api/problem';
import { choiceFor, countUndecided, type GivenAccess, MemberChange, sortedByKind } from './member-change';

function access(id: string, details: Partial<GivenAccess> = {}): GivenAccess {
  return { kind: 'api_key', id, name: id, ends: true, can_take_over: true, ...details };
}
const website = access('website');
const scanner = access('scanner');
const oldKey = access('old-key', { ends: false });
const oldWebhook = access('old-webhook', { kind: 'webhook', ends: false });

/** Records the requests of a change. Each request in `failures` fails once, with the status given there. */
function recordedChange(failures: Record<string, number> = {}) {
  const sent: string[] = [];
  const pendingFailures = new Map(Object.entries(failures));
  async function send(request: string): Promise<void> {
    sent.push(request);
    const status = pendingFailures.get(request);
    pendingFailures.delete(request);
    if (status) throw await read(undefined, status);
  }
  const change = new MemberChange({
    takeOver: (ids) => send(`take over ${ids.join(', ')}`),
    changeMember: () => send('change member'),
    end: ({ id }) => send(`end ${id}`),
  });
  return { change, sent };
}

test('what the member made ends by default, and an unknown maker needs a choice', () => {
  expect(choiceFor(website, {})).toBe('end');
  expect(countUndecided([website, oldKey, oldWebhook], {})).toBe(2);
  expect(countUndecided([website, oldKey, oldWebhook], { 'old-key': 'end' })).toBe(1);
});

test('a choice for all leaves out what the owner can neither take over nor delete', async () => {
  const items = [access('made', { can_take_over: false }), access('unknown', { ends: false, can_take_over: false })];
  const { change, sent } = recordedChange();
  expect(countUndecided(items, {})).toBe(0);
  await change.run(items, { made: 'take_over', unknown: 'end' });
  expect(sent).toEqual(['change member']);
});

test('the list is sorted by kind, with API keys first', () => {
  expect(sortedByKind([oldWebhook, website, oldKey])).toEqual([website, oldKey, oldWebhook]);
});

test('the takeover comes before the change, and the deletions after it', async () => {
  const { change, sent } = recordedChange();
  const items = [website, scanner, oldKey, oldWebhook];
  await change.run(items, { website: 'take_over', 'old-key': 'end', 'old-webhook': 'take_over' });
  expect(sent).toEqual(['take over website, old-webhook', 'change member', 'end old-key']);
});

test('a refused takeover leaves the member as they are', async () => {
  const { change, sent } = recordedChange({ 'take over website': 403 });
  await expect(change.run([website, oldKey], { website: 'take_over', 'old-key': 'end' })).rejects.toThrow();
  expect(sent).toEqual(['take over website']);
  expect(change.step).toBe('take_over');
});

test('a refused change deletes nothing, and its retry does not take over again', async () => {
  const { change, sent } = recordedChange({ 'change member': 503 });
  const run = () => change.run([website, oldKey], { website: 'take_over', 'old-key': 'end' });
  await expect(run()).rejects.toThrow();
  await run();
  expect(sent).toEqual(['take over website', 'change member', 'change member', 'end old-key']);
});

test.each(['take over website', 'change member'])(
  'a key is deleted if the owner decides against keeping it after "%s" has failed',
  async (failing) => {
    const { change, sent } = recordedChange({ [failing]: 503 });
    await expect(change.run([website], { website: 'take_over' })).rejects.toThrow();
    await change.run([website], { website: 'end' });
    expect(sent.slice(-2)).toEqual(['change member', 'end website']);
  },
);

test('a failed deletion does not stop the others, and its retry leaves the member alone', async () => {
  const { change, sent } = recordedChange({ 'end old-key': 503 });
  const run = () => change.run([oldKey, oldWebhook], { 'old-key': 'end', 'old-webhook': 'end' });
  await expect(run()).rejects.toThrow();
  expect(sent.splice(0)).toEqual(['change member', 'end old-key', 'end old-webhook']);
  await run();
  expect(sent).toEqual(['end old-key', 'end old-webhook']);
});

test('a key that is already gone counts as ended', async () => {
  const { change } = recordedChange({ 'end old-key': 404 });
  await expect(change.run([oldKey], { 'old-key': 'end' })).resolves.toBeUndefined();
});
