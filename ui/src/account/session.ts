import { client, given } from '../api/client';
import { isSignedIn, noteSignedIn } from '../api/kept';

/** Asks whether this browser is signed in, since scripts cannot read the cookie. Without an answer, the last one counts. */
export async function checkSignedIn(): Promise<boolean> {
  const status = await given(client.GET('/api/v1/sessions/status')).catch(() => undefined);
  if (status) noteSignedIn(status.signed_in);
  return isSignedIn();
}
