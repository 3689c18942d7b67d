// The pages repeat some of the server's limits, so that they can say what is wrong before anything is sent.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import * as staff from '../src/admin/kit/limits.ts';
import { AMOUNT_MAX } from '../src/domain/payments/amount.ts';
import { CODES_MAX } from '../src/shop/payments/codes.ts';
import { WISHES_MAX } from '../src/shop/renewal/wishes.ts';

const folder = join(import.meta.dirname, '../../booking/src/limits');
const source = readdirSync(folder)
  .map((file) => readFileSync(join(folder, file), 'utf8'))
  .join('');

/** A limit is a number, or the name of another one. */
function limit(name) {
  const value = new RegExp(`pub const ${name}: \\w+ = (\\w+);`).exec(source)?.[1];
  return value && (/^\d/.test(value) ? Number(value.replaceAll('_', '')) : limit(value));
}

// The buyers' pages keep theirs where they are used, because a shared file would make the first page larger.
const buyers = { AMOUNT_MAX, GIFTS_PER_ORDER_MAX: CODES_MAX, WISHES_MAX };

test.each([...Object.entries(staff), ...Object.entries(buyers)])('%s is the server’s', (name, value) => {
  expect(value).toBe(limit(name));
});
