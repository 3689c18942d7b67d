import { client, given } from '$lib/api/client';

export const undoAdmission = (ticket: string, headers: Record<string, string>): Promise<unknown> =>
  given(client.DELETE('/api/v1/tickets/{ticket}/admission', { params: { path: { ticket } }, headers }));
