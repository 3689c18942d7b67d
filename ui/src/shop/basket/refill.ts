// Fills the basket again from an order that ended before it was paid.
import type { Booking } from '$lib/api/as-ticket-holder';
import { withCampaign } from '$lib/api/campaign';
import { client, given, type Schemas } from '$lib/api/client';
import { holdToken, ofHold, ofOrder, rememberedBuyer } from '$lib/api/kept';
import { store, visit } from '$lib/api/storage';
import { type Answers, keyOf, ofOrder as askedIn } from '$domain/orders/questions';
import { keepCodes } from '$shop/payments/codes';
import { readShow } from '$shop/showtimes/show';
import { type BasketContents, describe, Line } from './contents.svelte';
import { FORM, tickedFor } from './buyer-details.svelte';
import { holdsOf, wantedOf } from './from-order';
import { questionsOf } from './questions';
import { PROMO } from './quote.svelte';
import { dropItem, type Hold, itemFor, markOrdered } from './store.svelte';
import type { WantedLines } from './wanted-lines.svelte';

type Order = Schemas['Order'];

async function releasedLine(hold: Hold, order: Booking): Promise<Line> {
  const subscription = hold.package?.id;
  const [show, seasonOf] = await Promise.all([
    readShow(hold.showtime, order),
    subscription
      ? import('$shop/subscriptions/basket-parts').then(({ loadHeld }) => loadHeld(subscription, order))
      : undefined,
  ]);
  const item = { ...describe(show, seasonOf?.(hold)), hold: hold.id, token: '', renewal: ofHold(hold.id)?.renewal };
  return new Line(item, hold, show, seasonOf);
}

/** The order has its answers by the ticket's number, and the form has them by the seat. */
function answersOf(order: Order, lines: Line[]): Answers {
  const { answers } = askedIn(order);
  const fields = questionsOf(lines).flatMap((event) => event.fields);
  return Object.fromEntries(
    fields.map(({ key, event, question, ticket }) => [key, answers[keyOf(event, question.id, ticket)] ?? '']),
  );
}

function keepForm(order: Order, lines: Line[]): void {
  const { name = '', email = '', phone } = order.buyer;
  const choices = {
    remember: !!rememberedBuyer(),
    marketing: visit.get(tickedFor(order.id)) ?? undefined,
    texts: !!order.text_messages_to,
    transfer: order.payments.some(({ method }) => method === 'transfer'),
  };
  store(FORM, [{ name, email, phone: phone ?? '' }, answersOf(order, lines), choices], visit);
  keepCodes(order.payments.flatMap(({ kind, reference }) => (kind === 'gift' && reference) || []));
}

/**
 * An order does not say whether its code was entered with the seats or at the checkout, nor whether a subscription
 * needed its membership. So each is left off the hold unless the seats are refused without it.
 */
async function holdAgain(contents: BasketContents, line: Line, all: Hold[]): Promise<void> {
  const { hold } = line;
  const hasOtherCode = all.some((other) => other.voucher && other.voucher !== hold.voucher);
  const voucher = hasOtherCode ? hold.voucher : null;
  const joining = hold.package && all.some((other) => !other.package) ? null : hold.joining;
  if ((hold.voucher && !voucher) || (hold.joining && !joining)) {
    line.hold = { ...hold, voucher: voucher ?? null, joining: joining ?? null };
    if (await contents.holdAgain(line)) {
      if (hold.voucher && !voucher) store(PROMO, hold.voucher, visit);
      return;
    }
    line.hold = hold;
  }
  await contents.holdAgain(line);
}

/** Returns what no hold carries. Seats that have gone stay as a lapsed line, which says so and offers similar ones. */
export async function refill(contents: BasketContents, id: string): Promise<WantedLines | undefined> {
  const orderToken = ofOrder(id)?.token ?? '';
  const headers = holdToken(orderToken);
  const order = await given(client.GET('/api/v1/orders/{order}', { params: { path: { order: id } }, headers }));
  markOrdered([], order);
  const hasEnded = order.state === 'cancelled' || order.state === 'failed';
  const all = hasEnded
    ? await Promise.all(holdsOf(order).map((hold) => releasedLine(hold, { id, token: orderToken })))
    : [];
  // A reload must not bring back what the buyer has removed since.
  history.replaceState(history.state, '', withCampaign('/basket'));
  const lines = all.filter(({ item }) => !itemFor(item.showtime));
  if (!all.length) return undefined;
  keepForm(order, all);
  visit.set(PROMO);
  // Each attempt changes its line's hold, so the others are compared as they were ordered.
  const ordered = all.map(({ hold }) => hold);
  // The code of seats that others have replaced is for those now.
  for (const { hold } of all.filter((line) => !lines.includes(line)))
    if (hold.voucher) store(PROMO, hold.voucher, visit);
  for (const line of lines) {
    const token = ofHold(line.hold.id)?.token ?? '';
    // A line whose item names an order would lead back to that order.
    dropItem(line.item);
    if (order.next?.offers.some(({ hold }) => hold === line.hold.id)) {
      if (line.hold.voucher) store(PROMO, line.hold.voucher, visit);
      await contents.resumeOffer(line, token);
    } else await holdAgain(contents, line, ordered);
  }
  contents.lines = [...contents.lines, ...lines];
  return wantedOf(order);
}
