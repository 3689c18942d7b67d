import { expect, test } from 'vitest';
import { fromInvoiceSettings, toDraft, toSeller } from './draft';

test('an empty form removes the details, and a filled one is trimmed', () => {
  expect(toSeller({ ...toDraft(), phone: ' ' })).toBeNull();
  expect(toSeller(toDraft({ name: ' Studio Ltd ', address: 'Lane 1\n' }))).toMatchObject({
    name: 'Studio Ltd',
    address: 'Lane 1',
  });
});

test('a VAT number is copied from the invoice settings, but not a national tax number', () => {
  const copied = (tax_id: string) => fromInvoiceSettings({ seller: { name: 'S', address: 'A', tax_id } }).vat_id;
  expect(['ATU12345678', '21/815/08150'].map(copied)).toEqual(['ATU12345678', '']);
});
