//! How an order is made of holds. At the box office it is paid at once; else its places are kept until it is paid.
//! Deliberately not here: what becomes of it then (see `payments`).

use std::sync::Arc;

use crate::bank::transfers;
use crate::catalogue::ShowtimeState;
use crate::change::Change;
use crate::command::{Actor, Pay, PayRest, PlaceOrder};
use crate::holds::{self, Hold, HoldState};
use crate::ids::{HoldId, OrganizationId, ShowtimeId, UserId};
use crate::letters::{self, Letter};
use crate::money::Money;
use crate::orders::draft::Draft;
use crate::orders::{Buyer, Order, OrderPart, OrderState, OrderStep, answers, owning, tickets};
use crate::rejection::{Conflict, Rejection, Thing, Violation};
use crate::state::{Context, State};
use crate::vouchers::redemption;
use crate::waitlist::inviting;
use crate::{limits, rules_version, text};

pub(crate) fn place(
    state: &mut State,
    cx: &mut Context,
    actor: Actor,
    c: &PlaceOrder,
) -> Result<Arc<Order>, Rejection> {
    // First of all, for it bounds the work of everything below.
    if c.holds.is_empty() || c.holds.len() > limits::HOLDS_PER_ORDER_MAX {
        return Err(Violation::WrongNumberOfHolds { max: limits::HOLDS_PER_ORDER_MAX }.into());
    }
    let showtimes: Vec<ShowtimeId> = c.holds.iter().filter_map(|h| state.hold(*h)).map(|h| h.showtime).collect();
    for showtime in showtimes {
        holds::expire_due(state, cx, showtime);
    }
    check_buyer(&c.buyer)?;
    check_pay(c)?;
    if state.orders.all.contains(&c.id) {
        return Err(Conflict::OrderIdTaken.into());
    }
    let taken = check_holds(state, &c.holds, c.organization)?;
    check_showtimes(state, &taken, c.beyond_limit && c.organization.is_some() && state.follows(rules_version::BOOKS))?;
    let Some((currency, organization)) = taken.first().map(|h| (h.places.currency, h.organization)) else {
        return Err(Rejection::NotFound(Thing::Hold));
    };
    if taken.iter().any(|h| h.places.currency != currency) {
        return Err(Violation::MixedCurrencies.into());
    }

    let mut parts: Box<[OrderPart]> = taken.iter().map(|h| part(h)).collect();
    redemption::for_order(state, c.voucher.as_deref(), (organization, &taken, cx.now_ms), &mut parts)?;
    let uses = redemption::uses(&parts);
    redemption::check_buyer(state, &uses, &c.buyer)?;
    // What staff sell for others is nobody's account.
    let account = if let (Actor::User(id), None) = (actor, c.organization) { Some(id) } else { None };
    check_share(state, c, &taken, account)?;
    let asked = answers::ask(state, &parts, &c.answers, c.pay.is_at_desk())?;

    pay_once(state, &mut parts);
    if c.pay == Pay::Comp {
        parts.iter_mut().for_each(|part| part.places.give_away());
    }
    let total = Money { amount: parts.iter().map(|p| p.places.total()).sum(), currency };
    check_free(c, total)?;
    let draft = Draft { id: c.id, organization, buyer: &c.buyer, total, parts };
    let payment = draft.payment(state, cx, &c.pay, actor)?;
    for hold in &taken {
        holds::end(state, cx, hold.id, HoldState::Confirmed(c.id));
    }
    for voucher in uses {
        state.count_use(cx, voucher, |voucher| voucher.ordered = voucher.ordered.saturating_add(1));
    }
    let mut order = Order { asked, account, ..draft.order(cx, actor, payment) };
    if order.online().is_none() && order.transfer().is_none() {
        owning::sell(state, cx, &order, None);
        order.state = OrderState::Paid;
        if !state.follows(rules_version::BLOCK_RETURNS) {
            order.parts.iter_mut().for_each(|part| part.from_block = None);
        }
        order.tickets = tickets::issue(cx, &order.parts);
        order.history.push((cx.now_ms, actor, OrderStep::Paid));
    }
    Ok(keep(state, cx, order))
}

/// Keeps a new order, and tells its buyer what there is to tell.
pub(crate) fn keep(state: &mut State, cx: &mut Context, mut order: Order) -> Arc<Order> {
    *order.payee = order.online().and_then(|_| state.selling_account(order.organization)).map(|(id, _)| id.number);
    let (id, order) = (order.id, super::insert(state, cx, order));
    if order.state == OrderState::Paid {
        cx.changes.push(Change::OrderPaid(id));
        inviting::bought(state, cx, id);
        letters::orders::tell(state, cx, id, Letter::Tickets(id));
    } else if let Some(transfer) = order.transfer() {
        transfers::begin(state, cx, id, *transfer);
    }
    order
}

/// What holds would cost as one order.
#[derive(Debug, Clone)]
pub struct Quote {
    pub organization: OrganizationId,
    pub total: Money,
    pub parts: Box<[OrderPart]>,
}

impl State {
    /// What an order would cost now, or why it would be refused as far as its holds and its voucher are concerned. For whoever
    /// has to know before it is placed; nothing depends on it here.
    pub fn quote(
        &self,
        holds: &[HoldId],
        staff: Option<OrganizationId>,
        voucher: Option<&str>,
    ) -> Result<Quote, Rejection> {
        if holds.len() > limits::HOLDS_PER_ORDER_MAX {
            return Err(Violation::WrongNumberOfHolds { max: limits::HOLDS_PER_ORDER_MAX }.into());
        }
        let taken = check_holds(self, holds, staff)?;
        let first = taken.first().ok_or(Rejection::NotFound(Thing::Hold))?;
        let (currency, organization) = (first.places.currency, first.organization);
        let mut parts: Box<[OrderPart]> = taken.iter().map(|hold| part(hold)).collect();
        redemption::for_order(self, voucher, (organization, &taken, self.now_ms()), &mut parts)?;
        pay_once(self, &mut parts);
        let total = Money { amount: parts.iter().map(|part| part.places.total()).sum(), currency };
        Ok(Quote { organization, total, parts })
    }
}

/// What the provider and letters need is there, and fits.
fn check_pay(c: &PlaceOrder) -> Result<(), Rejection> {
    match &c.pay {
        Pay::Cash | Pay::Comp | Pay::Desk(_) => Ok(()),
        Pay::Free => check_remote(&c.buyer, &PayRest::Nothing),
        Pay::Online { id, return_url, token } => {
            check_remote(&c.buyer, &PayRest::Online { id: *id, return_url: return_url.clone(), token: token.clone() })
        }
        Pay::Remote { rest, .. } => check_remote(&c.buyer, rest),
    }
}

/// The same for whatever is not sold at the desk.
pub(crate) fn check_remote(buyer: &Buyer, pay: &PayRest) -> Result<(), Rejection> {
    if let PayRest::Online { return_url, token, .. } = pay {
        let most = limits::PROVIDER_TEXT_CHARS_MAX;
        text::at_most("payment.return_url", return_url.as_deref().unwrap_or_default(), most)?;
        text::at_most("payment.token", token.as_deref().unwrap_or_default(), limits::NAME_CHARS_MAX)?;
    }
    text::name("buyer.name", &buyer.name)?;
    text::name("buyer.email", &buyer.email)
}

/// Its voucher may have changed since the buyer saw that there is nothing to pay.
fn check_free(c: &PlaceOrder, total: Money) -> Result<(), Rejection> {
    if c.pay == Pay::Free && total.amount != 0 {
        return Err(Violation::NotFree.into());
    }
    Ok(())
}

/// All holds are there, the caller's, active, and named once.
fn check_holds(state: &State, holds: &[HoldId], staff: Option<OrganizationId>) -> Result<Vec<Arc<Hold>>, Rejection> {
    let mut taken: Vec<Arc<Hold>> = Vec::with_capacity(holds.len());
    for id in holds {
        let mine = taken.first().map(|h| h.organization).or(staff);
        let hold = state.hold(*id).filter(|h| mine.is_none_or(|mine| h.organization == mine));
        let hold = hold.ok_or(Rejection::NotFound(Thing::Hold))?;
        hold.must_be_active()?;
        if taken.iter().any(|h| h.id == *id) {
            return Err(Violation::DuplicateHold.into());
        }
        taken.push(hold.clone());
    }
    Ok(taken)
}

/// None of the showtimes was cancelled, and several holds together are no way around what one order may have.
/// A single hold was checked when it was placed: what was held is what is bought.
fn check_showtimes(state: &State, taken: &[Arc<Hold>], is_group: bool) -> Result<(), Rejection> {
    for hold in taken {
        let showtime = state.showtime(hold.showtime).ok_or(Rejection::NotFound(Thing::Showtime))?;
        if showtime.details.state == ShowtimeState::Cancelled {
            return Err(Rejection::NotOnSale { from_ms: None });
        }
        let together = || taken.iter().filter(|h| h.showtime == hold.showtime);
        let max = if is_group { limits::GROUP_PLACES_MAX } else { showtime.details.max_places_per_order };
        if together().count() > 1 && together().map(|h| h.places.count()).sum::<u32>() > max {
            return Err(Rejection::TooManyPlaces { max });
        }
        if together().count() > 1 && !is_group {
            check_types(state, hold, taken)?;
        }
    }
    Ok(())
}

/// No buyer has more places of a showtime than one may have, over all orders; staff may let them have more.
fn check_share(state: &State, c: &PlaceOrder, taken: &[Arc<Hold>], account: Option<UserId>) -> Result<(), Rejection> {
    if c.beyond_limit && c.organization.is_none() {
        return Err(Violation::LimitNeedsStaff.into());
    }
    for hold in taken.iter().filter(|_| !c.beyond_limit) {
        let showtime = hold.showtime;
        let limit = state.showtime(showtime).and_then(|of| of.details.max_places_per_buyer);
        let Some(max) = limit else { continue };
        let wanted: u32 = taken.iter().filter(|h| h.showtime == showtime).map(|h| h.places.count()).sum();
        let has = state.places_of_buyer(showtime, &c.buyer.email, account);
        if has.saturating_add(wanted) > max {
            return Err(Rejection::TooManyForBuyer { showtime, max, has });
        }
    }
    Ok(())
}

/// Several holds of a showtime together have no more tickets of a type than one of them may have.
fn check_types(state: &State, hold: &Hold, taken: &[Arc<Hold>]) -> Result<(), Rejection> {
    let Some(prices) = state.prices_of(hold.showtime, hold.places.prices) else { return Ok(()) };
    for line in hold.places.lines() {
        let tier = prices.tier(line.tier);
        let Some((tier, of)) = tier.zip(prices.ticket_type(line.tier, line.ticket_type)) else { continue };
        // Indexes differ between prices, ids do not.
        let tickets = taken.iter().filter(|h| h.showtime == hold.showtime).map(|other| {
            let theirs = state.prices_of(other.showtime, other.places.prices);
            let same = theirs.and_then(|p| {
                let at = p.tiers.iter().position(|t| t.id == tier.id)? as u16;
                Some((at, p.tier(at)?.named(&of.id)?.0))
            });
            same.map_or(0, |(tier, ticket_type)| other.places.count_of(tier, ticket_type))
        });
        if tickets.sum::<u32>() > of.max_per_order {
            return Err(Rejection::TooManyPlaces { max: of.max_per_order });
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

fn part(hold: &Hold) -> OrderPart {
    OrderPart {
        hold: hold.id,
        showtime: hold.showtime,
        serial: hold.serial,
        places: hold.places.clone(),
        from_block: hold.from_block.clone(),
    }
}

/// Absolute fees per order are paid once, by the part where they are highest: what several holds showed is never less
/// than what their order costs.
fn pay_once(state: &State, parts: &mut [OrderPart]) {
    if parts.len() < 2 {
        return;
    }
    let prices = |part: &OrderPart| state.prices_of(part.showtime, part.places.prices);
    let fees: Vec<i64> = parts.iter().map(|p| prices(p).map_or(0, |of| p.places.waivable(&of))).collect();
    let highest = fees.iter().copied().max().unwrap_or(0);
    let payer = fees.iter().position(|fee| *fee == highest);
    for (nth, (part, fee)) in parts.iter_mut().zip(fees).enumerate() {
        if fee > 0
            && Some(nth) != payer
            && let Some(of) = prices(part)
        {
            part.places.waive(&of);
        }
    }
}
