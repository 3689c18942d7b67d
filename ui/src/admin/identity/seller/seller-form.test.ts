import { expect, test } from 'vitest';
import { toDraft, toParty, toSeller } from './seller-form';

const NOBODY = { name: '' };
const STUDIO = { name: 'Studio Ltd', address: 'Lane 1' };

test('what is typed once is trimmed and goes into both records', () => {
  const draft = toDraft({ name: ' Studio Ltd ', address: 'Lane 1\n', vat_id: 'GB1' }, NOBODY);
  expect(toSeller(draft)).toMatchObject({ ...STUDIO, vat_id: 'GB1' });
  expect(toParty(draft, NOBODY)).toEqual({ ...STUDIO, tax_id: 'GB1', country: null });
});

test('records that differ are both kept', () => {
  const invoicing = { name: 'Studio Trading Ltd', address: 'PO Box 2', tax_id: 'GB2', country: 'GB' };
  const draft = toDraft({ ...STUDIO, vat_id: 'GB1' }, invoicing);
  expect(toSeller(draft)).toMatchObject({ ...STUDIO, vat_id: 'GB1' });
  expect(toParty(draft, invoicing)).toEqual(invoicing);
});

test('a VAT number is taken from the invoices, but a national tax number stays there', () => {
  const numbers = (tax_id: string) => {
    const draft = toDraft(null, { ...STUDIO, tax_id });
    return [draft.seller.vat_id, toParty(draft, NOBODY).tax_id];
  };
  expect(numbers('ATU12345678')).toEqual(['ATU12345678', 'ATU12345678']);
  expect(numbers('21/815/08150')).toEqual(['', '21/815/08150']);
});

test('an empty form removes only the public details', () => {
  const draft = toDraft(null, NOBODY);
  expect([toSeller(draft), toParty(draft, STUDIO)]).toEqual([null, { ...STUDIO, country: null }]);
});
