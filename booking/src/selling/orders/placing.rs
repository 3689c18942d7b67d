//! Creates an order from holds and lines. A box office order is paid immediately. Any other order with an amount due
//! keeps its places held until the payment arrives (see `payments`).

use std::sync::Arc;

use itertools::Itertools as _;
use smallvec::SmallVec;

use crate::catalogue::ShowtimeState;
use crate::catalogue::prices::quotas;
use crate::command::change::Change;
use crate::command::rejection::{Conflict, Rejection, Resource, Violation};
use crate::command::{Actor, NewLines, Pay, PayRest, PlaceOrder, text};
use crate::customers::consent::{self, ConsentAnswer};
use crate::customers::linking;
use crate::finance::bank_transfers::transfers;
use crate::finance::gift_vouchers::shop;
use crate::finance::lost_sales::contents::OrderContents;
use crate::finance::money::Money;
use crate::finance::refunds::resale;
use crate::ids::{CustomerId, HoldId, OrganizationId, ShowtimeId, UserId};
use crate::messages;
use crate::operations::archive::ArchiveKey;
use crate::selling::holders;
use crate::selling::holds::{self, Hold, HoldState};
use crate::selling::orders::draft::OrderDraft;
use crate::selling::orders::new_lines::{self, SoldBy};
use crate::selling::orders::{
    Buyer, Order, OrderPart, OrderState, OrderStep, Payment, Quote, answers, lines, ownership, tickets,
};
use crate::selling::promo_codes::redemption;
use crate::selling::waitlist::inviting;
use crate::selling::{imports, presales};
use crate::state::{Context, State};
use crate::{Added, limits, rules_version};

pub(crate) fn place(
    state: &mut State,
    cx: &mut Context,
    actor: Actor,
    c: &PlaceOrder,
) -> Result<Arc<Order>, Rejection> {
    if c.let_in.is_some() && !(c.organization.is_some() && c.pay.is_at_desk()) {
        return Err(Violation::ChangeNeedsStaff.into());
    }
    let order = place_as(state, cx, actor, c, false)?;
    for (seat, replaces) in order.season_seats().iter().filter_map(|seat| Some((seat, (*c.replaces_offer)?))) {
        crate::selling::packages::season_tickets::set_replaces_offer(state, cx, seat.id, replaces);
    }
    let Some(showtime) = *c.let_in else { return Ok(order) };
    crate::selling::door::let_in(state, cx, actor, &order, showtime);
    Ok(state.order(order.id).cloned().unwrap_or(order))
}

/// The holds with these ids, if the buyer may order them now.
fn holds_to_order(
    state: &State,
    c: &PlaceOrder,
    ids: &[HoldId],
    customer: Option<CustomerId>,
) -> Result<Vec<Arc<Hold>>, Rejection> {
    let all = check_sale_holds(state, ids, c.organization)?;
    all.iter().try_for_each(|hold| hold.check_usable_for(None))?;
    check_showtimes(state, &all, c.beyond_limit && c.organization.is_some() && state.follows(rules_version::BOOKS))?;
    if c.organization.is_none() {
        all.iter().try_for_each(|hold| presales::check_still_subscribed(state, hold))?;
        let known = || linking::known(state, all.first()?.organization, &c.buyer);
        holders::check_order(state, &all, || customer.or_else(known))?;
    }
    Ok(all)
}

/// `is_imported` books the order as paid in another system, whatever `c.pay` says, and tells the buyer nothing.
pub(crate) fn place_as(
    state: &mut State,
    cx: &mut Context,
    actor: Actor,
    c: &PlaceOrder,
    is_imported: bool,
) -> Result<Arc<Order>, Rejection> {
    // Checked first, because it bounds the work of everything below.
    if (c.holds.is_empty() && c.lines.is_none()) || c.holds.len() > limits::HOLDS_PER_ORDER_MAX {
        return Err(Violation::WrongNumberOfHolds { max: limits::HOLDS_PER_ORDER_MAX }.into());
    }
    let hold_ids = state.with_package_dates(&c.holds);
    let showtimes: SmallVec<ShowtimeId, 2> =
        hold_ids.iter().filter_map(|h| state.hold(*h)).map(|h| h.showtime).collect();
    for showtime in showtimes {
        holds::expire_due(state, cx, showtime);
    }
    let wanted = c.lines.as_deref().cloned().unwrap_or_default();
    let earlier = earlier_order(state, cx, &wanted, c.organization)?;
    let for_same_buyer = earlier.as_ref().map(|order| PlaceOrder { buyer: order.buyer.clone(), ..c.clone() });
    let c = for_same_buyer.as_ref().unwrap_or(c);
    check_buyer(&c.buyer)?;
    check_pay(c)?;
    c.campaign.iter().try_for_each(|campaign| campaign.check())?;
    linking::check_named(state, c.organization, *c.customer)?;
    let ticked = c.consent.as_deref().map(ConsentAnswer::at_checkout);
    ticked.iter().try_for_each(|answer| text::name("buyer.email", &c.buyer.email).and_then(|()| answer.check()))?;
    let customer = earlier.as_ref().and_then(|order| *order.customer).or(*c.customer);
    let customer = Added(customer.or_else(|| customer_of_holds(state, c)));
    state.require_in_memory([ArchiveKey::Order(c.id)])?;
    if state.orders.all.contains(&c.id) {
        return Err(Conflict::OrderIdTaken.into());
    }
    let order_holds = holds_to_order(state, c, &hold_ids, *customer)?;
    let seller @ SoldBy { organization, currency } = new_lines::seller(state, &order_holds, &wanted, c.organization)?;
    if order_holds.iter().any(|h| h.places.currency != currency) {
        return Err(Violation::MixedCurrencies.into());
    }

    if customer.is_none() {
        linking::check_room(state, organization, &c.buyer)?;
    }

    // A refusal is stored with its request, so the checks keep their places between the steps of the quote.
    let mut quote = Quote::of_holds(state, seller, &order_holds, c.voucher.as_deref())?;
    let uses = redemption::uses(&quote.parts);
    redemption::check_buyer(state, &uses, &c.buyer, None)?;
    // An order that staff place for a customer is not linked to the staff member's account.
    let account = if let (Actor::User(id), None) = (actor, c.organization) { Some(id) } else { None };
    check_buyer_limit(state, c, &order_holds, account)?;
    let questions = answers::collect(state, &quote.parts, &c.answers, c.pay.is_at_desk())?;
    quote.waive(state, c.waiver.as_deref())?;
    quote.add_lines(state, &order_holds, &wanted, c.organization, Some((&c.buyer, *customer)))?;
    new_lines::check_pay(&quote.lines, &wanted, &c.pay)?;
    if c.pay == Pay::Comp {
        quote.give_away();
    }
    let Quote { total, parts, waiver, lines, .. } = quote.finish(state)?;
    check_not_bought_back(state, c, organization, &parts)?;
    check_free(c, total)?;
    let waiver = Added(waiver.map(Box::new));
    let draft = OrderDraft { id: c.id, organization, buyer: &c.buyer, total, parts };
    let payment = if is_imported { Payment::Imported("".into()) } else { draft.payment(state, cx, &c.pay, actor)? };
    for hold in &c.holds {
        holds::end(state, cx, *hold, HoldState::Confirmed(c.id));
    }
    for voucher in uses {
        state.count_use(cx, voucher, |voucher| voucher.ordered = voucher.ordered.saturating_add(1));
    }
    let seats = order_holds.iter().filter_map(|hold| hold.package.as_ref()).flat_map(|link| &link.seats);
    let season_seats = Added(seats.clone().next().map(|_| seats.cloned().collect()));
    let (lines, adds_to) = (lines::stored(lines), Added(wanted.adds_to));
    let account = earlier.map_or(account, |order| order.account);
    let order = Order { campaign: c.campaign.clone(), ..draft.into_order(cx, actor, payment) };
    let mut order = Order { questions, account, waiver, customer, season_seats, lines, adds_to, ..order };
    if order.online().is_none() && order.transfer().is_none() {
        mark_as_paid(state, cx, actor, &mut order);
    }
    let order = if is_imported { imports::store_without_codes(state, cx, order) } else { store_new(state, cx, order) };
    if let Some(answer) = &ticked {
        consent::tick_box(state, cx, &order, answer);
    }
    Ok(order)
}

fn check_not_bought_back(
    state: &State,
    c: &PlaceOrder,
    organization: OrganizationId,
    parts: &[OrderPart],
) -> Result<(), Rejection> {
    let is_checked = c.organization.is_none()
        && state.follows(rules_version::REAL_RESALES)
        && parts.iter().any(|part| state.has_open_returns(part.showtime));
    if !is_checked {
        return Ok(());
    }
    // Everybody who shares an address can spend its credit.
    let sharing = state.customers_by_email(organization, &c.buyer.email).map(|customer| customer.id);
    let spends_credit = matches!(&c.pay, Pay::Remote { gifts, .. } if !gifts.is_empty());
    let mut customers = linking::known(state, organization, &c.buyer).into_iter().chain(sharing).dedup();
    customers.try_for_each(|customer| resale::check_not_bought_back(state, customer, parts, spends_credit))
}

/// The order that a new one adds extras to.
fn earlier_order(
    state: &mut State,
    cx: &mut Context,
    wanted: &NewLines,
    staff: Option<OrganizationId>,
) -> Result<Option<Arc<Order>>, Rejection> {
    let Some(id) = wanted.adds_to else { return Ok(None) };
    state.require_in_memory([ArchiveKey::Order(id)])?;
    let additions = state.additions_of(id).count() + 1;
    text::count("orders that add to one order", additions, 1, limits::ADDITIONS_PER_ORDER_MAX)?;
    for (showtime, _) in wanted.extras.iter().take(limits::LINES_PER_ORDER_MAX) {
        holds::expire_due(state, cx, *showtime);
    }
    new_lines::earlier_order(state, wanted, staff)
}

fn mark_as_paid(state: &mut State, cx: &mut Context, actor: Actor, order: &mut Order) {
    ownership::sell(state, cx, order, None);
    order.state = OrderState::Paid;
    if !state.follows(rules_version::BLOCK_RETURNS) {
        order.parts.iter_mut().for_each(|part| part.from_block = None);
    }
    order.tickets = tickets::issue(cx, &order.parts);
    order.history.push((cx.now_ms, actor, OrderStep::Paid));
    shop::deliver(state, cx, order);
}

/// Stores a new order, and sends the buyer the tickets or the bank transfer instructions.
pub(crate) fn store_new(state: &mut State, cx: &mut Context, mut order: Order) -> Arc<Order> {
    *order.payee = order.online().and_then(|_| state.selling_account(order.organization)).map(|(id, _)| id.number);
    let since = if order.exchange_order.is_some() { rules_version::LOST_CHANGES } else { rules_version::LOST_SALES };
    let contents = order.online().filter(|_| state.follows(since)).map(|_| OrderContents::of(state, &order));
    if let Some(reference) = order.online_mut().and_then(|online| online.reference.as_mut()) {
        *reference.contents = contents;
    }
    let (id, order) = (order.id, super::insert(state, cx, order));
    if order.state == OrderState::Paid {
        cx.changes.push(Change::OrderPaid(id));
        inviting::order_paid(state, cx, id);
        messages::orders::notify_paid(state, cx, &order);
    } else if let Some(transfer) = order.transfer() {
        transfers::begin(state, cx, id, *transfer);
    }
    order
}

/// Checks the fields that the payment provider and the e-mails to the buyer need.
fn check_pay(c: &PlaceOrder) -> Result<(), Rejection> {
    if c.waiver.is_some() && (c.organization.is_none() || !c.pay.is_at_desk()) {
        return Err(Violation::WaiverNeedsDesk.into());
    }
    match &c.pay {
        Pay::Cash | Pay::Comp | Pay::Desk(_) => Ok(()),
        Pay::Free => check_remote(&c.buyer, &PayRest::Nothing),
        Pay::Online { id, return_url, token } => {
            check_remote(&c.buyer, &PayRest::Online { id: *id, return_url: return_url.clone(), token: token.clone() })
        }
        Pay::Remote { rest, .. } => check_remote(&c.buyer, rest),
    }
}

/// Checks the buyer and the payment fields of an order that is not sold at the box office.
pub(crate) fn check_remote(buyer: &Buyer, pay: &PayRest) -> Result<(), Rejection> {
    if let PayRest::Online { return_url, token, .. } = pay {
        check_intent(return_url.as_deref(), token.as_deref())?;
    }
    text::name("buyer.name", &buyer.name)?;
    text::name("buyer.email", &buyer.email)
}

pub(crate) fn check_intent(return_url: Option<&str>, token: Option<&str>) -> Result<(), Rejection> {
    text::at_most("payment.return_url", return_url.unwrap_or_default(), limits::PROVIDER_TEXT_CHARS_MAX)?;
    text::at_most("payment.token", token.unwrap_or_default(), limits::NAME_CHARS_MAX)
}

/// Checks that a free order is still free. Its voucher may have changed since the buyer saw the price.
fn check_free(c: &PlaceOrder, total: Money) -> Result<(), Rejection> {
    if c.pay == Pay::Free && total.amount != 0 {
        return Err(Violation::NotFree.into());
    }
    Ok(())
}

/// As [`check_holds`], for holds that include every date of their packages.
pub(super) fn check_sale_holds(
    state: &State,
    holds: &[HoldId],
    staff: Option<OrganizationId>,
) -> Result<Vec<Arc<Hold>>, Rejection> {
    text::count("dates in one order", holds.len(), 0, limits::PARTS_PER_SALE_MAX)?;
    let holds = check_holds(state, holds, staff)?;
    let tickets = holds.iter().map(|hold| hold.places.count() as usize).sum();
    text::count("tickets in one order", tickets, 0, limits::HOLDS_PER_ORDER_MAX * limits::GROUP_PLACES_MAX as usize)?;
    Ok(holds)
}

/// Checks that the holds exist, belong to one organization (the caller's, for staff), are active and are not repeated.
pub(crate) fn check_holds(
    state: &State,
    holds: &[HoldId],
    staff: Option<OrganizationId>,
) -> Result<Vec<Arc<Hold>>, Rejection> {
    let mut order_holds: Vec<Arc<Hold>> = Vec::with_capacity(holds.len());
    for id in holds {
        let organization = order_holds.first().map(|h| h.organization).or(staff);
        let hold = state.hold(*id).filter(|h| organization.is_none_or(|organization| h.organization == organization));
        let hold = hold.ok_or(Rejection::NotFound(Resource::Hold))?;
        hold.check_active()?;
        if order_holds.iter().any(|h| h.id == *id) {
            return Err(Violation::DuplicateHold.into());
        }
        order_holds.push(hold.clone());
    }
    Ok(order_holds)
}

/// Checks that no showtime is cancelled or about to change, and that several holds together stay within the limits for
/// one order. A single hold was checked against the limits when it was placed.
pub(crate) fn check_showtimes(state: &State, order_holds: &[Arc<Hold>], is_group: bool) -> Result<(), Rejection> {
    for hold in order_holds {
        let showtime = state.showtime(hold.showtime).ok_or(Rejection::NotFound(Resource::Showtime))?;
        if showtime.details.state == ShowtimeState::Cancelled || showtime.pending.is_some() {
            return Err(Rejection::NotOnSale { from_ms: None });
        }
        let together = || order_holds.iter().filter(|h| h.showtime == hold.showtime);
        let max = if is_group { limits::GROUP_PLACES_MAX } else { showtime.details.max_places_per_order };
        if together().count() > 1 && together().map(|h| h.places.count()).sum::<u32>() > max {
            return Err(Rejection::TooManyPlaces { max });
        }
        if together().count() > 1 && !is_group {
            check_types(state, hold, order_holds)?;
            if state.follows(rules_version::RESULT_LIMITS) {
                let priced: Vec<_> =
                    together().filter_map(|h| Some((state.prices_of(h.showtime, h.places.prices)?, h))).collect();
                quotas::check_shared_maximum(
                    priced.iter().flat_map(|(prices, h)| quotas::types_of(prices, &h.places)),
                )?;
            }
        }
    }
    Ok(())
}

/// Checks each showtime's limit of places per buyer, over all orders. Staff can override it.
fn check_buyer_limit(
    state: &State,
    c: &PlaceOrder,
    order_holds: &[Arc<Hold>],
    account: Option<UserId>,
) -> Result<(), Rejection> {
    if c.beyond_limit && c.organization.is_none() {
        return Err(Violation::LimitNeedsStaff.into());
    }
    for hold in order_holds.iter().filter(|_| !c.beyond_limit) {
        let showtime = hold.showtime;
        let limit = state.showtime(showtime).and_then(|found| found.details.max_places_per_buyer);
        let Some(max) = limit else { continue };
        let wanted: u32 = order_holds.iter().filter(|h| h.showtime == showtime).map(|h| h.places.count()).sum();
        state.require_in_memory([ArchiveKey::Showtime(showtime)])?;
        let has = state.places_of_buyer(showtime, &c.buyer.email, account, None);
        if has.saturating_add(wanted) > max {
            return Err(Rejection::TooManyForBuyer { showtime, max, has });
        }
    }
    Ok(())
}

/// Checks that all holds of a showtime together stay within each ticket type's limit per order.
fn check_types(state: &State, hold: &Hold, order_holds: &[Arc<Hold>]) -> Result<(), Rejection> {
    let Some(prices) = state.prices_of(hold.showtime, hold.places.prices) else { return Ok(()) };
    for line in hold.places.lines() {
        let tier = prices.tier(line.tier);
        let Some((tier, wanted_type)) = tier.zip(prices.ticket_type(line.tier, line.ticket_type)) else { continue };
        // The holds may have different versions of the prices, in which indexes differ but ids do not.
        let tickets = order_holds.iter().filter(|h| h.showtime == hold.showtime).map(|other| {
            let other_prices = state.prices_of(other.showtime, other.places.prices);
            let same = other_prices.and_then(|p| {
                let at = p.tiers.iter().position(|t| t.id == tier.id)? as u16;
                Some((at, p.tier(at)?.type_by_id(&wanted_type.id)?.0))
            });
            same.map_or(0, |(tier, ticket_type)| other.places.count_of(tier, ticket_type))
        });
        if tickets.sum::<u32>() > wanted_type.max_per_order {
            return Err(Rejection::TooManyPlaces { max: wanted_type.max_per_order });
        }
    }
    Ok(())
}

pub(crate) fn check_buyer(buyer: &Buyer) -> Result<(), Rejection> {
    text::at_most("buyer.name", &buyer.name, limits::NAME_CHARS_MAX)?;
    text::at_most("buyer.email", &buyer.email, limits::NAME_CHARS_MAX)?;
    if !buyer.email.is_empty() && !buyer.email.contains('@') {
        return Err(Violation::NotAnEmailAddress { member: "buyer.email".into() }.into());
    }
    text::at_most("buyer.phone", buyer.phone.as_deref().unwrap_or_default(), limits::LABEL_CHARS_MAX)?;
    text::at_most("buyer.language", buyer.language.as_deref().unwrap_or_default(), limits::LABEL_CHARS_MAX)
}

pub(crate) fn part_from_hold(hold: &Hold) -> OrderPart {
    OrderPart {
        hold: hold.id,
        showtime: hold.showtime,
        serial: hold.serial,
        places: hold.places.clone(),
        from_block: hold.from_block.clone(),
    }
}

/// The customer for whom one of the holds is reserved or renewed.
fn customer_of_holds(state: &State, c: &PlaceOrder) -> Option<CustomerId> {
    c.holds.iter().find_map(|hold| {
        let reserved = state.reservation(*hold).and_then(|reservation| reservation.customer_for(&c.buyer));
        reserved.or_else(|| state.renewing_customer(*hold))
    })
}
