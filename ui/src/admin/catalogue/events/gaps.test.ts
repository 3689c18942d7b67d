//! Gaps lead to where they are filled; what is typed already is none.
import { expect, test } from 'vitest';
import { EMPTY } from './fields';
import { missing } from './gaps';

const gap = (code: string, of?: string, blocks = false) => ({ code, blocks, detail: '', ...(of && { of }) });

test('gaps of one kind are one line that leads to its page', () => {
  const all = missing([gap('prices', 'sht_1', true), gap('unpriced', 'sht_2'), gap('unpriced', 'sht_2'), gap('unpriced', 'sht_3'), gap('address', 'ven_1'), gap('summary')], EMPTY, 'evt_1', true);
  expect(all.map(({ code, blocks, href, of }) => [code, blocks, href, of.length])).toEqual([
    ['prices', true, '/admin/prices/evt_1', 1],
    ['unpriced', false, '/admin/prices/evt_1', 2],
    ['address', false, '/admin/venues/ven_1', 0],
    ['summary', false, '#event-summary', 0],
  ]);
});
test('without a plan dates begin with a venue', () => {
  expect([true, false].map((plans) => missing([gap('showtimes')], EMPTY, 'evt_1', plans)[0]?.href)).toEqual(['/admin/dates/evt_1', '/admin/venues']);
});
test('what is typed already is not missing', () => {
  const fields = { ...EMPTY, summary: 'A play', languages: ['en'], images: [{ image: 'a', alt: 'A ladder' }, { image: 'b' }] };
  expect(missing([gap('summary'), gap('languages'), gap('image'), gap('image-alt', '/images/0'), gap('category')], fields, 'evt_1', true).map((one) => one.code)).toEqual(['category']);
  expect(missing([gap('image-alt', '/images/1')], fields, 'evt_1', true)).toHaveLength(1);
});
test('a gap that is not known yet is shown, and leads on', () => expect(missing([gap('new-one')], EMPTY, 'evt_1', true)[0]?.href).toBe('/admin/dates/evt_1'));
