//! A door by its list: codes that the house signed, once each, as long as the list says so.
import { beforeAll, expect, test, vi } from 'vitest';
import { oldCodeHash } from './codes';
import cases from './door-cases.json';
import { base45, claimOf, DoorList } from './door-list';
import { ticketNumberOf } from './ticket-number';

const DIGITS = '0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ $%*+-./:';
const [SHOWTIME, TICKET] = [`sht_${'0'.repeat(25)}5`, `tkt_${'0'.repeat(25)}7`];
let pair: CryptoKeyPair;
let x = '';

function encode(bytes: Uint8Array): string {
  let text = '';
  for (let i = 0; i < bytes.length; i += 2) {
    const value = i + 1 < bytes.length ? ((bytes[i] as number) << 8) | (bytes[i + 1] as number) : (bytes[i] as number);
    text += `${DIGITS[value % 45]}${DIGITS[Math.floor(value / 45) % 45]}${i + 1 < bytes.length ? DIGITS[Math.floor(value / 2_025)] : ''}`;
  }
  return text;
}
async function code({ generation = 0, showtime = 5, key = 3, spoil = false, version = 1 } = {}): Promise<string> {
  const claim = new Uint8Array(37);
  claim.set([version, 0, key]);
  [claim[18], claim[34], claim[36]] = [7, showtime, generation];
  const said = Uint8Array.from([...new TextEncoder().encode('USHER1:'), ...claim]);
  const signature = new Uint8Array(await crypto.subtle.sign('Ed25519', pair.privateKey, said));
  if (spoil) signature[5] = (signature[5] as number) ^ 1;
  return `USHER1:${encode(Uint8Array.from([...claim, ...signature]))}`;
}
beforeAll(async () => {
  pair = (await crypto.subtle.generateKey('Ed25519', true, ['sign', 'verify'])) as CryptoKeyPair;
  x = (await crypto.subtle.exportKey('jwk', pair.publicKey)).x as string;
});
function door(of: { card?: { season_ticket: string; generation: number }; generation?: number; inside?: boolean; came?: boolean; transferred?: boolean; showtime?: string } = {}, slots: { id: string; starts_at: string }[] = []): DoorList {
  const list = new DoorList(SHOWTIME);
  list.learn([{ ticket: TICKET, number: 'K7TM-4QXP-H3D', label: 'Stalls A-1', ticket_type_name: 'Child', generation: 0, inside: false, ...of }], [{ kid: '3', x, crv: 'Ed25519', kty: 'OKP', use: 'sig' }], '', slots);
  return list;
}
const IMPORTED = `tkt_${'0'.repeat(25)}8`;
async function doorWithImported(oldCode: string): Promise<DoorList> {
  const list = new DoorList(SHOWTIME);
  list.learn([{ ticket: IMPORTED, number: 'K7TM-4QXP-H3D', label: 'Stalls A-1', ticket_type_name: '', generation: 1, inside: false, old_code: await oldCodeHash('org', oldCode) }], [{ kid: '3', x, crv: 'Ed25519', kty: 'OKP', use: 'sig' }], 'org');
  return list;
}

test('base45 is that of RFC 9285', () => {
  expect(new TextDecoder().decode(base45('%69 VD92EX0'))).toBe('Hello!!');
  expect(new TextDecoder().decode(base45('BB8'))).toBe('AB');
  expect([base45('GGW'), base45('::'), base45('A'), base45('a1')]).toEqual([undefined, undefined, undefined, undefined]);
});
test('a code names its ticket', async () => {
  expect(claimOf(await code({ generation: 2 }))).toMatchObject({ ticket: TICKET, showtime: SHOWTIME, generation: 2, key: 3 });
  expect(claimOf('USHER1:ABC')).toBeUndefined();
});
test('somebody comes in once, goes out, and comes in again', async () => {
  const list = door();
  const words = [];
  for (const way of ['in', 'in', 'out', 'out', 'in'] as const) words.push((await list.judge(await code(), way)).word);
  expect(words).toEqual(['admitted', 'already_inside', 'left', 'not_inside', 'admitted']);
  expect(await door().judge(TICKET, 'in')).toEqual({ word: 'admitted', ticket: TICKET, label: 'Stalls A-1' });
});
test('a typed ticket number admits once, also after a reprint, but not after a transfer', () => {
  const typed = ['k7tm 4qxp h3d', 'Ｋ７ＴＭー４ＱＸＰ–Ｈ３Ｄ', 'zbgs-4qxp-h3u', 'K7TM-4QXP', 'K7TM-4QXP-H30', TICKET];
  expect(typed.map(ticketNumberOf)).toEqual(['K7TM-4QXP-H3D', 'K7TM-4QXP-H3D', '2865-4QXP-H3V', undefined, undefined, undefined]);
  const list = door();
  expect([list, list, door({ generation: 1 }), door({ generation: 1, transferred: true })].map((one) => one.judgeNumber('K7TM-4QXP-H3D', 'in').word)).toEqual(['admitted', 'already_inside', 'admitted', 'replaced']);
  expect(list.judgeNumber('K7TM-4QXP-H3F', 'in').word).toBe('not_listed');
});
test('a slot admits from 15 minutes before its start until its end, and lets people back in later', async () => {
  const text = await code({ showtime: 6 });
  const id = `sht_${'0'.repeat(25)}6`;
  const timed = () => door({ showtime: id }, [{ id, starts_at: '2030-01-01T10:00:00Z' }]);
  const at = async (time: string, list = timed()) => (await list.judge(text, 'in', Date.parse(`2030-01-01T${time}Z`))).word;
  expect([await at('09:44'), await at('09:45'), await at('10:59'), await at('11:00')]).toEqual(['too_early', 'admitted', 'admitted', 'too_late']);
  expect(await at('15:00', door({ showtime: id, came: true }, [{ id, starts_at: '2030-01-01T10:00:00Z' }]))).toBe('admitted');
  const list = timed();
  expect([(await list.judge(text, 'in')).word, (await list.judge(text, 'out')).word, await at('15:00', list)]).toEqual(['admitted', 'left', 'admitted']);
});
test('what is wrong is told', async () => {
  const word = async (list: DoorList, of: Parameters<typeof code>[0] = {}) => (await list.judge(await code(of), 'in')).word;
  expect(await word(door(), { spoil: true })).toBe('forged');
  expect(await word(door(), { key: 4 })).toBe('forged');
  expect(await word(door(), { showtime: 6 })).toBe('wrong_showtime');
  expect(await word(door({ generation: 1 }))).toBe('replaced');
  expect(await word(door({ inside: true }))).toBe('already_inside');
  const other = door();
  other.learn([], [{ kid: '3', x, crv: 'Ed25519', kty: 'OKP', use: 'sig' }]);
  expect(await word(other)).toBe('not_listed');
  expect((await door().judge('WIFI:S:foyer', 'in')).word).toBe('no.code');
});
test('a genuine code that is newer than the list admits once, if staff say so', async () => {
  const [list, text] = [new DoorList(SHOWTIME), await code()];
  const readAt = (ms: number) => list.learn([], [{ kid: '3', x, crv: 'Ed25519', kty: 'OKP', use: 'sig' }], '', [], ms);
  const word = async (isVouchedFor: boolean, of = text) => (await list.judge(of, 'in', undefined, isVouchedFor)).word;
  readAt(0);
  expect([await word(false), await word(true), await word(true)]).toEqual(['newer', 'admitted', 'already_inside']);
  list.passed(TICKET, 'undone');
  expect([await word(false), await word(false, await code({ version: 2 }))]).toEqual(['newer', 'newer']);
  expect([await word(true, await code({ spoil: true })), await word(true, await code({ showtime: 6 }))]).toEqual(['forged', 'wrong_showtime']);
  readAt(1);
  expect(await word(true)).toBe('not_listed');
});
test('a code from another ticket system finds its ticket, once', async () => {
  const organization = `org_${'0'.repeat(25)}1`;
  expect(await oldCodeHash(organization, ' AB 12\n')).toBe('09f74c6cbb882b29d9fd8471721a00a1');
  expect(await oldCodeHash(organization, '0077')).toBe(await oldCodeHash(organization, '77'));
  const list = new DoorList(SHOWTIME);
  list.learn([{ ticket: TICKET, number: 'K7TM-4QXP-H3D', label: 'Stalls A-1', ticket_type_name: '', generation: 0, inside: false, old_code: '09f74c6cbb882b29d9fd8471721a00a1' }], [], organization);
  expect((await list.judge('ab12', 'in')).word).toBe('admitted');
  expect(await list.judge('AB12', 'in')).toEqual({ word: 'already_inside', ticket: TICKET, label: 'Stalls A-1' });
  expect((await list.judge('AB13', 'in')).word).toBe('no.code');
});
test.each([
  ['an unknown key', () => code({ key: 4, showtime: 6 })],
  ['a key with the same number as ours', () => code({ spoil: true, showtime: 6 })],
  ['a later format', async () => 'USHER2:AB C'],
])('an imported code from another Usher, with %s, finds its ticket', async (_, made) => {
  const text = await made();
  const list = await doorWithImported(text);
  expect(await list.judge(text, 'in')).toEqual({ word: 'admitted', ticket: IMPORTED, label: 'Stalls A-1' });
  expect((await list.judge(text, 'in')).word).toBe('already_inside');
  expect((await list.judge(await code({ key: 5 }), 'in')).word).toBe('forged');
});
test('a door with imported tickets does not call another Usher’s code for another performance forged', async () => {
  const text = await code({ key: 4, showtime: 7 });
  const list = await doorWithImported(await code({ key: 4, showtime: 6 }));
  expect((await list.judge(text, 'in')).word).toBe('not_listed');
  expect((await door().judge(text, 'in')).word).toBe('forged');
});
test('a browser that cannot check signatures also finds such a ticket', async () => {
  const text = await code({ spoil: true, showtime: 6 });
  vi.spyOn(crypto.subtle, 'importKey').mockRejectedValueOnce(new Error('Unrecognized name'));
  expect((await (await doorWithImported(text)).judge(text, 'in')).word).toBe('admitted');
});

const CARD = { season_ticket: `stk_${'0'.repeat(25)}7`, generation: 1 };
const card = (of: Parameters<typeof code>[0] = {}) => code({ version: 2, showtime: 9, generation: 1, ...of });
test('a card and the ticket for that evening share one admission', async () => {
  const list = door({ card: CARD });
  expect(await list.judge(await card(), 'in')).toEqual({ word: 'admitted', ticket: TICKET, label: 'Stalls A-1' });
  expect((await list.judge(await code(), 'in')).word).toBe('already_inside');
  expect((await list.judge(await card(), 'out')).word).toBe('left');
  expect((await list.judge(await code(), 'in')).word).toBe('admitted');
  expect((await list.judge(await card(), 'in')).word).toBe('already_inside');
});
test('a card admits after its ticket was reprinted, and if it is newer than the list', async () => {
  expect((await door({ card: CARD, generation: 4 }).judge(await card(), 'in')).word).toBe('admitted');
  expect((await door({ card: CARD }).judge(await card({ generation: 2 }), 'in')).word).toBe('admitted');
});
test('an old or forged card, or one without a ticket tonight, admits nobody', async () => {
  const list = door({ card: CARD });
  expect(await list.judge(await card({ generation: 0 }), 'in')).toEqual({ word: 'card.old', ticket: TICKET, label: 'Stalls A-1' });
  expect((await list.judge(await card({ spoil: true }), 'in')).word).toBe('forged');
  expect((await list.judge(await card({ version: 3 }), 'in')).word).toBe('no.code');
  expect(list.about(TICKET).inside).toBe(false);
  expect(await door().judge(await card({ showtime: 5 }), 'in')).toEqual({ word: 'card.no_ticket' });
});

type Case = { name: string; generation?: number; other_showtime?: boolean; slot_minutes?: number; scans: { way: 'in' | 'out'; generation?: number; minute?: number; verdict: string }[] };
test.each(cases as Case[])('$name', async ({ generation = 0, other_showtime, slot_minutes, scans }) => {
  const at = (minute: number) => Date.UTC(2030, 0, 1, 10, minute);
  const slots = slot_minutes ? [{ id: SHOWTIME, starts_at: new Date(at(0)).toISOString(), ends_at: new Date(at(slot_minutes)).toISOString() }] : [];
  const list = door({ generation, showtime: SHOWTIME }, slots);
  for (const scan of scans) {
    const text = await code({ generation: scan.generation, showtime: other_showtime ? 6 : 5 });
    expect((await list.judge(text, scan.way, at(scan.minute ?? 0))).word).toBe(scan.verdict);
  }
});
