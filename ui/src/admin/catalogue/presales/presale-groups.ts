// Reads the groups that a presale can be for.
import { client, given, type Schemas } from '$lib/api/client';
import { problemOf } from '$lib/api/problem';
import { readOffer } from '$domain/subscriptions/offer';
import { readSchemes } from '$admin/shared/subscriptions/read-memberships';
import { readSubscriptions } from '$admin/shared/subscriptions/subscription';
import { type Kind, type Presale, whoOf } from './presale-form';

const [PAGE, PAGES_MAX] = [100, 10];

export type Group = { kind: Kind | 'pass'; who: string; name: string };

function unlessGone(error: unknown): undefined {
  if (problemOf(error).status !== 404) throw error;
}

const readVoucher = (voucher: string) =>
  given(client.GET('/api/v1/vouchers/{voucher}', { params: { path: { voucher } } })).catch(unlessGone);

const groupOfCode = ({ id, code }: Schemas['Voucher']): Group => ({
  kind: 'voucher',
  who: whoOf({ voucher: id }),
  name: code ?? '',
});

/** A house can have thousands of codes. Those for a single use would let only one person in. */
async function readNewestCodes(): Promise<Schemas['Voucher'][]> {
  const codes: Schemas['Voucher'][] = [];
  let cursor: string | undefined;
  for (let n = 0; n < PAGES_MAX && (!n || cursor); n++) {
    const page = await given(
      client.GET('/api/v1/vouchers', { params: { query: { sort: 'newest', limit: PAGE, cursor } } }),
    );
    codes.push(...page.items.filter(({ ended, max_uses }) => !ended && max_uses !== 1));
    cursor = page.next_cursor ?? undefined;
  }
  return codes;
}

export async function readHolders(): Promise<Group[]> {
  const [schemes, packages] = await Promise.all([readSchemes(), readSubscriptions()]);
  return [
    ...schemes.map(({ id, name }): Group => ({ kind: 'scheme', who: whoOf({ scheme: id }), name })),
    ...packages.map(({ id, name, pass }): Group => ({
      kind: pass ? 'pass' : 'package',
      who: whoOf({ package: id }),
      name,
    })),
  ];
}

/** Promo codes that are `chosen` are included however old they are. */
export async function readGroups(chosen: string[]): Promise<Group[]> {
  const [holders, newest, named] = await Promise.all([
    readHolders(),
    readNewestCodes(),
    Promise.all(chosen.flatMap((who) => /^voucher:(.+)/.exec(who)?.[1] ?? []).map(readVoucher)),
  ]);
  const codes = [...named.flatMap((one) => one ?? []), ...newest];
  return [...holders, ...[...new Map(codes.map((one) => [one.id, one])).values()].map(groupOfCode)];
}

/** The server refuses a new presale for a promo code or a subscription that has been deleted. */
export async function withoutDeleted(presales: Presale[]): Promise<Presale[]> {
  const exists = await Promise.all(
    presales.map(
      async ({ scheme, voucher, package: id }) =>
        scheme ?? (voucher ? readVoucher(voucher) : readOffer(id ?? '').catch(unlessGone)),
    ),
  );
  return presales.filter((_, nth) => exists[nth]);
}
