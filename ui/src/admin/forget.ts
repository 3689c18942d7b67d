// Removes what a member of staff leaves in the browser, because the next person may use the same computer.
import { device, visit } from '../api/storage';
import { dropOrders } from '../pages/drop-offline';
import { shelf } from '../pages/keep-offline';
import { forgetDoors } from './kept-door';

/** Who worked here last: at a door without a network nobody can be asked. It opens nothing by itself. */
export const WHO = 'usher.staff';

/** Scans that no node has yet stay, because they exist nowhere else. They name nobody. */
export async function forgetStaff(): Promise<void> {
  device.set(WHO);
  // Unsaved forms hold promo codes and the addresses of people to invite.
  for (const key of visit.named('usher.')) visit.set(key);
  await forgetDoors();
  // Staff can open any customer's order in the shop.
  const cache = await shelf();
  if (cache) await dropOrders(cache);
}
