// What the buttons for exchange and resale share: asking the server what the ticked tickets allow, and reporting back.
import { client, given, type Schemas } from '$lib/api/client';
import { type Problem, problemOf, refusalOf } from '$lib/api/problem';
import type { Ticket } from '$admin/shared/orders/ticket-groups';

export type OrderPage = {
  ondone: (order: Schemas['Order'], message: string) => void;
  onproblem: (problem: Problem | undefined) => void;
  /** The order may have changed although no answer said so. */
  onstale: () => void;
};
type Kind = 'add' | 'exchange' | 'type' | 'resale';

export class Task {
  /** The dialog that is open. */
  kind: Kind | undefined = $state();
  tickets: Ticket[] = $state.raw([]);
  options: Schemas['OrderOptions']['tickets'] = $state.raw([]);
  isBusy = $state(false);

  constructor(private readonly page: () => OrderPage) {}

  open(kind: Kind, order: string, tickets: Ticket[]): Promise<void> {
    return this.attempt(async () => {
      const all = await given(client.GET('/api/v1/orders/{order}/options', { params: { path: { order } } }));
      const options = [];
      for (const ticket of tickets) {
        const option = all.tickets.find(({ id }) => id === ticket.id);
        if (option?.[kind === 'resale' ? 'resale' : 'exchange']) {
          options.push(option);
          continue;
        }
        const reason = option ? (option.exchange_refused ?? 'resale-closed') : 'already-refunded';
        throw await refusalOf({ code: 'conflict', status: 409, reason, seats: [ticket] });
      }
      this.options = options;
      this.tickets = tickets;
      this.kind = kind;
    });
  }

  async attempt(action: () => Promise<void>): Promise<void> {
    if (this.isBusy) return;
    this.isBusy = true;
    this.page().onproblem(undefined);
    try {
      await action();
    } catch (error) {
      this.page().onproblem(problemOf(error));
      this.close();
    }
    this.isBusy = false;
  }

  finish(order: Schemas['Order'], message: string): void {
    this.kind = undefined;
    this.page().ondone(order, message);
  }

  readonly close = (): void => {
    this.kind = undefined;
    this.page().onstale();
  };
}
