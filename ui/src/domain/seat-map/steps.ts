// Early prices that end after so many tickets or on a date. The server lists those that are open, in their order.
import type { Schemas } from '$lib/api/client';
import { ticketsOf } from '$domain/basket/tickets';
import type { TicketType } from './tiers';

export type Tickets = { tier: { id: string }; type: TicketType; quantity: number };
type Step = Schemas['PriceStep'];

/** A held ticket keeps its price, also if its step has ended since. */
function keptSteps({ tier, type }: Tickets, hold: Schemas['Hold'] | undefined): Step[] {
  const { total, further } = type.usual ?? type;
  const held = hold && !hold.package ? ticketsOf(hold) : [];
  return held
    .filter((ticket) => ticket.tier === tier.id && (ticket.ticket_type ?? undefined) === type.id)
    .filter(({ price }) => type.steps?.length || price.amount < (type.price?.amount ?? 0))
    .sort((a, b) => a.price.amount - b.price.amount)
    .map(({ price, fees, tax }) => {
      const amount = price.amount + fees.amount + (tax?.amount ?? 0);
      return {
        price,
        further: { ...further, amount },
        total: { ...total, amount: amount + total.amount - further.amount },
        left: 1,
      };
    });
}

/** The lines, split where they cross a step. `hold` is the one that they replace, which the steps are without. */
export function atSteps<T extends Tickets>(lines: T[], hold?: Schemas['Hold']): T[] {
  const taken = new Map<string, number>();
  return lines.flatMap((line) => {
    const { tier, type, quantity } = line;
    const steps = [...keptSteps(line, hold), ...(type.steps ?? [])];
    if (!steps.length) return line;
    const kind = `${tier.id} ${type.id}`;
    const before = taken.get(kind) ?? 0;
    taken.set(kind, before + quantity);
    const parts: T[] = [];
    for (let nth = before; nth < before + quantity; nth++) {
      let end = 0;
      const step = steps.find(({ left }) => nth < (end += left ?? Infinity));
      const own = step ? { ...type, total: step.total, further: step.further, step } : type;
      const last = parts.at(-1);
      if (last?.type.further.amount === own.further.amount) last.quantity += 1;
      else parts.push({ ...line, type: own, quantity: 1 });
    }
    return parts;
  });
}
