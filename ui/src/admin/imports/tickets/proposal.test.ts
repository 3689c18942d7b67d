//! Venues, plans, events, dates and prices are worked out from a file.
import { expect, test } from 'vitest';
import { currencyIn, paidOf } from './pricing';
import { type Catalogue, type Choice, type Form, hallOf, planOf, proposalOf, sourcesOf } from './proposal';
import { categoriesOf } from './seating';
import { stepsOf } from './steps';
import { read } from './testing';

const EMPTY: Catalogue = { venues: [], events: [], dates: [] };
const HOUSE: Catalogue = { venues: [{ id: 'ven', name: 'Playhouse', zone: 'America/New_York', plans: [{ id: 'pln', name: 'Hall' }] }], events: [{ id: 'evt', title: 'HAMLET' }], dates: [] };
const PLAN = categoriesOf({ seats: ['Best', 'Good', 'Cheap'].map((category, i) => ({ id: `id${i}`, section: 'Stalls', row: String(i + 1), seat: '1', category })), areas: [] });

function propose(text: string, catalogue = EMPTY, choice: Partial<Choice> = {}, form: Partial<Form> = {}) {
  const halls = sourcesOf(read(text).shows, { section: 'Hall', area: 'Floor', type: 'Standard', plan: 'Plan' }).map((source) => hallOf(source, choice, catalogue, 'Europe/Vienna'));
  const proposed = (confirmed: Form['confirmed']) => proposalOf(halls, catalogue, { pln: PLAN }, { currency: 'EUR', type: 'Standard', confirmed, entered: {}, time: '', now: Date.parse('2026-01-01'), ...form });
  const proposal = proposed(Object.fromEntries(proposed({}).dates.flatMap(({ bands }) => bands).map(({ key }) => [key, { price: '25' }])));
  const prices = proposal.dates.map(({ tiers }) => tiers.flatMap((tier) => (tier.ticket_types ?? []).map((type) => `${tier.categories} ${type.name} ${type.price.amount}${type.hidden ? ' hidden' : ''}`)));
  return { ...proposal, prices, plan: planOf(halls[0]!).trim().split('\n').slice(1), kinds: stepsOf(proposal.dates, 'Plan').map(({ kind }) => kind) };
}
/** A file in which every line is for the same show. */
const show = (names: string, ...lines: string[]) => [`Event;Date;Venue;${names}`, ...lines.map((line) => `Hamlet;2027-01-05 19:30;Playhouse;${line}`)].join('\n');

test('each thing is created once, however it is spelled, and times follow the clock change', () => {
  const { kinds, dates, gaps } = propose('Event,Date,Venue,Seat,Price\nHamlet,2027-03-27 19:30,Barn,A1,5\nHAMLET,27.03.2027 19:30,barn,A2,5\nHamlet,2027-03-28 19:30,Barn,A1,5');
  expect([kinds, gaps]).toEqual([['venue', 'plan', 'event', 'date', 'date'], []]);
  expect(dates.map(({ starts_at, shows }) => [starts_at, shows.length])).toEqual([['2027-03-27T18:30:00.000Z', 2], ['2027-03-28T17:30:00.000Z', 1]]);
});

test('an existing venue, plan, event and date are reused', () => {
  const file = show('Place;Price', 'id0;50', 'Stalls, Row 02, Seat 1;30');
  expect(propose(file, HOUSE)).toMatchObject({ kinds: ['date'], prices: [['Best Standard 2500', 'Good Standard 2500']], dates: [{ starts_at: '2027-01-06T00:30:00.000Z', unpriced: ['Cheap'] }] });
  const again = propose(file, { ...HOUSE, dates: [{ id: 'sht', title: 'Hamlet', venue: 'ven', starts_at: '2027-01-06T00:30:00Z' }] });
  expect([again.kinds, Object.values(again.found)]).toEqual([[], ['sht']]);
});

test('amounts and currencies are read as files write them', () => {
  expect(['45 TL', 'EUR 45.0000', '1.045,50 €', 'free'].map((text) => paidOf(text, 'EUR'))).toEqual([4500, 4500, 104_550, undefined]);
  expect(['£5', '5 CHF', '5'].map((price) => currencyIn(read(show('Price', price)).rows))).toEqual(['GBP', 'CHF', undefined]);
});

test('nothing is created until staff have given the full price', () => {
  expect(propose(show('Row;Seat;Price', '1;1;30'), HOUSE, {}, { confirmed: {} }).gaps).toEqual(['price']);
});

test('a new plan has the sold seats in order, and areas with the capacity that was entered', () => {
  const file = show('Code;Place;Price', '1;Stalls, Row 10, Seat 2;5', '2;Stalls 9-12;5', '3;Row B Seat 4;5', '4;;5', '5;;5');
  expect(propose(file, EMPTY, { capacities: { unreserved: 1 } }).gaps).toEqual(['capacity']);
  expect(propose(file, EMPTY, { capacities: { unreserved: 80 } })).toMatchObject({
    gaps: [], plan: ['Stalls,9,12,Stalls,,,Stalls 9-12', 'Stalls,10,2,Stalls,,,"Stalls, Row 10, Seat 2"', 'Hall,B,4,Hall,,,Row B Seat 4', ',,,Floor,Floor,80,unreserved'],
  });
});

test('a list of dates has prices for a category, for the whole plan, or none', () => {
  expect(propose(show('Category;Price', 'best;50', 'Good;30'), HOUSE).prices).toEqual([['Best Standard 5000', 'Good Standard 3000']]);
  expect(propose(show('Price', '20'), HOUSE).prices[0]).toHaveLength(3);
  expect(propose(show('Price', ''), HOUSE)).toMatchObject({ gaps: [], dates: [{ tiers: [{ categories: [] }] }] });
});

test.each<[string, string, Partial<Form>?]>([
  ['start', 'Event,Date\nHamlet,2027-01-05', { time: '19:30' }],
  ['start', 'Event,Date\nHamlet,05/06/2027 19:30'],
  ['title', 'Row,Seat,Price\n1,1,5', { entered: { '': { title: 'Lear', start: '2027-01-05T19:30' } } }],
  ['past', 'Event,Date\nHamlet,2020-01-05 19:30'],
  ['ids', 'Event,Date,Venue,Place\nHamlet,2027-01-05 19:30,Barn,0b1c6a52-7f0e-4d1a-9c55-3e2f8a6d4b17'],
])('what the file does not say is not guessed: %s', (gap, file, answer) => {
  expect(propose(file, HOUSE).gaps).toEqual([gap]);
  if (answer) expect(propose(file, HOUSE, {}, answer).gaps).toEqual([]);
});
