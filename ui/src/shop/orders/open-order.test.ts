import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { OpenOrder } from './open-order.svelte';

vi.mock('./store-offline', () => ({ putAside: () => undefined }));

const STARTS_AT = '2099-01-08T19:00:00Z';
const ORDER_TOKEN = 'uht_1';
const HOLDER_TOKEN = 'utt_1';
const ticketFor = (number: number) => ({ id: `tkt_${number}`, showtime: `sht_${number}`, state: 'valid' });
const itemFor = (number: number) => ({ hold: `hld_${number}`, showtime: `sht_${number}`, starts_at: STARTS_AT });
const ORDER = {
  id: 'ord_1',
  state: 'paid',
  organization: 'org_1',
  items: [itemFor(1), itemFor(2)],
  tickets: [ticketFor(1), ticketFor(2)],
  payments: [],
  refunds: [],
};

/** The server's answers by path. A number is the status of a refusal. */
let answers: Record<string, object | number>;
/** The paths that answer only to a bearer token. */
let unpublished: string[];
let pathsAskedWithToken: string[];

beforeEach(() => {
  answers = {
    'orders/ord_1': ORDER,
    'tickets/tkt_1': ticketFor(1),
    'tickets/tkt_2': ticketFor(2),
    'showtimes/sht_1': { id: 'sht_1', event: 'evt_1', venue: 'ven_1', starts_at: STARTS_AT },
    'showtimes/sht_2': { id: 'sht_2', event: 'evt_2', starts_at: STARTS_AT },
    'events/evt_1': { id: 'evt_1', title: 'Hamlet', organization: 'org_1', state: 'draft' },
    'events/evt_2': { id: 'evt_2', title: 'Tosca', organization: 'org_1', state: 'published' },
    'venues/ven_1': { id: 'ven_1', name: 'Studio' },
  };
  unpublished = [];
  pathsAskedWithToken = [];
  vi.stubGlobal('fetch', async (url: string, { headers }: { headers: Headers }) => {
    const path = new URL(url).pathname.replace('/api/v1/', '');
    const hasToken = [ORDER_TOKEN, HOLDER_TOKEN].some((token) => headers.get('authorization') === `Bearer ${token}`);
    if (hasToken) pathsAskedWithToken.push(path);
    const isBooked = hasToken && ['ord_1', 'tkt_1'].includes(headers.get('x-booking') ?? '');
    const answer = unpublished.includes(path) && !isBooked ? 404 : (answers[path] ?? 404);
    if (typeof answer === 'number') return Response.json({ code: 'refused', status: answer }, { status: answer });
    if (!headers.get('accept')?.includes('svg')) return Response.json(answer);
    return new Response('<svg/>', { headers: { 'content-type': 'image/svg+xml' } });
  });
});
afterEach(() => vi.unstubAllGlobals());

async function openOrder(): Promise<OpenOrder> {
  const open = new OpenOrder('ord_1');
  open.token = ORDER_TOKEN;
  await open.load();
  return open;
}

test('the order’s token is sent only for the records that are not public', async () => {
  unpublished = ['showtimes/sht_1', 'events/evt_1', 'venues/ven_1'];
  const open = await openOrder();
  expect(open.performances.map(({ id }) => id)).toEqual(['sht_1', 'sht_2']);
  expect(open.venues.ven_1?.name).toBe('Studio');
  expect(Object.keys(open.codes)).toEqual(['tkt_1', 'tkt_2']);
  expect(pathsAskedWithToken).toEqual(unpublished);
  expect(open.isPublished).toBe(false);
});

test('a ticket that was passed on opens its unpublished event with the holder’s token', async () => {
  unpublished = ['showtimes/sht_1', 'events/evt_1', 'venues/ven_1'];
  const open = new OpenOrder('', 'tkt_1');
  await open.load(HOLDER_TOKEN);
  expect(open.events.evt_1?.title).toBe('Hamlet');
  expect(open.venues.ven_1?.name).toBe('Studio');
  expect(open.codes.tkt_1).toBe('<svg/>');
});

test.each(['showtimes/sht_1', 'events/evt_1', 'venues/ven_1'])(
  'a refusal of %s is reported, hides no other ticket, and is not asked for again and again',
  async (path) => {
    answers[path] = 404;
    const open = await openOrder();
    expect(open.performanceProblem?.status).toBe(404);
    expect(open.performances.at(-1)?.id).toBe('sht_2');
    expect(open.codes.tkt_2).toBe('<svg/>');
    expect(open.isUnsettled).toBe(false);
  },
);

test('a performance that failed to load is asked for until it arrives', async () => {
  const working = answers;
  answers = { ...working, 'showtimes/sht_1': 500 };
  const open = await openOrder();
  expect(open.isUnsettled).toBe(true);
  answers = working;
  await open.load();
  expect(open.performanceProblem).toBeUndefined();
  expect(open.isUnsettled).toBe(false);
});

test('a refused code is not asked for again and again, and does not hold up the next code', async () => {
  answers['tickets/tkt_1'] = 403;
  const open = await openOrder();
  expect(Object.keys(open.codes)).toEqual(['tkt_2']);
  expect(open.isUnsettled).toBe(false);
});

test('an unpaid order stops waiting for its payment once its link is refused', async () => {
  answers['orders/ord_1'] = { ...ORDER, state: 'pending', tickets: [] };
  const open = await openOrder();
  answers['orders/ord_1'] = 401;
  await open.load();
  expect(open.problem?.status).toBe(401);
  expect(open.isUnsettled).toBe(false);
});

test('tickets stay on the screen when their link is refused later', async () => {
  const open = await openOrder();
  answers['orders/ord_1'] = 401;
  await open.load();
  expect(open.problem).toBeUndefined();
  expect(open.usable).toHaveLength(2);
});
