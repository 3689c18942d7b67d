// Saves the cards of season tickets as PDF files, to be printed.
import type { Schemas } from '$lib/api/client';
import { save } from '$lib/components/download';
import { credentials } from '$admin/shared/session/session.svelte';
import type { SeasonTicket } from '$admin/shared/subscriptions/subscription';

const headers = () => ({ ...credentials(), accept: 'application/pdf' });

export const saveCard = ({ id, booking_reference, label }: SeasonTicket): Promise<void> =>
  save(`/api/v1/season-tickets/${id}`, headers(), `${booking_reference} ${label}.pdf`);

export const saveCards = ({ id, booking_reference }: Schemas['Order']): Promise<void> =>
  save(`/api/v1/season-tickets?order=${id}`, headers(), `${booking_reference}.pdf`);
