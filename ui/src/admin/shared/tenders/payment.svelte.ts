//! A payment while staff enter it, in or out. `Tenders.svelte` shows it; the page that owns it sends `tenders`.
import type { Schemas } from '$lib/api/client';
import type { Money } from '$lib/i18n/format';
import { amountOf } from '$admin/kit/money/amounts';
import { may, usesOtherRegister } from '$admin/shared/session/session.svelte';
import { cashOf, isOpen, type Part, restOf, type Way, withOtherRegister, withRest } from './tenders';
import type { OwnTill } from './till.svelte';

export type Missing = 'gift' | 'gift_short' | 'given' | 'over' | 'part' | 'receipt';
type Terms = { due: () => Money; ways: () => readonly Way[]; till: OwnTill; out?: boolean };

export type Entered = Pick<Payment, 'parts' | 'way' | 'reference' | 'given' | 'gift' | 'splitting' | 'part' | 'credit'>;

/** The accountant has no till and no terminal. */
export const recordsOnlyTransfers = (): boolean => may('bank') && !may('sell');

export class Payment {
  /** Amounts that are settled already. `way` pays the rest. */
  parts: Part[] = $state.raw([]);
  way: Way = $state(usesOtherRegister() ? 'register' : 'cash');
  reference = $state('');
  /** The cash handed over, as typed. Empty means the exact amount. */
  given = $state('');
  /** Whether the amount of a part is being entered. */
  splitting = $state(false);
  /** That amount, as typed. */
  part = $state('');
  /** The codes of the parts that came from the customer's credit. */
  credit: (string | undefined)[] = [];
  /** The gift voucher that `reference` was found to be. */
  gift: Schemas['GiftVoucher'] | undefined = $state.raw();
  /** The terminal's receipt number, while another way is chosen. */
  #receipt = '';

  constructor(readonly terms: Terms) {}

  get ways(): readonly Way[] {
    if (recordsOnlyTransfers()) return ['transfer'];
    return usesOtherRegister() ? withOtherRegister(this.terms.ways(), !!this.terms.out) : this.terms.ways();
  }
  get entered(): Entered {
    const { parts, way, reference, given, gift, splitting, part, credit } = this;
    return { parts, way, reference, given, gift, splitting, part, credit };
  }
  get currency(): string {
    return this.terms.due().currency;
  }
  get rest(): number {
    return restOf(this.terms.due().amount, this.parts);
  }
  get tenders(): Part[] {
    return this.way === 'free' ? [] : withRest(this.terms.due().amount, this.parts, this.way, this.reference.trim());
  }
  get cash(): ReturnType<typeof cashOf> {
    return cashOf(this.tenders, this.terms.till.step(this.currency));
  }
  /** What changes hands in all, after cash rounding. */
  get total(): Money {
    return { amount: this.way === 'free' ? 0 : this.terms.due().amount + (this.cash?.rounding ?? 0), currency: this.currency };
  }
  /** Negative if too little was given; nothing unless an amount of cash was typed. */
  get change(): number | undefined {
    const given = amountOf(this.given, this.currency);
    return this.cash && given !== undefined ? given - this.cash.amount : undefined;
  }
  /** Why it cannot be sent yet. */
  get missing(): Missing | undefined {
    if (this.rest < 0) return 'over';
    if (this.splitting) return 'part';
    if (this.way === 'register' && this.rest > 0 && !this.reference.trim()) return 'receipt';
    if (this.way === 'gift' && !this.terms.out && this.rest > 0 && (this.gift?.balance ?? 0) < this.rest) return this.gift ? 'gift_short' : 'gift';
    return this.cash && this.given.trim() && (this.change ?? -1) < 0 ? 'given' : undefined;
  }

  choose(wanted: Way): void {
    const [way] = recordsOnlyTransfers() ? this.ways : usesOtherRegister() ? withOtherRegister([wanted], !!this.terms.out) : [wanted];
    if (!way || !isOpen(way, this.parts)) return;
    if (this.way === 'card') this.#receipt = this.reference;
    [this.way, this.reference, this.gift] = [way, way === 'card' ? this.#receipt : '', undefined];
    if (way === 'free') this.splitting = false;
  }

  /** Settles an amount in the current way, and moves on to another way for the rest. */
  add(amount: number): void {
    if (this.way === 'free') return;
    const [method, reference] = [this.way, this.reference.trim()];
    this.parts = [...this.parts, { method, amount, ...(reference ? { reference } : {}) }];
    this.splitting = false;
    this.choose(this.ways.find((way) => way !== method && isOpen(way, this.parts)) ?? method);
  }

  /** Fills in parts that add up to what is due. The last one stays open to change. */
  propose(proposed: Part[]): void {
    if (recordsOnlyTransfers()) return this.choose('transfer');
    // What would be paid on site becomes one last part, for which staff enter the other register's receipt number.
    const isOnSite = ({ method }: Part) => usesOtherRegister() && (method === 'cash' || method === 'card');
    const parts = [...proposed.filter((part) => !isOnSite(part)), ...proposed.filter(isOnSite).slice(-1)];
    this.parts = parts.slice(0, -1);
    this.choose(parts.at(-1)?.method ?? 'cash');
    this.reference = parts.at(-1)?.reference ?? '';
  }

  remove(part: Part): void {
    this.parts = this.parts.filter((other) => other !== part);
  }

  /** Returns whether there was any to remove. */
  removeCredit(): boolean {
    const { parts, credit } = this;
    this.parts = parts.filter(({ method, reference }) => method !== 'gift' || !credit.includes(reference));
    this.credit = [];
    return this.parts.length < parts.length;
  }

  reset(): void {
    [this.parts, this.given, this.splitting, this.credit] = [[], '', false, []];
    [this.reference, this.#receipt] = ['', ''];
    this.choose('cash');
  }
}
