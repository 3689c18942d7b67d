// What the buyer wants with a seller's tickets that no hold can carry: a subscription's extras, donations and a gift
// voucher. It is stored with the holds that it was chosen for, so a later basket never starts with a donation.
import type { Schemas } from '$lib/api/client';
import { store, stored } from '$lib/api/storage';
import { basketItems } from './store.svelte';

export type WantedLines = {
  extras: Schemas['WantedExtra'][];
  donations: Schemas['NewDonation'][];
  gift: Schemas['WantedGift'] | null;
  /** Never stored, because the holds say which memberships they need. */
  memberships?: Schemas['WantedMembership'][];
};
type Stored = Record<string, { holds: string[]; lines: WantedLines }>;

export const WANTED = 'usher.wanted';
export const NO_LINES: WantedLines = { extras: [], donations: [], gift: null };

export const isEmpty = ({ extras, donations, gift, memberships }: WantedLines): boolean =>
  !extras.length && !donations.length && !gift && !memberships?.length;

/** An order has one organization and one currency, so only holds with the same seller are paid together. */
export const sellerOf = (organization = '', currency = ''): string => `${organization} ${currency}`;

export const holdsOf = (seller: string): string[] =>
  basketItems()
    .filter(({ organization, currency }) => sellerOf(organization, currency) === seller)
    .map(({ hold }) => hold);

const readAll = (): Stored =>
  Object.fromEntries(
    Object.entries(stored<Stored>(WANTED, {})).filter(([seller, { holds }]) =>
      holdsOf(seller).some((hold) => holds.includes(hold)),
    ),
  );

export class Wanted {
  lines: WantedLines = $state.raw(NO_LINES);

  constructor(readonly seller: string) {
    this.read();
  }

  read(): void {
    this.lines = readAll()[this.seller]?.lines ?? NO_LINES;
  }

  change(changed: Partial<WantedLines>): void {
    this.lines = { ...this.lines, ...changed, memberships: [] };
    if (isEmpty(this.lines)) this.forget();
    else store(WANTED, { ...readAll(), [this.seller]: { holds: holdsOf(this.seller), lines: this.lines } });
  }

  /** Clears only the storage, so that a checkout that is being left keeps its total. */
  forget(): void {
    store(WANTED, { ...readAll(), [this.seller]: undefined });
  }

  /** Call this when the holds have changed. `dates` are those of the subscriptions that are still in the basket. */
  keepFor(dates: string[]): void {
    if (isEmpty(this.lines)) return;
    this.change({ extras: this.lines.extras.filter(({ showtime }) => dates.includes(showtime ?? '')) });
  }
}
