import { expect, test } from 'vitest';
import { searchIn } from './search-params';

test.each([
  'srsltid=AfmBOoq1example',
  '_gl=1*x7k2*_ga*MTIzNDU2',
  'utm_source=newsletter&dm_i=4AB1,9XYZ,2QRS,1',
  'limit=1&cursor=x&consistency=linearizable',
  'from=newsletter',
  'sort=x',
  'constructor=x&=y',
])('%s does not reach the search', (query) => {
  expect(String(searchIn(`?${query}`))).toBe('');
});

test('filters keep their order among unknown parameters', () => {
  expect(String(searchIn('?sort=date&gclid=x&q=lear&from=2027-03-01'))).toBe('sort=date&q=lear&from=2027-03-01');
});
