// Subscriptions, which the API calls packages, and their season tickets.
import { client, given, type Schemas } from '$lib/api/client';
import { every } from '$lib/api/every';
import { date } from '$lib/i18n/format';
import { dateOnly } from '$admin/kit/time/days';

export type Subscription = Schemas['Package'];
export type SeasonTicket = Schemas['SeasonTicket'];
type Dated = { starts_at: string; zone?: string | null };

export const pathOf = (id: string) => ({ params: { path: { package: id } } });
/** With the passes. */
export const readSubscriptions = (of: { event?: string } = {}): Promise<Subscription[]> =>
  every((page) => given(client.GET('/api/v1/packages', { params: { query: { ...page, ...of } } })));
export const readWithoutPasses = async (): Promise<Subscription[]> =>
  (await readSubscriptions()).filter(({ pass }) => !pass);

export const readSeasonTickets = (of: { order?: string; customer?: string; package?: string }) =>
  every(
    (page) =>
      given(client.GET('/api/v1/season-tickets', { params: { query: { ...page, ...of } } })) as Promise<
        Schemas['Page_SeasonTicket']
      >,
  );
/** The types describe the whole body, but a merge patch has only some of it, and null to remove a member. */
export const changeSubscription = (id: string, patch: Record<string, unknown>): Promise<Subscription> =>
  given(client.PATCH('/api/v1/packages/{package}', { ...pathOf(id), body: patch as Schemas['NewPackage'] }));

/** The desk may sell before sales open. */
export const isSoldAtDesk = ({ sale }: Subscription): boolean => sale === 'open' || sale === 'not_yet';

export const startOf = ({ starts_at, zone }: Dated): string =>
  date(starts_at, zone ?? 'UTC', {
    weekday: 'short',
    day: 'numeric',
    month: 'short',
    year: 'numeric',
    hour: 'numeric',
    minute: '2-digit',
  });
export const spanOf = (dates: Dated[]): string =>
  [...dates.slice(0, 1), ...dates.slice(1).slice(-1)]
    .map(({ starts_at, zone }) => dateOnly(starts_at, zone ?? 'UTC'))
    .join(' – ');

/** A band with only one price has no name for its ticket type. */
export const priceName = ({ tier_name, ticket_type_name }: { tier_name: string; ticket_type_name: string }): string =>
  [...new Set([tier_name, ticket_type_name])].filter(Boolean).join(', ');
