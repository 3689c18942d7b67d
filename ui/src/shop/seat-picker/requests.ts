//! What the seat page asks of the cluster: putting the selection into the basket, and applying a promo code.
import { client, drawn, given, type Schemas } from '$lib/api/client';
import { holdToken, ofHold, queueTicket } from '$lib/api/kept';
import { type Problem, problemOf, sellsNothing } from '$lib/api/problem';
import { askWhetherItSells } from '$lib/api/sells.svelte';
import {
  type BasketItem,
  cancelUnpaid,
  changeHold,
  type Hold,
  itemFor,
  loadHold,
  releaseHold,
  requestHold,
  saveItem,
  substitute,
  ticketCount,
} from '$shop/basket/store.svelte';
import { go } from '$lib/navigation/router.svelte';
import { extrasOf } from '$domain/basket/tickets';
import { withinQuotas, partyOf, placesOf } from '$domain/seat-map/party';
import { alike, lacking } from '$domain/seat-map/alike';
import { linesOf, wanted } from '$domain/seat-map/cart';
import { WHEELCHAIR } from '$domain/seat-map/house';
import { saveNeed } from '$domain/seat-map/wheelchair-need';
import { tiersOf } from '$domain/seat-map/tiers';
import { placesWith } from './live-seats.svelte';
import type { Selection } from './selection.svelte';
import { readQuotas } from '$domain/seat-map/quotas';
import { t } from 'texts:seats';

type Body = Schemas['HoldBody'];

/** The extras of an order that is replaced. Some are one for each ticket, so a smaller party has fewer. */
function extrasKept(replaced: Hold, tickets: number): Schemas['WantedExtra'][] {
  const most = tickets < ticketCount(replaced) ? tickets : Infinity;
  return extrasOf(replaced.extras).map((extra) => ({ ...extra, quantity: Math.min(extra.quantity, most) }));
}

async function placeHold(selection: Selection, title: string, places: Body): Promise<Hold> {
  const { id, starts_at: startsAt, zone, organization } = selection.showtime;
  const [voucher, joining] = [selection.voucher.trim(), selection.access?.chosen.joining];
  const replaced = selection.season ? undefined : selection.replacing;
  const body = {
    ...places,
    voucher: voucher || undefined,
    joining: joining || undefined,
    replaces_order: replaced?.order,
    extras: replaced && extrasKept(replaced, selection.size),
  };
  const text = JSON.stringify(body);
  if (selection.unanswered?.body !== text) selection.unanswered = { body: text, key: drawn() };
  const headers = {
    'Idempotency-Key': selection.unanswered.key,
    ...queueTicket(id),
    ...(replaced && holdToken(ofHold(replaced.id)?.token ?? '')),
  };
  const ask = (proof = {}) => requestHold(id, body, { ...headers, ...proof });
  const hold = await ask().catch(async (error: unknown) => {
    if (problemOf(error).code !== 'proof-required') throw error;
    selection.said = t('proof.working');
    return (await import('$domain/queue/proof')).withProof(error, ask).finally(() => (selection.said = ''));
  });
  saveItem(
    { hold: hold.id, token: hold.token ?? '', showtime: id, title, startsAt, zone: zone ?? 'UTC', organization },
    hold,
  );
  return hold;
}

/** A subscription's hold cannot be changed, so it is released first. After a refusal its seats are held again. */
async function replaceHold(selection: Selection, title: string, body: Body, item: BasketItem): Promise<Hold> {
  const { house, hold: old } = selection;
  await releaseHold(item);
  selection.setHold(undefined);
  try {
    return await placeHold(selection, title, body);
  } catch (error) {
    const { status } = problemOf(error);
    if (old && status >= 400 && status < 500)
      selection.setHold(await placeHold(selection, title, wanted(house, linesOf(house, old))).catch(() => undefined));
    throw error;
  }
}

/** Changes the basket's hold in one step, so that its seats are never released. Places a hold only if there is none. */
async function hold(selection: Selection, title: string, body: Body): Promise<Hold> {
  const item = itemFor(selection.showtime.id);
  const voucher = selection.voucher.trim();
  if (item && selection.season) return replaceHold(selection, title, body, item);
  if (item) {
    selection.unanswered = { body: '', key: '' };
    try {
      return await changeHold(item, voucher === (selection.hold?.voucher ?? '') ? body : { ...body, voucher });
    } catch (error) {
      if (problemOf(error).code !== 'hold-expired' || (await loadHold(item))?.state === 'active') throw error;
      selection.setHold(undefined);
    }
  }
  return placeHold(selection, title, body);
}

/** A code that is refused may be a gift voucher's, which is then kept for the basket. */
async function keptAsGift(selection: Selection, problem: Problem): Promise<boolean> {
  if (problem.code !== 'voucher-invalid') return false;
  const codes = await import('./gift-code').catch(() => undefined);
  if (!(await codes?.keepIfGift(selection.showtime.organization, selection.voucher))) return false;
  selection.voucher = selection.hold?.voucher ?? '';
  return true;
}

/** Gives the default type to those whose type has run out, with the same seats. Returns whether anybody's has. */
async function leaveSoldOutTypes(selection: Selection): Promise<boolean> {
  selection.countQuotas(await readQuotas(selection.showtime.id));
  const { types, people, lines } = selection;
  const within = withinQuotas(types, people);
  const type = people.find((name, at) => name !== within[at]);
  if (type === undefined) return false;
  selection.party = partyOf(types, within);
  selection.choose(placesOf(lines));
  selection.busy = false;
  selection.refusal = { code: 'type-sold-out', status: 409, detail: type };
  return true;
}

/** The live feed has only seats, so a refusal may be the first sign of a cancellation. */
async function hasSaleChanged({ showtime, season }: Selection): Promise<boolean> {
  if (season) return false;
  const path = { showtime: showtime.id };
  const now = await given(client.GET('/api/v1/showtimes/{showtime}', { params: { path } })).catch(() => showtime);
  return now.sale.status !== showtime.sale.status;
}

/**
 * Puts the selection into the basket, in place of `replaced`, and goes there. With `best`, the cluster chooses seats like
 * the selected ones.
 */
export async function addToBasket(
  selection: Selection,
  title: string,
  replaced: BasketItem[],
  best?: ReturnType<typeof alike>,
): Promise<void> {
  const { house, lines, showtime } = selection;
  [selection.busy, selection.refusal, selection.lost] = [true, undefined, []];
  let problem: Problem;
  try {
    const held = await hold(selection, title, best ? { best_available: best } : wanted(house, lines));
    selection.unanswered = undefined;
    substitute.hold = best ? held.id : '';
    selection.setHold(held);
    selection.adopt(held);
    selection.save();
    if (selection.spaces || selection.chosenSpaces) saveNeed(true);
    // Only now, so that a refusal costs nothing. One that cannot be released stays in the basket for all to see.
    await Promise.allSettled(replaced.map(releaseHold));
    const { replacing, season } = selection;
    if (replacing && season) await cancelUnpaid(ofHold(replacing.id)).catch(() => undefined);
    // The replaced order's other performances and the buyer's details go back into the basket.
    return go(replacing ? `/basket?again=${replacing.order}` : '/basket');
  } catch (error) {
    problem = problemOf(error);
  }
  if (problem.status >= 400 && problem.status < 500) selection.unanswered = undefined;
  try {
    if (await keptAsGift(selection, problem)) return addToBasket(selection, title, replaced, best);
  } catch (error) {
    problem = problemOf(error);
  }
  if (problem.reason === 'quota-exceeded' && (await leaveSoldOutTypes(selection))) return;
  if (problem.code === 'not-on-sale' && (await hasSaleChanged(selection))) return selection.live.watcher.changed();
  if (problem.code === 'queue-required') return go(`/q/${showtime.id}`);
  const taken = problem.code === 'seats-taken' ? (problem.seats ?? []).map(({ id }) => house.ids.indexOf(id)) : [];
  // In a rush the cluster is quicker than another proposal. It can only keep the ticket types within one tier.
  const isPlain = lines.every(({ tier, type }) => tier === lines[0]?.tier && !type.companion);
  if (taken.length && selection.proposeAgain && isPlain && !best) {
    const like = lines.map(({ tier, type, attributes }) => {
      return { tier: tier.id, ticket_type: type.id, attributes: attributes & WHEELCHAIR ? ['wheelchair'] : [] };
    });
    return addToBasket(selection, title, replaced, alike(like));
  }
  [selection.busy, selection.proposeAgain] = [false, undefined];
  selection.dropTaken(taken.length ? taken : undefined);
  // For a subscription, the refusal also says on which date.
  if (taken.length && selection.lost.length && !(selection.season && problem.showtime)) return;
  const isTurnUsedUp = problem.reason === 'queue-allowance-exceeded';
  selection.refusal = isTurnUsedUp ? { code: 'too-many-places', status: 422 } : lacking(problem, best);
  if (sellsNothing(problem) && (await askWhetherItSells()) && selection.refusal === problem)
    selection.refusal = undefined;
}

/** Asks which seats and ticket types the code opens, and shows them. Returns what to tell the buyer. */
export async function applyPromoCode(selection: Selection): Promise<string> {
  const { house, showtime, live, access } = selection;
  try {
    const opens = await given(
      client.POST('/api/v1/showtimes/{showtime}/voucher', {
        params: { path: { showtime: showtime.id } },
        body: { code: selection.voucher.trim() },
      }),
    );
    const types = (of: Pick<typeof showtime, 'price_tiers'>) =>
      of.price_tiers.flatMap((tier) => tier.ticket_types ?? []).length;
    if (access) access.opens = opens;
    selection.codeSale = opens.sale;
    house.offer(access?.tiers ?? tiersOf({ ...showtime, ...opens }));
    selection.typesChanged();
    live.opened = placesWith(
      opens.places.map((id) => house.ids.indexOf(id)),
      Object.fromEntries(opens.areas.map(({ area, quantity }) => [area, quantity])),
    );
    live.refresh();
    const opensMore = opens.places.length + opens.areas.length + types(opens) > types(showtime);
    return t(opensMore ? 'voucher.opens' : 'voucher.good');
  } catch (error) {
    if (await keptAsGift(selection, problemOf(error))) return t('voucher.gift');
    throw error;
  }
}
