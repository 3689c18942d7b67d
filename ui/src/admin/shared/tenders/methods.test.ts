import { expectTypeOf, test } from 'vitest';
import type { Schemas } from '$lib/api/client';
import type { Method } from './tenders';

// The type checker fails here when the API gains a way to pay that the desk lacks.
test('the desk knows every way to pay that staff can enter', () => {
  expectTypeOf<Method>().toEqualTypeOf<Exclude<Schemas['Method'], 'online' | 'elsewhere'>>();
});
