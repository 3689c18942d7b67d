//! What the buyer types at the checkout. It is kept for this tab until the order is placed, so it survives a reload,
//! Back, and a visit to other pages.
import { client, given } from '$lib/api/client';
import { allWaiting, type Buyer, isKnown, type KeptRenewal, rememberBuyer, rememberedBuyer } from '$lib/api/kept';
import { store, stored, visit } from '$lib/api/storage';
import { ofEntry } from '$lib/api/waitlist';
import { memberToken } from '$domain/memberships/proof';
import type { Answers } from '$domain/orders/questions';

export const FORM = 'usher.form';
/** The organisation whose box for news was ticked for an order, for when that goes back into the basket. */
export const tickedFor = (order: string): string => `usher.ticked.${order}`;
/** `marketing` is the organisation whose box was ticked, so that the tick never counts for another. */
type Choices = { remember: boolean; texts: boolean; transfer: boolean; marketing?: string };

/** To be made while a component is. */
export class Details {
  buyer: Buyer;
  answers: Answers;
  choices: Choices;
  /** Whether the details are those that this device remembers, which need not be shown as a form. */
  readonly isRemembered: boolean;
  private isFinished = false;

  constructor() {
    const remembered = rememberedBuyer();
    const [buyer, answers, choices] = stored<[Buyer?, Answers?, Choices?]>(FORM, [], visit);
    const hasTyped = buyer && (buyer.name || buyer.email);
    this.buyer = $state((hasTyped ? buyer : remembered) ?? { name: '', email: '', phone: buyer?.phone ?? '' });
    this.answers = $state(answers ?? {});
    this.choices = $state(choices ?? { remember: !!remembered, texts: false, transfer: false });
    this.isRemembered = JSON.stringify(this.buyer) === JSON.stringify(remembered);
    $effect(() => {
      if (!this.isFinished) store(FORM, [this.buyer, this.answers, this.choices], visit);
    });
  }

  /** Fills in what is still empty from the buyer's renewal, their place on a waitlist for these performances, their membership or their proved address. */
  async prefill(showtimes: string[], renewal: KeptRenewal | undefined): Promise<void> {
    if (this.buyer.name && this.buyer.email) return;
    const waiting = allWaiting().find(({ showtime }) => showtimes.includes(showtime));
    try {
      const known = renewal
        ? await (await import('$shop/renewal/seat-right-api')).readRight(renewal.code)
        : waiting
          ? (await given(client.GET('/api/v1/waitlist/{entry}', ofEntry(waiting.entry, waiting.token)))).buyer
          : memberToken()
            ? await (await import('$domain/memberships/membership-api')).readMember(undefined)
            : isKnown() && (await (await import('$shop/account/session')).readKnownBuyer());
      if (!known) return;
      this.buyer.name ||= known.name ?? '';
      this.buyer.email ||= known.email ?? '';
    } catch {
      // The buyer types them instead.
    }
  }

  /** Called once the order is placed. */
  finish(order: string): void {
    this.isFinished = true;
    visit.set(tickedFor(order), this.choices.marketing);
    visit.set(FORM);
    rememberBuyer(this.choices.remember ? $state.snapshot(this.buyer) : undefined);
  }
}
