//! The status of the mail server and of the backup, for the pages that show them.
import { client, given } from '$lib/api/client';
import { setHasMailServer } from '$lib/i18n/words.svelte';
import { Query } from '$admin/kit/query.svelte';

async function read() {
  const [mail, backup] = await Promise.all([
    given(client.GET('/api/v1/cluster/mail/status')),
    given(client.GET('/api/v1/cluster/backup/status')),
  ]);
  return { mail, backup };
}

/** Call it while a component is initialised. */
export const serviceStatus = (everyMs: number) =>
  Query.of(read, { everyMs, onvalue: ({ mail }) => setHasMailServer(mail.source !== 'none') });
