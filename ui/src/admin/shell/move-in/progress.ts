// How far a house has come with moving in, judged by what it has.
import { client, given } from '$lib/api/client';
import { readSchemes } from '$admin/shared/subscriptions/read-memberships';
import { everybody } from '$admin/subscriptions/renewal/renewal-figures';
import { readRenewal } from '$admin/subscriptions/renewal/renewal';
import { readWithoutPasses } from '$admin/shared/subscriptions/subscription';

export const STEPS = ['customers', 'tickets', 'subscribers', 'members', 'gifts'] as const;
export type Step = (typeof STEPS)[number];
/** A step is `blocked` while there is no subscription or scheme to import into. `untold` customers lack their new tickets. */
export type Progress = Record<Step, { n: number; blocked?: boolean }> & { untold: number };

const total = async (counts: Promise<number>[]) => (await Promise.all(counts)).reduce((sum, n) => sum + n, 0);
const countCustomers = async (query: { scheme?: string }) =>
  (await given(client.GET('/api/v1/customer-counts', { params: { query } }))).customers;

export async function readProgress(organization: string): Promise<Progress> {
  const [customers, { tickets, untold }, subscriptions, schemes] = await Promise.all([
    countCustomers({}),
    given(client.GET('/api/v1/organizations/{organization}/imports', { params: { path: { organization } } })),
    readWithoutPasses(),
    readSchemes(),
  ]);
  const running = subscriptions.filter(({ home }) => home);
  const [seats, members] = await Promise.all([
    total(running.map(async (one) => Math.max(everybody(await readRenewal(one.id)).seats, one.season_tickets ?? 0))),
    total(schemes.map(({ id }) => countCustomers({ scheme: id }))),
  ]);
  return {
    customers: { n: customers },
    tickets: { n: tickets },
    subscribers: { n: seats, blocked: !running.length },
    members: { n: members, blocked: !schemes.length },
    gifts: { n: 0 },
    untold,
  };
}
