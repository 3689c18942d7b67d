// The renewal of a subscription, and the seats that it keeps for each subscriber, which the API calls seat rights.
import { client, given, type Schemas } from '$lib/api/client';
import { every } from '$lib/api/every';
import { date, money, type Money } from '$lib/i18n/format';
import { save } from '$lib/components/download';
import { dateTime } from '$admin/kit/time/days';
import { placesIn, seatsIn } from '$admin/shared/desk/places';
import { credentials } from '$admin/shared/session/session.svelte';
import { pathOf } from '$admin/shared/subscriptions/subscription';

export type Renewal = Schemas['Renewal'];
export type Right = Schemas['SeatRight'];
export type Wish = Schemas['NewWish'];
export type Outcome = Schemas['RolloverOutcome'];
export type Swaps = Schemas['SwapRound'];
type Answer = { decision: Schemas['RightDecision']; wishes?: Wish[] };
type Seats = Right['seats'];

const rightPath = (id: string) => ({ params: { path: { right: id } } });

export const readRenewal = (id: string): Promise<Renewal> =>
  given(client.GET('/api/v1/packages/{package}/renewal', pathOf(id)));
export const setDeadlines = (id: string, body: Schemas['RenewalTerms']): Promise<Renewal> =>
  given(client.PUT('/api/v1/packages/{package}/renewal', { ...pathOf(id), body }));
export const discardRenewal = (id: string): Promise<unknown> =>
  given(client.DELETE('/api/v1/packages/{package}/renewal', pathOf(id)));
export const rollOver = (id: string, body: Schemas['Rollover']): Promise<Outcome> =>
  given(client.POST('/api/v1/packages/{package}/rollover', { ...pathOf(id), body }));
export const swap = (id: string, body: Schemas['NewSwapRound']): Promise<Swaps> =>
  given(client.POST('/api/v1/packages/{package}/swaps', { ...pathOf(id), body }));
export const joinWaitlist = (id: string, body: Schemas['NewPackageWaitlistEntry']): Promise<Right> =>
  given(client.POST('/api/v1/packages/{package}/waitlist', { ...pathOf(id), body }));

export const readRights = (of: { package: string } | { customer: string }): Promise<Right[]> =>
  every(
    (page) =>
      given(client.GET('/api/v1/seat-rights', { params: { query: { ...page, ...of } } })) as Promise<
        Schemas['Page_SeatRight']
      >,
  );
export const readRight = (id: string): Promise<Right> =>
  given(client.GET('/api/v1/seat-rights/{right}', rightPath(id)));
export const holdRight = (id: string): Promise<Schemas['Hold']> =>
  given(client.POST('/api/v1/seat-rights/{right}/holds', rightPath(id)));
export const answer = (id: string, body: Answer, headers: Record<string, string>): Promise<Right> =>
  given(client.POST('/api/v1/seat-rights/{right}/answer', { ...rightPath(id), headers, body }));
export const offer = (id: string, body: Schemas['RightOffer'], headers: Record<string, string>): Promise<Right> =>
  given(client.POST('/api/v1/seat-rights/{right}/offer', { ...rightPath(id), headers, body }));

/** Without a query, these are the letters to everybody who has no e-mail address. */
export const saveLetters = (id: string, name: string, query = ''): Promise<void> =>
  save(`/api/v1/packages/${id}/letters${query}`, { ...credentials(), accept: 'application/pdf' }, `${name}.pdf`);

export const renewalLink = (id: string, view = 'renewal', more: Record<string, string> = {}): string =>
  `/admin/subscription/${id}?${new URLSearchParams({ view, ...more })}`;

export const seatNames = (seats: Seats): string => placesIn([{ places: seats }]);
export const yearOf = (since: string, zone: string): string => date(since, zone, { year: 'numeric' });
export const deadline = (at: string, zone: string): string => dateTime(at, zone);
export const signed = ({ amount, currency }: Money): string =>
  (amount > 0 ? '+' : amount < 0 ? '−' : '') + money({ amount: Math.abs(amount), currency });
/** Somebody whose seats no longer exist is known by those of last season. */
export const seatsOf = ({ seats, former }: Right): string =>
  seats.length ? seatNames(seats) : seatsIn(former ?? []).join(' · ');
export const deskLink = (right: Right): string => `/admin/desk/${right.package}?right=${right.id}`;
