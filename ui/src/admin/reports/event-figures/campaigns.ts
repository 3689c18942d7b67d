import type { Figures } from '$admin/reports/takings/figures';
import { netTickets } from '$admin/reports/sales/pace';

export type Campaign = { name: string; tickets: number };

/** The campaigns of a report in all currencies, the best first, and the tickets of all orders. */
export function rank(sections: { rows: { key: string; figures: Figures }[]; total: Figures }[]): {
  campaigns: Campaign[];
  all: number;
} {
  const tickets = new Map<string, number>();
  for (const { key, figures } of sections.flatMap(({ rows }) => rows)) {
    if (key) tickets.set(key, (tickets.get(key) ?? 0) + netTickets(figures));
  }
  const campaigns = [...tickets].map(([name, sold]) => ({ name, tickets: sold })).sort((a, b) => b.tickets - a.tickets);
  return { campaigns, all: sections.reduce((sum, { total }) => sum + netTickets(total), 0) };
}
