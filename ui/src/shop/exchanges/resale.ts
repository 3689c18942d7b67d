// A return passes to the vacated seat when somebody at the same performance moves onto the returned one.
import type { Schemas } from '$lib/api/client';

/** The seat that the ticket had when it was last returned, if it has another by now. */
export function returnedSeat(
  history: Pick<Schemas['OrderStep'], 'step' | 'ticket' | 'from'>[],
  { id, label }: Pick<Schemas['Ticket'], 'id' | 'label'>,
): string | undefined {
  const steps = history.filter(({ ticket }) => ticket === id);
  const returned = steps.map(({ step }) => step).lastIndexOf('returned');
  const from = returned < 0 ? undefined : steps.slice(returned).find(({ step }) => step === 'reseated')?.from;
  return from && from !== label ? from : undefined;
}
