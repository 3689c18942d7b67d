import { expect, test } from 'vitest';
import type { Schemas } from '$lib/api/client';
import { commonPlace } from './common-venue';

const at = (...places: string[]) => ({
  showtimes: places.map(([venue, city]) => ({ venue, city }) as Schemas['FoundShowtime']),
});

test('a venue or a city is common only if no performance is elsewhere', () => {
  expect(commonPlace([at('aX'), at('aX', 'aX')])).toEqual({ venue: true, city: true });
  expect(commonPlace([at('aX'), at('aX', 'bX')])).toEqual({ venue: false, city: true });
  expect(commonPlace([at('aX'), at('bY')])).toEqual({ venue: false, city: false });
});
