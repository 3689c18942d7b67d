// Each new performance gets the seating plan that its tickets were sold for.
import { expect, test } from 'vitest';
import { type Catalogue, type Choice, type Entered, hallOf, proposalOf, sourcesOf } from './proposal';
import { categoriesOf } from './seating';
import { read } from './testing';

const planWith = (category: string, prefix: string, rows: string[]) =>
  categoriesOf({
    seats: rows.map((row) => ({ id: `${prefix}-${row}`, section: 'Stalls', row, seat: '1', category })),
    areas: [],
  });
const PLANS = {
  studio2: planWith('Bench', 'S', ['A', 'B']),
  studio1: planWith('Bench', 'S', ['A', 'B', 'C']),
  playhouse: planWith('Premium', 'P', ['A', 'B', 'C', 'D']),
};
const NAMES = { studio2: 'Studio', studio1: 'Studio', playhouse: 'Playhouse' };
const plans = Object.entries(NAMES).map(([id, name]) => ({ id, name }));
const HOUSE: Catalogue = { venues: [{ id: 'ven', name: 'Theatre', zone: 'UTC', plans }], events: [], dates: [] };

type Options = { choice?: Partial<Choice>; entered?: Entered; loaded?: Partial<typeof PLANS> };
/** Each line is a day in May, the name of a plan, a seat id and a row. `entered` is for the first performance. */
function propose(lines: string[], { choice = {}, entered = {}, loaded = PLANS }: Options = {}) {
  const file = lines.map((line) => `Hamlet,Theatre,Stalls,1,20,2027-05-0${line.replace(',', ' 19:30,')}`);
  const { shows } = read(['Event,Venue,Section,Seat,Price,Date,Seating plan,Seat ID,Row', ...file].join('\n'));
  const sources = sourcesOf(shows, { section: 'Hall', area: 'Floor', type: 'Standard', plan: 'Plan' });
  const halls = sources.map((source) => hallOf(source, choice, HOUSE, 'UTC'));
  const form = { currency: 'EUR', type: 'Standard', confirmed: {}, time: '', now: 0 };
  return proposalOf(halls, HOUSE, loaded, { ...form, entered: { [shows[0]?.text ?? '']: entered } });
}
const chosen = (lines: string[], options?: Options) => propose(lines, options).dates.map(({ plan }) => plan);

test.each([
  ['the one with its seat ids, although another has similar seats', ['1,,P-A,A'], 'playhouse'],
  ['the one with most of its seats', ['1,,,A', '1,,,C', '1,,,D'], 'playhouse'],
  ['the newest on a tie', ['1,,,A'], 'studio2'],
  ['the one that the file names', ['1,PLAYHOUSE,,A'], 'playhouse'],
  ['the version of the named one that has its seats', ['1,Studio,S-C,C'], 'studio1'],
  ['the best fit if the named one is missing', ['1,Main house,P-A,A'], 'playhouse'],
])('the plan of a performance is %s', (_, lines, plan) => expect(chosen(lines)).toEqual([plan]));

test('performances of one event get the price bands of their own plans', () => {
  const { dates } = propose(['1,,P-A,A', '2,,S-A,A']);
  expect(dates.map(({ bands }) => bands.map(({ category }) => category))).toEqual([['Premium'], ['Bench']]);
});

test('staff can choose a plan for a venue, and another for one performance', () => {
  const lines = ['1,,P-A,A', '2,,P-A,A'];
  expect(chosen(lines, { entered: { plan: 'studio2' } })).toEqual(['studio2', 'playhouse']);
  expect(chosen(lines, { choice: { plan: 'studio1' }, entered: { plan: 'studio2' } })).toEqual(['studio2', 'studio1']);
  expect(chosen(lines, { entered: { plan: 'of another venue' } })).toEqual(['playhouse', 'playhouse']);
});

test('nothing is created until all the plans in question have been compared', () => {
  const loaded = { studio2: PLANS.studio2 };
  expect(propose(['1,,S-A,A'], { loaded })).toMatchObject({
    gaps: ['plan', 'price'],
    unloaded: ['studio1', 'playhouse'],
  });
  expect(propose(['1,Studio,S-A,A'], { loaded }).unloaded).toEqual(['studio1']);
});

test('a plan that the file names and the venue lacks is pointed out', () => {
  const { dates } = propose(['1,Main house,P-A,A', '2,Studio,S-A,A', '3,,S-A,A']);
  expect(dates.map(({ missingPlan }) => missingPlan)).toEqual(['Main house', '', '']);
});

test.each(['Saalplan', 'Sitzplan', 'Oturma planı'])('the column "%s" names the plan', (heading) => {
  expect(read(`Event,Date,${heading}\nHamlet,2027-05-01,Studio`).shows[0]?.plan).toBe('Studio');
});
