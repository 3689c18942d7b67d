// The server asks who is meant only if a name differs, so the desk asks for itself if there is none.
import { refusalOf } from '$lib/api/problem';
import { type Caller, givesUnnamed } from './caller';
import { customerName, customersAt } from './customer';

/** Refuses as the server does for another name, so that `CustomerMatchPicker` asks. */
export async function askWhoIfUnnamed(caller: Caller): Promise<void> {
  if (!givesUnnamed(caller)) return;
  const owners = await customersAt(caller.email.trim());
  const customers = owners.map((owner) => ({ id: owner.id, name: customerName(owner) }));
  if (customers.length) throw await refusalOf({ code: 'conflict', status: 409, reason: 'name-differs', customers });
}
