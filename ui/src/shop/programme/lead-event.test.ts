import { expect, test } from 'vitest';
import type { Schemas } from '$lib/api/client';
import { leadOf } from './lead-event';

const image = { files: [{}] } as Schemas['EventImage'];
const events = [
  { id: 'without a picture', languages: ['en'] },
  { id: 'German', languages: ['de'], image },
  { id: 'English', languages: ['en-GB'], image },
];

test('the lead is in the visitor’s language if any event with a picture is', () => {
  expect(['en', 'de', 'fr'].map((language) => leadOf(events, language)?.id)).toEqual(['English', 'German', 'German']);
});
