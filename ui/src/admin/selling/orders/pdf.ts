//! Saves an invoice or a credit note as a PDF file.
import type { Schemas } from '$lib/api/client';
import { save } from '$lib/components/download';
import { credentials } from '$admin/shared/session/session.svelte';

export const savePdf = (invoice: Schemas['Invoice']): Promise<void> =>
  save(`/api/v1/invoices/${invoice.sequence}`, { ...credentials(), accept: 'application/pdf' }, `${invoice.number}.pdf`);
