//! Books a lost order against the payment that it already has, either to keep it or to refund it.

use std::sync::Arc;

use itertools::Itertools as _;

use super::catching_up::{self, Promised};
use super::{LostOrder, LostRefund, LostSale, exchanges, finding, paid_parts, places, rules_10};
use crate::catalogue::prices::Prices;
use crate::catalogue::{ShowtimeState, showtimes};
use crate::command::change::Change;
use crate::command::rejection::{Conflict, Rejection, Resource};
use crate::command::{Actor, DecideLostSale, LostSaleDecision as Decision, NewGift};
use crate::finance::bank_transfers::transfers;
use crate::finance::books::ledger::{Posting, PostingKind, post};
use crate::finance::books::order_postings;
use crate::finance::books::tenders::Tender;
use crate::finance::gift_vouchers::gift_changes::GiftState;
use crate::finance::gift_vouchers::{self, shop};
use crate::finance::merchants::AccountId;
use crate::finance::money::Money;
use crate::finance::payments::remote::Remainder;
use crate::finance::refunds::lines::LineRefund;
use crate::finance::refunds::{self, Fees, NewRefund};
use crate::identity::audit::Action;
use crate::ids::{OrderId, RefundId};
use crate::messages;
use crate::operations::archive::ArchiveKey;
use crate::selling::extras::stock;
use crate::selling::holds;
use crate::selling::inventory::{PlaceState, Transition};
use crate::selling::orders::{
    self, Order, OrderPart, OrderState, OrderStep, Payment, Ticket, TicketPlace, add_step, change, tickets,
};
use crate::selling::packages::SeasonSeat;
use crate::selling::packages::renewal::restoring;
use crate::selling::promo_codes::redemption;
use crate::state::{Context, State};
use crate::store::shared::Shared;
use crate::{limits, rules_version};

/// Why a lost order cannot be restored.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Obstacle {
    /// The cluster has the order.
    AlreadyBooked,
    /// It was paid to a Stripe account that was connected after the backup.
    AccountMissing,
    ContentsUnknown,
    /// It is an exchange of, or an addition to, an order that is lost too, not paid yet, or for other dates.
    OrderMissing,
    EarlierExchange,
    /// It is an exchange of tickets that the order does not have, so staff have to make it again.
    Exchange,
    /// A showtime or a package is missing, or a showtime has another plan or other fees.
    ShowtimeChanged,
    /// A gift voucher that paid is missing or has too little left, or the code of one that was sold is taken.
    GiftUnavailable,
    ShowtimeCancelled,
    PlacesTaken,
    /// The stock of an extra has been sold to others since.
    ExtrasTaken,
}

pub(crate) fn decide(state: &mut State, cx: &mut Context, actor: Actor, c: &DecideLostSale) -> Result<(), Rejection> {
    let sale = state.lost_sale(c.order).filter(|sale| sale.organization == c.organization);
    let mut sale = LostSale::clone(sale.ok_or(Rejection::NotFound(Resource::Order))?);
    let exchanged = sale.exchange().map(|exchange| exchange.order);
    state.require_in_memory(exchanged.map(ArchiveKey::Order))?;
    match c.decision {
        Decision::Restore if state.obstacle(&sale).is_some() => return Err(Conflict::LostSaleNotRestorable.into()),
        Decision::Refund if !state.can_refund_lost(&sale) => return Err(Conflict::LostSaleNotRefundable.into()),
        Decision::Restore | Decision::Refund | Decision::Dismiss | Decision::Reopen => {
            places::unblock(state, cx, &sale);
        }
    }
    let season_seats = sale.season_seats().to_vec();
    sale.is_dismissed = c.decision == Decision::Dismiss;
    match c.decision {
        Decision::Restore => restore(state, cx, actor, &mut sale, &c.gift),
        Decision::Refund => refund(state, cx, actor, &mut sale),
        Decision::Dismiss | Decision::Reopen => {}
    }
    if state.follows(rules_version::LOST_CHANGES) {
        // The sale has already repaid a seller in its area, if there was one, and that refund is booked by itself.
        cx.resale_moves.retain(|moved| !moved.is_sold || matches!(moved.place, TicketPlace::Seat(_)));
    }
    super::store(state, cx, sale);
    catching_up::book(
        state,
        cx,
        c.order,
        if c.decision == Decision::Restore { Promised::Book } else { Promised::Wait },
    );
    if c.decision != Decision::Reopen {
        restoring::follow_lost_sale(state, cx, &season_seats);
    }
    if let Some(id) = exchanged {
        catching_up::book(state, cx, id, Promised::Wait);
    }
    Ok(())
}

pub(crate) const fn action(decision: Decision) -> Action {
    match decision {
        Decision::Restore => Action::LostSaleRestored,
        Decision::Refund => Action::LostSaleRefunded,
        Decision::Dismiss => Action::LostSaleDismissed,
        Decision::Reopen => Action::LostSaleReopened,
    }
}

/// An order that was both sold and refunded after the backup needs no decision.
pub(super) fn book_if_refunded(state: &mut State, cx: &mut Context, sale: &mut LostSale) {
    let Some(lost) = sale.order.as_ref().filter(|_| !sale.refunds.is_empty()) else { return };
    // A refund that names its tickets may have left free ones, and a fuller source may still come.
    let says_no_more = !state.follows(rules_version::LOST_CHANGES)
        || state.obstacle(sale) == Some(Obstacle::ContentsUnknown)
        || sale.refunds.iter().any(|lost| lost.tickets.is_empty() && lost.contents.is_none());
    let is_paid_back = says_no_more && sale.refunded_amount() >= lost.order.due().amount.max(1);
    let is_donated = |lost: &LostRefund| lost.contents.as_ref().is_some_and(|contents| contents.donation.is_some());
    let has_lines = lost.order.lines.is_some()
        || (state.follows(rules_version::LOST_DONATIONS) && sale.refunds.iter().any(is_donated));
    let has_no_tickets = state.can_book_tickets(sale) && sale.places().is_empty() && !has_lines;
    let is_open_question = state.lost_exchanges_of(sale.id).next().is_some()
        || sale.refunds.iter().any(|lost| sale.is_only_promised(lost) || sale.follows_exchange(lost));
    if (is_paid_back || has_no_tickets) && !is_open_question && state.can_refund_lost(sale) {
        refund(state, cx, Actor::Node, sale);
    }
}

fn restore(state: &mut State, cx: &mut Context, actor: Actor, sale: &mut LostSale, spare: &NewGift) {
    let expected = sale.refunded_tickets();
    let Some(mut lost) = sale.order.take() else { return };
    if let Some(gift) = &lost.desk_gift {
        return restore_desk_gift(state, cx, actor, &lost.order, gift);
    } else if lost.exchange.is_some() {
        return exchanges::restore(state, cx, actor, &lost, sale);
    }
    if let Some(purchase) = lost.order.gift_purchase_mut() {
        // The provider is not told a voucher's code. The id is kept, because other lost orders may have spent it.
        let candidates = [purchase.gift.clone(), NewGift { id: purchase.gift.id, code: spare.code.clone() }];
        let usable =
            candidates.into_iter().find(|gift| gift_vouchers::check_new(state, sale.organization, gift).is_ok());
        purchase.gift = usable.unwrap_or_else(|| spare.clone());
    }
    let order = adapt(state, cx, &lost);
    if order.transfer().is_some() {
        return await_transfer(state, cx, actor, order, sale.change.is_some());
    }
    let Some(mut order) = book_paid(state, cx, actor, order, sale) else { return };
    if state.follows(rules_version::LOST_CHANGES) {
        // Their places were not checked, so they are refunded even if that cannot be booked as it was.
        let left = (0..).zip(&order.tickets).filter(|(nth, ticket)| ticket.is_valid() && expected.contains(nth));
        refund_tickets(state, cx, actor, &order, &left.map(|(_, ticket)| ticket.clone()).collect::<Vec<_>>(), None);
        order = state.order(order.id).cloned().unwrap_or(order);
        reload(state, sale);
    }
    let serials: Vec<u64> = order.parts.iter().map(|_| state.next_serial()).collect();
    for ticket in order.tickets.iter().filter(|ticket| ticket.is_valid()) {
        let Some((part, serial)) = order.parts.iter().zip(&serials).nth(ticket.part.into()) else { continue };
        let transition = Transition { from: PlaceState::Free, to: PlaceState::Sold };
        state.move_places(cx, part.showtime, *serial, ticket.place.seats_and_areas(), transition);
    }
    change(state, cx, order.id, |order, _| {
        order.parts.iter_mut().zip(serials).for_each(|(part, serial)| part.serial = serial);
    });
    messages::orders::notify_paid(state, cx, &order);
}

fn refund(state: &mut State, cx: &mut Context, actor: Actor, sale: &mut LostSale) {
    let has_tickets = state.can_book_tickets(sale);
    let Some(lost) = sale.order.take() else { return };
    if !has_tickets {
        if let Some(exchange) = lost.exchange.as_ref() {
            let is_own = |refund: &mut LostRefund| *refund.payment == Some(lost.order.id);
            let own = super::change(state, cx, exchange.order, |other| {
                other.refunds.extract_if(.., is_own).collect::<Vec<_>>()
            });
            sale.refunds = finding::merge_refunds(sale.refunds.drain(..).chain(own.into_iter().flatten()));
        }
        return refund_payment(state, cx, actor, lost.order, sale);
    }
    let order = adapt(state, cx, &lost);
    let Some(order) = book_paid(state, cx, actor, order, sale) else { return };
    let tickets: Vec<_> = order.tickets.iter().filter(|ticket| ticket.is_valid()).cloned().collect();
    let lines = refunds::lines::all(state, &order);
    refund_tickets(state, cx, actor, &order, &tickets, Some(&lines));
    if state.follows(rules_version::LOST_CHANGES) {
        reload(state, sale);
    }
}

/// Takes over what booking has left of a sale.
fn reload(state: &State, sale: &mut LostSale) {
    *sale = state.lost_sale(sale.id).map_or(LostSale::empty(sale.organization, sale.id), |left| LostSale::clone(left));
}

fn refund_tickets(
    state: &mut State,
    cx: &mut Context,
    actor: Actor,
    order: &Order,
    tickets: &[Ticket],
    lines: Option<&[LineRefund]>,
) {
    if !tickets.is_empty() || lines.is_some_and(|lines| !lines.is_empty()) {
        let id = RefundId(tickets::derive_id(cx.now_ms, cx.at, cx.refunds_created));
        cx.refunds_created += 1;
        refunds::start_refund(
            state,
            cx,
            actor,
            order,
            tickets,
            NewRefund { id, fees: Fees::Returned, reason: "", lines },
            None,
        );
    }
}

/// Books only the card payment, as one that never led to tickets, and refunds the part that the provider still has.
fn refund_payment(state: &mut State, cx: &mut Context, actor: Actor, mut order: Order, sale: &mut LostSale) {
    let Some(online) = order.online().cloned() else { return };
    order.history = order.history.iter().take(1).cloned().collect();
    (order.parts, order.tickets, order.questions, order.exchange_order, order.season_seats) = Default::default();
    (order.lines, order.adds_to) = Default::default();
    let (total, payment) = (Money { amount: 0, ..order.total }, Payment::Online(Box::new(online)));
    let order = insert(state, cx, actor, Order { state: OrderState::Failed, total, payment, ..order });
    let mut left = order.received();
    for lost in std::mem::take(&mut sale.refunds) {
        if !lost.is_paid() && lost.credit().is_empty() {
            // Whatever has not gone back is refunded below.
        } else if lost.is_paid() && (1..=left).contains(&lost.amount) && lost.payment.is_none_or(|id| id == order.id) {
            left -= lost.amount;
            let new = NewRefund { id: lost.id, fees: Fees::Returned, reason: "", lines: None };
            refunds::request_without_tickets(state, cx, Actor::Node, &order, new, lost.amount);
            mark_as_paid(state, cx, order.id, &lost);
        } else {
            // It went to a gift voucher or to another payment, which staff have to look into.
            sale.refunds.push(lost);
        }
    }
    refunds::refund_unfulfilled(state, cx, actor, order.id, "");
}

fn mark_as_paid(state: &mut State, cx: &mut Context, id: OrderId, lost: &LostRefund) {
    order_postings::post_order(state, cx, id, None);
    let Some(order) = state.order(id).cloned() else { return };
    if !state.follows(rules_version::LOST_CHANGES) {
        rules_10::mark_as_paid(state, cx, &order, lost);
    } else if let Some(refund) = order.refund(lost.id).filter(|one| paid_parts::can_record(state, &order, one, lost)) {
        paid_parts::record(state, cx, &order, refund, lost);
    }
}

/// Makes a part refer only to prices and promo codes that this cluster has.
pub(super) fn adapt_prices(state: &mut State, cx: &mut Context, lost: &LostOrder, nth: usize, part: &mut OrderPart) {
    let stored = state.prices_of(part.showtime, part.places.prices);
    if let Some(prices) = prices_for(state, lost, nth, part).filter(|prices| Some(prices) != stored.as_ref()) {
        part.places.prices = showtimes::store_other_prices(state, cx, part.showtime, Prices::clone(&prices)).0;
    }
    let exists = |id: &_| state.voucher(*id).is_some_and(|voucher| voucher.organization == lost.order.organization);
    if let Some(per_order) = &mut part.places.per_order {
        per_order.voucher = per_order.voucher.filter(exists);
    }
    for terms in part.places.terms.iter_mut().flatten() {
        terms.code.take_if(|code| !exists(&code.voucher));
    }
}

/// The order as this cluster can store it. Its parts own no places yet.
pub(super) fn adapt(state: &mut State, cx: &mut Context, lost: &LostOrder) -> Order {
    let mut order = lost.order.clone();
    for (nth, part) in order.parts.iter_mut().enumerate() {
        (part.serial, part.from_block) = (orders::NO_SERIAL, None);
        adapt_prices(state, cx, lost, nth, part);
    }
    for tender in order.remote_mut().into_iter().flat_map(|remote| &mut remote.gifts) {
        if let Some(id) = tender.gift {
            *tender = shop::tender(state, id, tender.amount);
        }
    }
    for voucher in redemption::uses(&order.parts) {
        state.count_use(cx, voucher, |voucher| voucher.ordered = voucher.ordered.saturating_add(1));
    }
    order
}

/// Prices that give the amounts of a part. Its version number may belong to prices that were set after the backup.
fn prices_for(state: &State, lost: &LostOrder, nth: usize, part: &OrderPart) -> Option<Arc<Prices>> {
    let showtime = state.showtime(part.showtime).filter(|showtime| showtime.organization == lost.order.organization)?;
    let (details, places) = (&showtime.details, &part.places);
    let plan =
        state.plan(places.plan).filter(|_| (details.plan, details.currency) == (places.plan, places.currency))?;
    places.units().all(|unit| plan.category_of(unit.place).is_some()).then_some(())?;
    let candidates = [lost.prices.get(nth).cloned(), state.prices_of(part.showtime, places.prices)];
    let packages = lost.order.season_seats().iter().map(|seat| seat.package).dedup().filter_map(|id| state.package(id));
    let of_packages = packages.filter_map(|package| state.package_prices_at(package, showtime)).map(Arc::new);
    candidates
        .into_iter()
        .flatten()
        .chain([details.prices.clone()])
        .chain(of_packages)
        .find(|prices| places.is_consistent(prices))
}

pub(super) fn insert(state: &mut State, cx: &mut Context, actor: Actor, mut order: Order) -> Arc<Order> {
    (order.version, *order.updated_at_ms) = (cx.at.index, None);
    order.account = order.account.filter(|id| state.user(*id).is_some());
    // The owner of the provider's account could have named any customer.
    order.customer.take_if(|id| state.customer_record(*id).is_some_and(|one| one.organization != order.organization));
    order.history.iter_mut().for_each(|(at_ms, ..)| *at_ms = cx.now_ms.min(*at_ms));
    add_step(&mut order, cx.now_ms, actor, OrderStep::Restored);
    // The cluster may have the order as one whose payment never came.
    if state.order(order.id).is_some() {
        orders::remove(state, cx, order.id);
    }
    orders::insert(state, cx, order)
}

/// Stores a paid order with the refunds that it has had. It counts on the day of the sale, and in no till.
fn book_paid(
    state: &mut State,
    cx: &mut Context,
    actor: Actor,
    mut order: Order,
    sale: &mut LostSale,
) -> Option<Arc<Order>> {
    if order.tickets.is_empty() {
        order.tickets = tickets::issue(cx, &order.parts);
    }
    let order = insert(state, cx, actor, order);
    cx.changes.push(Change::OrderPaid(order.id));
    shop::deliver(state, cx, &order);
    order_postings::post_order(state, cx, order.id, None);
    if state.follows(rules_version::LOST_CHANGES) {
        super::store(state, cx, sale.clone());
        catching_up::book(state, cx, order.id, Promised::Book);
    } else {
        rules_10::take_over(state, cx, sale);
    }
    state.order(order.id).cloned()
}

/// Stores an order by transfer as unpaid, because importing the bank statement again brings its money.
fn await_transfer(state: &mut State, cx: &mut Context, actor: Actor, mut order: Order, was_paid: bool) {
    (order.state, order.tickets) = (OrderState::Pending, Shared::default());
    order.history = order.history.iter().take(1).cloned().collect();
    if let Some(Remainder::Transfer(transfer)) = order.remote_mut().map(|remote| &mut remote.remainder) {
        transfer.kept_until_ms = transfer.kept_until_ms.max(cx.now_ms + limits::RESTORED_TRANSFER_KEPT_MS);
    }
    hold_places(state, cx, &mut order.parts);
    let order = insert(state, cx, actor, order);
    if let Some(transfer) = order.transfer().filter(|transfer| !was_paid && transfer.pay_by_ms > cx.now_ms) {
        transfers::begin(state, cx, order.id, *transfer);
    }
}

pub(super) fn hold_places(state: &mut State, cx: &mut Context, parts: &mut [OrderPart]) {
    for part in parts {
        part.serial = state.next_serial();
        let transition = Transition { from: PlaceState::Free, to: PlaceState::Held };
        holds::move_places(state, cx, part.showtime, &part.places, part.serial, transition);
    }
}

fn restore_desk_gift(state: &mut State, cx: &mut Context, actor: Actor, sold: &Order, gift: &NewGift) {
    let Payment::Desk(paid) = sold.payment.clone() else { return };
    gift_vouchers::create(state, cx, sold.organization, gift, sold.total, &sold.note);
    let loaded = shop::tender(state, gift.id, -sold.total.amount);
    let posting = paid.into_posting([loaded], Posting::new(PostingKind::GiftSold(gift.id), actor, sold.total.currency));
    post(state, cx, sold.organization, sold.placed_at_ms.min(cx.now_ms), posting);
}

impl LostOrder {
    /// Whether nothing says what was bought.
    pub fn is_unknown(&self) -> bool {
        self.priced_parts().next().is_none() && self.gift_sold().is_none() && self.order.lines.is_none()
    }

    /// The gift vouchers that paid, online or at the desk.
    pub fn gifts_spent(&self) -> impl Iterator<Item = &Tender> {
        let tenders = if let Payment::Desk(paid) = &self.order.payment { &paid.tenders } else { self.order.gifts() };
        tenders.iter().filter(|tender| tender.gift.is_some())
    }

    /// The gift voucher that was sold. Its code is empty if only the provider knows of the sale.
    pub fn gift_sold(&self) -> Option<&NewGift> {
        self.desk_gift.as_ref().or(self.order.gift_purchase().map(|purchase| &purchase.gift))
    }
}

impl LostSale {
    /// The money that has gone back and is not booked yet, in minor units.
    pub fn refunded_amount(&self) -> i64 {
        self.refunds.iter().filter(|refund| refund.is_paid()).fold(0, |sum, refund| sum.saturating_add(refund.amount))
    }
}

impl State {
    /// The first reason why a lost sale cannot be restored now.
    pub fn obstacle(&self, sale: &LostSale) -> Option<Obstacle> {
        let Some(lost) = sale.order.as_ref().filter(|lost| self.lacks(lost)) else {
            return (!catching_up::can_book(self, sale)).then_some(Obstacle::AlreadyBooked);
        };
        let (order, organization) = (&lost.order, sale.organization);
        let can_pay = |tender: &Tender| {
            let gift = tender.gift.and_then(|id| self.gift(id));
            let own = gift.filter(|gift| (gift.organization, gift.currency) == (organization, order.total.currency));
            // It may have been blocked or disputed only after it had paid.
            let left = |gift: &Arc<gift_vouchers::Gift>| match gift.state() {
                _ if !self.follows(rules_version::LOST_CHANGES) => self.available_gift_balance(gift.id),
                GiftState::Active | GiftState::Blocked => gift.balance - self.reserved_gift_amount(gift.id),
                GiftState::Voided | GiftState::Replaced => 0,
            };
            own.is_some_and(|gift| left(gift) >= tender.amount)
        };
        let is_code_taken =
            lost.desk_gift.as_ref().is_some_and(|gift| gift_vouchers::check_new(self, organization, gift).is_err());
        let can_be_booked = |seat: &SeasonSeat| {
            self.package(seat.package).is_some_and(|package| package.organization == organization)
                && self.season_ticket(seat.id).is_none_or(|known| known.order == order.id)
        };
        // Extras for a date that only an unknown exchange has booked would be refunded without anybody being asked.
        let can_be_added_to = |other: &Arc<Order>| {
            let has_date = |id| other.parts.iter().any(|part| part.showtime == id);
            other.organization == organization && other.was_paid() && order.each_showtime().all(has_date)
        };
        let is_own_showtime = |id| self.showtime(id).is_some_and(|showtime| showtime.organization == organization);
        let mut showtimes = order.each_showtime().filter_map(|id| self.showtime(id));
        if order.payee.is_some_and(|number| self.merchant_account(AccountId { organization, number }).is_none()) {
            Some(Obstacle::AccountMissing)
        } else if order.exchange_order.is_some() {
            Some(Obstacle::Exchange)
        } else if let Some(obstacle) = exchanges::obstacle(self, lost) {
            Some(obstacle)
        } else if lost.is_unknown() {
            Some(Obstacle::ContentsUnknown)
        } else if order.adds_to.is_some_and(|id| !self.order(id).is_some_and(can_be_added_to)) {
            Some(Obstacle::OrderMissing)
        } else if lost.priced_parts().enumerate().any(|(nth, part)| prices_for(self, lost, nth, part).is_none())
            || !order.season_seats().iter().all(can_be_booked)
            || !order.each_showtime().all(is_own_showtime)
        {
            Some(Obstacle::ShowtimeChanged)
        } else if is_code_taken || !lost.gifts_spent().all(can_pay) {
            Some(Obstacle::GiftUnavailable)
        } else if showtimes.any(|showtime| showtime.details.state == ShowtimeState::Cancelled) {
            Some(Obstacle::ShowtimeCancelled)
        } else if !self.lost_places_taken(sale).is_empty() {
            Some(Obstacle::PlacesTaken)
        } else {
            let is_held = self.order(order.id).is_some_and(|known| known.state == OrderState::Pending);
            (!is_held && !stock::is_available(self, order)).then_some(Obstacle::ExtrasTaken)
        }
    }

    pub fn can_refund_lost(&self, sale: &LostSale) -> bool {
        let is_by_card = sale.order.as_ref().is_some_and(|lost| lost.order.online().is_some());
        let is_reachable = !matches!(self.obstacle(sale), Some(Obstacle::AlreadyBooked | Obstacle::AccountMissing));
        (is_by_card && is_reachable) || self.can_book_tickets(sale)
    }

    /// Whether a refund can go into the books as tickets that were sold and given back. That needs no free places.
    fn can_book_tickets(&self, sale: &LostSale) -> bool {
        let named = || sale.refunds.iter().map(|refund| refund.tickets.len());
        // A gift voucher would have to be issued first, and could be spent by other lost orders.
        let can_be_sold =
            |order: &Order| (!order.parts.is_empty() || order.lines.is_some()) && order.gift_purchase().is_none();
        sale.order.as_ref().is_some_and(|lost| can_be_sold(&lost.order) && lost.order.transfer().is_none())
            && matches!(
                self.obstacle(sale),
                None | Some(Obstacle::ShowtimeCancelled | Obstacle::PlacesTaken | Obstacle::ExtrasTaken)
            )
            && sale.exchange().is_none()
            && (self.follows(rules_version::LOST_CHANGES)
                || (named().all(|count| count > 0) && named().sum::<usize>() == sale.refunded_tickets().len()))
    }
}
