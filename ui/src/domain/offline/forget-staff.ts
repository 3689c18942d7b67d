// Removes what a member of staff leaves in the browser, because the next person may use the same computer.
import { device, visit } from '$lib/api/storage';
import { dropOrders } from './drop-offline';
import { shelf } from './keep-offline';
import { forgetDoors } from './kept-door';

/** Who worked here last: at a door without a network nobody can be asked. It opens nothing by itself. */
export const WHO = 'usher.staff';

/** Unsaved forms hold promo codes and the addresses of people to invite. */
function forgetDrafts(): void {
  for (const key of visit.named('usher.')) visit.set(key);
}

/** Each tab has its own drafts. They outlast a session that merely runs out, which leaves `WHO` in place as null. */
export function followSignOut(leave: () => void): void {
  window.addEventListener('storage', ({ key, newValue }) => {
    if (key !== WHO || newValue !== null) return;
    forgetDrafts();
    leave();
  });
}

/** Scans that no node has yet stay, because they exist nowhere else. They name nobody. */
export async function forgetStaff(): Promise<void> {
  device.set(WHO);
  forgetDrafts();
  await forgetDoors();
  // Staff can open any customer's order in the shop.
  const cache = await shelf();
  if (cache) await dropOrders(cache);
}
