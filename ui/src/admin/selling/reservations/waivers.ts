// The free places and waived fees that reservations were given.
import type { Schemas } from '$lib/api/client';
import { say } from '$lib/i18n/words.svelte';
import { word } from 'texts:admin-reservations';

export const termsText = ({ free_places: n, fees, reason }: Partial<Schemas['Waiver']>): string =>
  [n && word('reserve.free', { n }), fees && say('reduction.no_fees'), reason].filter(Boolean).join(' · ');
