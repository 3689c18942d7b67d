import { beforeEach, expect, test, vi } from 'vitest';
import { visit } from '$lib/api/storage';
import { loadWords } from '$lib/i18n/words.svelte';
import { partsOf } from './night-slots';
import { hasEarlier, SlotPicker } from './slot-picker';
import { dayOf, readDays, readNextWithRoom, type Slot, timeOf } from './slots';

type Query = { from: string; limit: number; cursor?: string };
const node = vi.hoisted(() => ({ slots: [] as Slot[], limits: [] as number[] }));
vi.mock('$lib/api/client', () => ({
  given: (answer: unknown) => Promise.resolve(answer),
  client: {
    GET(_: string, { params: { query } }: { params: { query: Query } }) {
      node.limits.push(query.limit);
      const rest = node.slots.filter(({ starts_at }) => starts_at >= (query.cursor ?? query.from));
      return { items: rest.slice(0, query.limit), next_cursor: rest[query.limit]?.starts_at };
    },
  },
}));

/** Twenty days with a slot every quarter of an hour, except on 3 March. */
beforeEach(() => {
  visit.set('usher.zone.museum');
  node.limits = [];
  node.slots = Array.from({ length: 20 * 96 }, (_, n) => {
    const at = new Date(Date.parse('2099-03-01') + n * 900_000).toISOString();
    const sale = { state: 'on_sale', tickets: { status: 'available' }, places: { free: 2 } };
    return { id: at, event: 'museum', zone: 'UTC', starts_at: at, local_starts_at: at, ...sale } as unknown as Slot;
  }).filter((slot) => dayOf(slot) !== '2099-03-03');
});

async function open(day = ''): Promise<SlotPicker> {
  const picker = new SlotPicker('museum', await readDays('museum', day), () => undefined);
  await vi.waitFor(() => expect(picker.state.isListing).toBe(false));
  return picker;
}
const shown = ({ state }: SlotPicker) => state.days.map((day) => Number(day.slice(8)));

test('the first day takes one request, its night another, and every other button one slot', async () => {
  const picker = await open();
  expect([picker.state.slots?.length, shown(picker)]).toEqual([96, [1, 2, 4, 5, 6, 7, 8]]);
  expect(node.limits.filter((limit) => limit > 1)).toEqual([100, 25]);
  node.limits = [];
  await picker.choose('2099-03-06');
  expect([picker.state.slots?.length, node.limits]).toEqual([96, [100, 25]]);
});

test('a day from the address is opened, and the earlier ones can still be reached', async () => {
  const picker = await open('2099-03-12');
  expect([picker.state.day, picker.state.slots?.length, hasEarlier(picker.state)]).toEqual(['2099-03-12', 96, true]);
  await picker.showEarlier();
  await picker.showEarlier();
  expect([picker.state.day, hasEarlier(picker.state)]).toEqual(['2099-03-01', false]);
});

test('a sold-out day is passed over, and a closed one has no times', async () => {
  for (const slot of node.slots.slice(0, 96))
    Object.assign(slot, { tickets: { status: 'sold_out' }, sale: { status: 'sold_out', later: [] } });
  const picker = await open();
  expect(picker.state.day).toBe('2099-03-02');
  await picker.choose('2099-03-03');
  expect(picker.state.slots).toEqual([]);
});

test('the next time with room is a later one that takes the whole party', async () => {
  for (const at of [3, 40]) Object.assign(node.slots[at] ?? {}, { places: { free: 4 } });
  expect(await readNextWithRoom(node.slots[5] as Slot, 4)).toBe(node.slots[40]);
});

async function partsOn(day: string, times: string[]): Promise<string[]> {
  await loadWords('en');
  node.slots = node.slots.filter((slot) => times.includes(timeOf(slot)));
  const picker = await open();
  await picker.choose(day);
  const { slots = [], night } = picker.state;
  return partsOf(day, slots, night).map((part) => `${part.title}: ${part.slots.map(timeOf).join(' ')}`);
}

test('an evening goes on after midnight, and the night before is set apart', async () => {
  expect(await partsOn('2099-03-07', ['00:00', '01:00', '22:00', '23:30'])).toEqual([
    'Night of Friday to Saturday: 00:00 01:00',
    'Saturday: 22:00 23:30',
    'Night of Saturday to Sunday: 00:00 01:00',
  ]);
});

test('an early morning does not belong to the evening before', async () => {
  expect(await partsOn('2099-03-07', ['05:00', '23:00'])).toEqual([': 05:00 23:00']);
});
