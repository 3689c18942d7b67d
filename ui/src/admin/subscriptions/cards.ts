// Saves the cards of season tickets as PDF files, to be printed.
import type { Schemas } from '../../api/client';
import { save } from '../../parts/download';
import { credentials } from '../session.svelte';
import type { SeasonTicket } from './subscription';

const headers = () => ({ ...credentials(), accept: 'application/pdf' });

export const saveCard = ({ id, booking_reference, label }: SeasonTicket): Promise<void> =>
  save(`/api/v1/season-tickets/${id}`, headers(), `${booking_reference} ${label}.pdf`);

export const saveCards = ({ id, booking_reference }: Schemas['Order']): Promise<void> =>
  save(`/api/v1/season-tickets?order=${id}`, headers(), `${booking_reference}.pdf`);
