// The free places and waived fees that reservations were given.
import type { Schemas } from '../../api/client';
import { say } from '../../i18n/words.svelte';
import { word } from 'texts:admin-reservations';

export const termsText = ({ free_places: n, fees, reason }: Partial<Schemas['Waiver']>): string =>
  [n && word('reserve.free', { n }), fees && say('reduction.no_fees'), reason].filter(Boolean).join(' · ');
