// Reading customers, and how their details are shown.
import { client, given, type Schemas } from '$lib/api/client';
import { date, list, type Money, money, time } from '$lib/i18n/format';
import { t } from 'texts:admin';
import { hasEmail } from './household';

export type Customer = Schemas['Customer'];
export type Profile = Schemas['CustomerProfile'];
export type Details = Schemas['CustomerDetails'];

const FOUND_MAX = 50;

export const pathOf = (customer: string) => ({ params: { path: { customer } } });
export const pairOf = (customer: string, other: string) => ({ params: { path: { customer, other } } });

export const readCustomer = (id: string): Promise<Profile> =>
  given(client.GET('/api/v1/customers/{customer}', pathOf(id)));
export const findCustomers = async (q: string, limit: number): Promise<Customer[]> =>
  (await given(client.GET('/api/v1/customers', { params: { query: { q, limit } } }))).items;
/** Everybody who has this e-mail address. */
export const customersAt = async (email: string): Promise<Customer[]> =>
  (await findCustomers(email, FOUND_MAX)).filter(({ emails }) => hasEmail(emails, email));

export function customerName({ title, name, emails }: Details): string {
  if (!name) return emails[0] ?? '–';
  // An imported name may already begin with the title.
  return title && !name.startsWith(`${title} `) ? `${title} ${name}` : name;
}
export const numberText = ({ number }: Details): string => (number ? t('customer.number', { number }) : '');
/** This tells two customers with the same name apart. */
export const contactLine = (details: Details): string =>
  [numberText(details), details.emails[0], details.phone, details.postal_address.split('\n')[0]]
    .filter(Boolean)
    .join(' · ');

export const amounts = (all: Money[]): string => list(all.map((one) => money(one)));
export const startOf = ({ starts_at: at, zone }: Pick<Schemas['CustomerShowtime'], 'starts_at' | 'zone'>): string =>
  `${date(at, zone, { weekday: 'short', day: 'numeric', month: 'short', year: 'numeric' })}, ${time(at, zone)}`;
