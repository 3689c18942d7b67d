import { expect, test, vi } from 'vitest';
import { Importing } from './importing.svelte';

// The tests' XML parser lacks the namespaces that reading a real spreadsheet needs.
vi.mock('$admin/shared/spreadsheets/sheets', () => ({
  sheetsOf: () => Promise.resolve([{ name: 'Stalls', lines: [{ line: 1, cells: ['1', '2'] }], isCut: true }]),
}));

const ZIP_SIGNATURE = 'PK';

async function refusalOf(content: string): Promise<string> {
  const importing = new Importing('ven_1');
  await importing.take(new File([content], 'plan'));
  return importing.refused;
}

test('a plan with a stray quotation mark after a line that names the separator is refused', async () => {
  expect(await refusalOf('sep=;\nsection;row;seat\n"Stalls;A;1\nStalls;A;2')).toMatch(/^Line 3 .*quotation mark/);
});

test('a spreadsheet that was read only in part is refused, so that no seat is lost', async () => {
  expect(await refusalOf(ZIP_SIGNATURE)).toMatch(/more than 200 columns/);
});
