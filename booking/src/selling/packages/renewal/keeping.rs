//! Turns a right into an order. Its hold takes the places from the right's blocks, and so gives them back there if
//! nobody pays.

use std::sync::Arc;

use itertools::Itertools as _;

use super::seating::{Demand, Seating, seats_and_areas};
use super::{News, RightState, SeatRight, recovering, restoring, rights};
use crate::catalogue::ShowtimeState;
use crate::command::rejection::{Conflict, Rejection};
use crate::command::{Actor, DeskPaymentInput, HoldRight, IssueInvoice, Pay, PlaceOrder, TenderInput};
use crate::finance::books::invoices::{self, Party};
use crate::finance::books::order_postings;
use crate::finance::books::tenders::Method;
use crate::finance::refunds::resale;
use crate::ids::{HoldId, OrderId, SeasonTicketId};
use crate::selling::holds::{self, FromBlock, Hold};
use crate::selling::orders::{self, Buyer, Order, OrderState, TicketPlace};
use crate::selling::packages::holding::{self, PricedDate};
use crate::selling::packages::seats::Date;
use crate::selling::packages::{PackageState, SeasonSeat, SeasonTicketState};
use crate::state::{Context, State};
use crate::store::digest;
use crate::{Added, rules_version};

/// Those of the places that are in the right's block.
fn from_block(state: &State, right: &SeatRight, date: &Date<'_>, places: &[TicketPlace]) -> Option<Box<FromBlock>> {
    let (block, (seats, mut areas)) = (state.block(right.block_id(date.showtime.id))?, seats_and_areas(places));
    areas.iter_mut().for_each(|one| one.quantity = one.quantity.min(block.places_in(one.area)));
    let seats = seats.into_iter().filter(|seat| block.seats.contains(seat)).collect();
    let areas = areas.into_iter().filter(|one| one.quantity > 0).collect();
    Some(FromBlock { block: block.id, serial: block.serial, seats, areas }.into())
}

/// Until when a change to one of the right's dates can be undone. Renewing meanwhile could cost it that date.
pub(super) fn change_ends_ms(state: &State, right: &SeatRight) -> Option<u64> {
    let package = state.package(right.package).filter(|_| state.follows(rules_version::KEPT_SEATS))?;
    package.details.showtimes.iter().filter_map(|id| Some(state.showtime(*id)?.pending.as_ref()?.due_ms)).max()
}

fn prepare(
    state: &State,
    right: &SeatRight,
    id: HoldId,
    now_ms: u64,
) -> Result<(Vec<SeasonSeat>, Vec<PricedDate>), Rejection> {
    let demand = Demand::of_offer(state, rules_version::KEPT_SEATS);
    let mut seating = Seating { demand, ..Seating::of(state, right, now_ms)? };
    let is_changing =
        seating.dates.included().any(|(_, date)| date.pending.is_some()) || change_ends_ms(state, right).is_some();
    if is_changing
        || seating.dates.package.details.state == PackageState::Draft
        || seating.dates.check_published().is_err()
    {
        return Err(Rejection::NotOnSale { from_ms: None });
    }
    seating.set_aside(right);
    let members = seating.members(right)?;
    // A restore may have given its seats to a lost sale.
    seating.check_free(&members)?;
    let party = seating.party(&members)?;
    let with_id = |(nth, seat)| SeasonSeat { id: SeasonTicketId(id.0 ^ nth), right: Some(right.id), ..seat };
    let seats: Vec<_> = (0..).zip(seating.season_seats(&party)).map(with_id).collect();
    let mut evenings = Vec::with_capacity(seating.seats.dates.len());
    for date in &seating.seats.dates {
        // A date that was postponed at the rollover may lack substitutes.
        let places = seating
            .places_of_party(right, date, &party)
            .map_or_else(|| holding::places_on(&seating.seats, date, &party), Ok)?;
        let from_block = from_block(state, right, date, &places);
        let one = holding::price_date(date, &seating.prices, &party, &seats, places, |_, of| of.price)?;
        resale::check_prices(state, [(date.showtime.id, &one.places)])?;
        evenings.push(PricedDate { from_block, ..one });
    }
    Ok((seats, evenings))
}

/// Whether one of a hold's dates has been cancelled since it was placed.
fn is_outdated(state: &State, hold: &Hold) -> bool {
    let holds = hold.package.iter().flat_map(|link| link.holds());
    let mut dates = holds.filter_map(|id| state.showtime(state.hold(id)?.showtime));
    state.follows(rules_version::SEASON_CONDITIONS) && dates.any(|date| date.details.state == ShowtimeState::Cancelled)
}

fn hold_seats(state: &mut State, cx: &mut Context, right: &SeatRight, id: HoldId) -> Result<Arc<Hold>, Rejection> {
    if !matches!(right.state, RightState::Open | RightState::Moving(_)) {
        return Err(Conflict::RightNotOpen.into());
    } else if restoring::is_kept_by_lost_sale(state, right) {
        return Err(Conflict::RightInLostSale.into());
    }
    holding::expire_due(state, cx, right.package);
    // Somebody who comes back from the checkout goes on with the same hold.
    if let Some(hold) = right.active_hold(state).filter(|hold| !is_outdated(state, hold)) {
        return Ok(hold.clone());
    }
    right.end_hold(state, cx);
    let (seats, dates) = prepare(state, right, id, cx.now_ms)?;
    let hold = holding::place(state, cx, (right.package, id), seats, dates)?;
    state.renewals.rights.update(&mut cx.journal, right.id, |right| right.hold = Some(id));
    Ok(hold)
}

pub(crate) fn hold(state: &mut State, cx: &mut Context, c: &HoldRight) -> Result<Arc<Hold>, Rejection> {
    let right = rights::find(state, c.right, c.organization)?;
    hold_seats(state, cx, &right, c.id)
}

/// Orders a right's seats for its customer: on invoice, or else as paid in another system.
fn order(
    state: &mut State,
    cx: &mut Context,
    actor: Actor,
    right: &SeatRight,
    is_imported: bool,
) -> Result<Arc<Order>, Rejection> {
    let customer = right.customer.and_then(|id| state.customer(id)).cloned().ok_or(Conflict::RightWithoutCustomer)?;
    let (details, language) = (&customer.details, right.language.clone());
    let id = OrderId::mint(cx.now_ms, digest::hash((right.id, cx.at.index, cx.at.offset)));
    let hold = hold_seats(state, cx, right, HoldId(id.0))?;
    let (name, email) = (details.name.clone(), details.emails.first().cloned().unwrap_or_default());
    let phone = Some(details.phone.clone()).filter(|phone| !phone.is_empty());
    let tenders = vec![TenderInput { method: Method::Invoice, amount: None, reference: Box::default() }];
    let dates = hold.package.iter().flat_map(|link| link.holds()).filter_map(|id| state.hold(id));
    let is_free = dates.map(|date| date.places.total()).sum::<i64>() == 0;
    let place = PlaceOrder {
        id,
        organization: Some(right.organization),
        holds: vec![hold.id],
        buyer: Buyer { name, email, phone, language, ..Buyer::default() },
        pay: if is_free { Pay::Comp } else { Pay::Desk(DeskPaymentInput { tenders, cash_step: 1 }.into()) },
        voucher: None,
        answers: Vec::new(),
        beyond_limit: true,
        waiver: Added(None),
        customer: Added(right.customer),
        consent: Added(None),
        lines: Added(None),
        campaign: Added(None),
        replaces_offer: Added(None),
        let_in: Added(None),
    };
    let placed = orders::placing::place_as(state, cx, actor, &place, is_imported);
    placed.inspect_err(|_| holds::end(state, cx, hold.id, holds::HoldState::Released))
}

/// Gives a subscriber who has paid in another system their season tickets. If that fails, they are not invited, and
/// the next review tries again.
pub(super) fn order_as_paid(state: &mut State, cx: &mut Context, right: SeatRight) {
    right.clone().enter(state, cx, RightState::Draft);
    if order(state, cx, Actor::Node, &SeatRight { state: RightState::Open, ..right }, true).is_ok() {
        state.renewals.rights.update(&mut cx.journal, right.id, |right| *right.is_paid_elsewhere = None);
    }
}

/// Orders the seats on invoice, for a subscription that continues.
pub(super) fn order_on_invoice(
    state: &mut State,
    cx: &mut Context,
    actor: Actor,
    right: &SeatRight,
) -> Result<(), Rejection> {
    let placed = order(state, cx, actor, right, false)?;
    let (order, organization, name) = (placed.id, placed.organization, placed.buyer.name.clone());
    // The invoice asks for what the ledger has as unpaid.
    order_postings::post_order(state, cx, order, None);
    let customer = right.customer.and_then(|id| state.customer(id));
    let address = customer.map_or_default(|customer| customer.details.profile.postal_address.clone());
    let buyer = Party { name, address, tax_id: Box::default(), country: Added(None) };
    let (language, purchase_order, exemption_reason) = Default::default();
    // An invoice that lacks a detail is left to staff, whose list of rights shows it.
    invoices::issue(
        state,
        cx,
        &IssueInvoice { organization, order, buyer, language, purchase_order, exemption_reason },
    )
    .ok();
    Ok(())
}

/// Brings the rights that an order renews into line with it. It runs before the order's season tickets follow.
pub(crate) fn follow_order(state: &mut State, cx: &mut Context, order: &Order) {
    let is_new =
        |seat: &&SeasonSeat| state.season_ticket(seat.id).is_none_or(|one| one.state == SeasonTicketState::Pending);
    let ids: Vec<_> = order.season_seats().iter().filter(is_new).filter_map(|seat| seat.right).dedup().collect();
    for id in ids {
        let Some(mut right) = state.seat_right(id).map(|right| SeatRight::clone(right)) else { continue };
        let own = || order.season_seats().iter().filter(|seat| seat.right == Some(id));
        let follows_order = state.follows(rules_version::NAMED_LOSSES);
        // A restored order has not taken its places from the right's blocks, and cannot give them back there.
        let is_restored = follows_order && order.was_restored();
        match order.state {
            OrderState::Cancelled | OrderState::Failed
                if is_restored && right.state == RightState::Ordered(order.id) =>
            {
                restoring::place_again(state, cx, right);
            }
            OrderState::Pending
                if is_restored && !matches!(right.state, RightState::Ordered(_) | RightState::Kept(_)) =>
            {
                right.release(state, cx);
                right.take_seats(own());
                right.enter(state, cx, RightState::Ordered(order.id));
            }
            OrderState::Cancelled | OrderState::Failed => {
                let terms = state.renewal(right.package).and_then(|renewal| renewal.terms);
                if let Some(terms) = terms.filter(|_| right.state == RightState::Ordered(order.id)) {
                    if order.state == OrderState::Failed && state.follows(rules_version::TOLD_SUBSCRIBERS) {
                        right.notify(state, cx, News::NotPaid);
                    }
                    right.schedule(terms, cx.now_ms);
                    right.enter(state, cx, RightState::Open);
                }
            }
            OrderState::Pending if matches!(right.state, RightState::Open | RightState::Moving(_)) => {
                right.enter(state, cx, RightState::Ordered(order.id));
            }
            // A late payment, or a sale that is restored, also keeps a right that has lapsed meanwhile.
            OrderState::Paid | OrderState::PartlyRefunded if !matches!(right.state, RightState::Kept(_)) => {
                if follows_order {
                    right.take_seats(own());
                }
                right.quoted = own().map(|seat| order.price_of(seat.id)).sum();
                *right.missing_dates = recovering::dates_without(state, &right, order);
                right.enter(state, cx, RightState::Kept(order.id));
                recovering::block_missing_dates(state, cx, &[id]);
            }
            OrderState::Pending | OrderState::Paid | OrderState::PartlyRefunded | OrderState::Refunded => {}
        }
    }
}
