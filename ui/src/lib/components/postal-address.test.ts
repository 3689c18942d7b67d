import { expect, test } from 'vitest';
import { addressLine } from './postal-address';

test('the postcode stands where the country puts it, and missing parts leave no gaps', () => {
  expect(addressLine({ address: '1 Mill Lane', city: 'York', postcode: 'YO1 7HH', country: 'GB' })).toBe(
    '1 Mill Lane, York YO1 7HH',
  );
  expect(addressLine({ address: 'Ufer 2', city: 'Wien', postcode: '1020', country: 'AT' })).toBe('Ufer 2, 1020 Wien');
  expect(addressLine({ address: '', city: 'Wien' })).toBe('Wien');
});
