// What the customer on the desk gets as a member or a subscriber, and for whom each hold was priced.
import { untrack } from 'svelte';
import { client, given, type Schemas } from '$lib/api/client';
import { now } from '$lib/api/now.svelte';
import { MemberPrices, type Tickets, withoutHold } from '$domain/memberships/prices';
import { presaleForAny } from '$domain/memberships/presale-rules';
import { atSteps } from '$domain/seat-map/steps';
import type { TicketType } from '$domain/seat-map/tiers';
import { readCustomer } from '$admin/shared/customers/customer';
import { joinedIn } from '$admin/shared/order-lines/wanted-lines';
import { readSchemes, type Scheme } from '$admin/shared/subscriptions/read-memberships';
import { readSeasonTickets } from '$admin/shared/subscriptions/subscription';
import type { Offer } from '$admin/shared/desk/basket';
import { type SaleItem, wholeSale } from '$admin/shared/desk/sale-items.svelte';
import type { Sale } from './sale.svelte';

type Who = { customer: string; joining: string };
type Standing = { badges: Schemas['MemberBadge'][]; benefits: Schemas['MemberEntitlement'][]; presaleFrom: number };

const NOTHING: Standing = { badges: [], benefits: [], presaleFrom: Infinity };
/** By hold. The server does not say whose benefits a hold has, and a sale outlasts the page of one date. */
const heldFor: Record<string, string> = $state({});
/** By customer, whether it makes any difference to a hold that it is theirs. */
const isFavoured: Record<string, boolean> = $state({});

/** Create it while a component is initialised. */
export class SaleMember {
  schemes: Scheme[] = $state.raw([]);
  /** Settles once the latest customer's standing is known. */
  reading: Promise<void> = Promise.resolve();
  #read: { who: string; standing: Standing } | undefined = $state.raw();
  readonly #schemes = readSchemes().then(
    (all) => (this.schemes = all),
    () => [],
  );

  constructor(readonly sale: Sale) {
    // The tickets that are left change with the hold.
    const wanted = $derived(JSON.stringify([this.#who, sale.held?.receipt]));
    $effect(() => {
      if (wanted) this.reading = untrack(() => this.#load());
    });
  }

  /** A reservation cannot be tied to a membership that has yet to be bought. */
  whoFor(reservation: SaleItem['reservation']): Who {
    return { customer: this.sale.buyer.customer ?? '', joining: (!reservation && joinedIn(wholeSale.lines)[0]) || '' };
  }
  get #who(): Who {
    return this.whoFor(this.sale.reservation);
  }
  get standing(): Standing {
    return this.#read?.who === JSON.stringify(this.#who) ? this.#read.standing : NOTHING;
  }
  /** What so many of each offer's ticket types cost this customer. */
  charged(wanted: { offer: Offer; counts: number[] }[], waivesFees = false): Tickets[] {
    const lines = wanted.flatMap(({ offer, counts }) =>
      offer.types.map((type, n) => ({ tier: { id: offer.tier }, type, quantity: counts[n] ?? 0 })),
    );
    const tickets = atSteps(lines, this.sale.held);
    const benefits = withoutHold(this.standing.benefits, this.sale.held);
    if (!benefits.length && !waivesFees) return tickets;
    return new MemberPrices(this.sale.priced, benefits, waivesFees).charged(tickets);
  }
  /** What the first ticket of a type costs this customer. */
  priceOf(offer: Offer, type: TicketType): TicketType {
    const prices = this.sale.isRenewal ? this.sale.desk.subscription?.prices : undefined;
    const price = prices?.find((one) => one.home_tier === offer.tier && (one.ticket_type_id || undefined) === type.id);
    if (price?.renewal_price) return { ...type, total: price.renewal_price, further: price.renewal_price };
    return this.charged([{ offer: { ...offer, types: [type] }, counts: [1] }])[0]?.type ?? type;
  }
  get isInPresale(): boolean {
    return this.standing.presaleFrom <= now();
  }

  /** What a request has to say about the customer. An empty value removes the one that a hold has. */
  bodyFor(item: Pick<SaleItem, 'reservation'> & { hold: Schemas['Hold'] | undefined }): Partial<Who> {
    const { customer, joining } = this.whoFor(item.reservation);
    const before = item.hold && this.#customerOf({ ...item, hold: item.hold });
    return { ...((customer || before) && { customer }), ...((joining || item.hold?.joining) && { joining }) };
  }
  notePriced({ id }: Schemas['Hold'], { customer }: Pick<Schemas['HoldBody'], 'customer'>): void {
    heldFor[id] = customer ?? '';
  }
  /** Whether a hold's prices are for somebody else. A subscription has no member's prices. */
  isStale(item: SaleItem): boolean {
    const [{ customer, joining }, before] = [this.whoFor(item.reservation), this.#customerOf(item)];
    if (item.hold.package) return false;
    if (joining !== (item.hold.joining ?? '')) return true;
    return customer !== before && !!(joining || isFavoured[customer] || isFavoured[before]);
  }
  #customerOf({ hold, reservation }: Pick<SaleItem, 'hold' | 'reservation'>): string {
    // A reservation's customer may have been named, or have joined, after its seats were found.
    const hasBenefit = [...hold.places, ...(hold.areas ?? [])].some((one) => one.member_benefit);
    return heldFor[hold.id] ?? ((hasBenefit && reservation?.customer) || '');
  }

  /** If this fails, the server still gives a new hold the right prices. */
  async #load(): Promise<void> {
    const who = this.#who;
    if (!who.customer && !who.joining) return;
    if (!(await this.#schemes).length && !this.sale.desk.showtime.presales?.length) return;
    const standing = await this.#standingOf(who).catch(() => undefined);
    if (who.customer && !who.joining)
      isFavoured[who.customer] = !standing || standing.badges.length > 0 || standing.presaleFrom < Infinity;
    else if (who.customer) isFavoured[who.customer] ||= !standing || standing.badges.length > 0;
    if (standing && JSON.stringify(who) === JSON.stringify(this.#who))
      this.#read = { who: JSON.stringify(who), standing };
  }

  async #standingOf({ customer, joining }: Who): Promise<Standing> {
    const { showtime, subscription } = this.sale.desk;
    const badges = (customer && (await readCustomer(customer)).memberships) || [];
    if (!subscription) {
      const params = {
        path: { showtime: showtime.id },
        query: { customer: customer || undefined, joining: joining || undefined },
      };
      const { memberships, presale_from: from } = await given(
        client.GET('/api/v1/showtimes/{showtime}/benefits', { params }),
      );
      return { badges, benefits: memberships, presaleFrom: from ? Date.parse(from) : Infinity };
    }
    const presales = subscription.presales ?? [];
    const tickets = customer && presales.some((one) => one.package) ? await readSeasonTickets({ customer }) : [];
    const own = [
      joining,
      ...badges.map(({ scheme }) => scheme),
      ...tickets.flatMap((one) => (one.state === 'active' ? one.package : [])),
    ];
    const from = presaleForAny(presales, own);
    return { badges, benefits: [], presaleFrom: from ? Date.parse(from) : Infinity };
  }
}
