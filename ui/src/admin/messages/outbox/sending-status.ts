import { client, given, type Schemas } from '$lib/api/client';
import { setHasMailServer } from '$lib/i18n/words.svelte';

/** Whether messages go out. The texts of all pages follow the answer. */
export async function loadSending(): Promise<Schemas['SendingPauses']> {
  const sending = await given(client.GET('/api/v1/sending-pauses'));
  setHasMailServer(sending.has_mail_server);
  return sending;
}
