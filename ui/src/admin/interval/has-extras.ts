import { readExtras, readOffered } from '../extras/read';
import { may } from '../session.svelte';

let reading: ReturnType<typeof readExtras> | undefined;

/** An extra that is off sale may still wait to be handed out. Door staff can only read those that are on sale. */
export async function hasExtras({ id, event }: { id: string; event: string }): Promise<boolean> {
  if (!may('orders')) return (await readOffered(id)).length > 0;
  // The performances of one page share the request.
  reading ??= readExtras().finally(() => (reading = undefined));
  return (await reading).some(({ events }) => events.includes(event));
}
