//! What the gallery shows in the parts: a small house with seats in every state, and what they cost.
import type { Schemas } from '$lib/api/client';
import type { Entry } from '$lib/api/waitlist';
import type { Show } from '$shop/showtimes/show';
import { BLOCKED, FREE, HELD, House, SOLD } from '$domain/seat-map/house';
import { tiersOf } from '$domain/seat-map/tiers';

export const euro = (amount: number) => ({ amount, currency: 'EUR' });

const TIERS = ['Front stalls', 'Stalls', 'Circle', 'Gallery', 'Restricted view'];
const [SEATS, PITCH] = [12, 24];
const prices = TIERS.map((_, i) => euro(9_500 - i * 1_800));

const of = {
  price_tiers: TIERS.map((name, i) => ({ id: `t${i}`, name, categories: [name], price: prices[i] })),
  prices: TIERS.map((_, i) => ({ tier: `t${i}`, from: prices[i], to: prices[i], ticket_types: [{ price: prices[i], total: prices[i], further: prices[i] }] })),
} as unknown as Schemas['Showtime'];

const geometry: Schemas['Geometry'] = {
  name: 'A small house', size: { x: 400, y: 200 }, focal_point: { x: 150, y: -60 },
  categories: TIERS.map((name) => ({ name, color: '#000000' })),
  sections: [{ id: 'house', name: 'House' }],
  rows: TIERS.map((_, row) => ({ section: 0, label: String(row + 1), first: row * SEATS, len: SEATS })),
  places: TIERS.flatMap((_, row) => Array.from({ length: SEATS }, (_, i) => ({
    id: `${row + 1}-${i + 1}`, label: `House ${row + 1}-${i + 1}`, number: String(i + 1), row, x: i * PITCH, y: row * PITCH, category: row, attributes: i === SEATS - 1 ? ['wheelchair'] : [],
  }))),
  areas: [], runs: TIERS.map((_, row) => [row * SEATS, SEATS]),
};

/** Each row has its price; in each, some seats are held, sold and not for sale. */
export function smallHouse(): House {
  const house = new House(geometry, tiersOf(of), of);
  for (let i = 0; i < house.count; i++) house.states[i] = { 3: HELD, 4: HELD, 5: SOLD, 6: SOLD, 7: BLOCKED }[i % SEATS] ?? FREE;
  house.known = true;
  house.recount(() => true);
  return house;
}
/** The seats that the visitor has chosen in it. */
export const CHOSEN = [0, 1, 13];

export const places: Schemas['PricedPlace'][] = [1, 2].map((seat) => ({ id: `1-${seat}`, label: `House 1-${seat}`, ...(seat === 2 ? { attributes: ['restricted_view'] } : {}), tier: 't0', price: euro(9_500), fees: euro(250) }));
export const receipt: Schemas['Receipt'] = {
  subtotal: euro(19_000), discount: euro(1_900), total: euro(17_600),
  fees: [{ name: 'Booking fee', amount: euro(500) }],
  taxes: [{ name: 'VAT 10 %', basis_points: 1_000, included: true, amount: euro(1_600) }],
};

export const showtimes = [3, 12, 12, 27].map((day, i) => ({ id: `s${i}`, starts_at: `2027-03-${String(day).padStart(2, '0')}T${i === 2 ? 14 : 19}:30:00Z`, zone: 'Europe/Vienna', tickets: { price_from: euro(2_300) }, sale: { status: i === 3 ? 'sold_out' : 'open', later: [] } })) as unknown as Schemas['Showtime'][];

export const questions: Schemas['Question'][] = [
  { id: 'meal', text: 'What will you eat?', kind: 'choice', choices: ['Soup', 'Salad'], required: true, per: 'order' },
  { id: 'note', text: 'Anything that we should know?', kind: 'text', required: false, per: 'order' },
] as unknown as Schemas['Question'][];

/** A show that is sold out, and seats that somebody on its waitlist is offered for the next two hours. */
export const show = { showtime: { ...of, id: 's9', zone: 'Europe/Vienna', starts_at: '2099-01-16T18:30:00Z' }, event: { id: 'evt', title: 'The Cherry Orchard', images: [{ color: '#7a3b5c' }] }, venue: { name: 'Theater am Ufer' } } as unknown as Show;
const [now, expires_at] = [0, 2 * 3_600_000].map((ms) => new Date(Date.now() + ms).toISOString());
export const offered = {
  entry: { id: 'wle', event: 'evt', state: 'offered', now, offer: { hold: 'hld', token: 'uht_0', expires_at } } as unknown as Entry,
  hold: { id: 'hld', places: places.map((place, i) => ({ ...place, label: `Circle B-${14 + i}` })), together: true, receipt, total: euro(17_600), expires_at } as unknown as Schemas['Hold'],
};
