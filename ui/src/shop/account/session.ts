// Whose address this browser has proved, with an account's password or with an e-mailed link.
import { answering, client, given, type Schemas } from '$lib/api/client';
import { knownAs, noteKnown } from '$lib/api/kept';

export type Session = { email: string | undefined; hasAccount: boolean };
export type OwnRecord = Schemas['OwnCustomerRecord'];

/** What came with the address before this one is forgotten, because somebody else may have the device now. */
export async function changeAddress(email: string | undefined): Promise<void> {
  const before = knownAs();
  noteKnown(email);
  if (before && before !== email) await (await import('./forget-customer')).forgetAddress();
}

/** Scripts cannot read the cookie, and only the page's own node is sent it. Without its answer, the last one counts. */
export async function checkSession(): Promise<Session> {
  const status = await given(client.GET('/api/v1/sessions/status')).catch(() => undefined);
  if (status && answering() === location.origin) await changeAddress(status.email ?? undefined);
  return { email: knownAs(), hasAccount: !!status?.signed_in };
}

export const readRecords = async (): Promise<OwnRecord[]> =>
  (await given(client.GET('/api/v1/account/customer-records'))).records;

/** What a form can fill in. Without an account, the name is left empty if several people share the address. */
export async function readKnownBuyer(): Promise<{ name: string; email: string }> {
  const { email = '', hasAccount } = await checkSession();
  if (hasAccount) return given(client.GET('/api/v1/account'));
  const [name = '', another] = new Set(email ? (await readRecords()).map(({ details }) => details.name) : []);
  return { name: another ? '' : name, email };
}
