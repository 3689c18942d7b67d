// The free places and waived fees that reservations were given.
import type { Schemas } from '$lib/api/client';
import { t } from 'texts:admin-reservations';

export const termsText = ({ free_places: n, fees, reason }: Partial<Schemas['Waiver']>): string =>
  [n && t('reserve.free', { n }), fees && t('reduction.no_fees'), reason].filter(Boolean).join(' · ');
