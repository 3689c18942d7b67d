//! The command that starts an exchange, and the one step in which the old tickets become the new ones.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use super::{Exchange, ExchangeQuote, exchange_order};
use crate::Added;
use crate::catalogue::blocks;
use crate::command::change::Change;
use crate::command::rejection::{Conflict, Rejection, Violation};
use crate::command::{Actor, DeskPaymentInput, ExchangeTickets, NewGift, Pay, PayOut, PayRest, TenderInput};
use crate::finance::books::ledger::{Posting, PostingKind, post};
use crate::finance::books::tenders::{Desk, DeskPayment, Method, TenderPurpose};
use crate::finance::books::{invoices, order_postings, settlement};
use crate::finance::gift_vouchers;
use crate::finance::money::Money;
use crate::finance::refunds::resale;
use crate::finance::refunds::{self, Refund, RefundCause, RefundState};
use crate::ids::{OrderId, RefundId, TicketId};
use crate::messages::{self, MessageKind};
use crate::rules_version;
use crate::selling::holds::{self, HoldState};
use crate::selling::inventory::{PlaceState, Transition};
use crate::selling::orders::{
    Order, OrderPart, OrderStep, Ticket, TicketState, add_step, answers, change, placing, tickets,
};
use crate::selling::promo_codes::redemption;
use crate::selling::waitlist::inviting;
use crate::selling::wallets;
use crate::state::{Context, State};

/// How the difference is settled.
enum Settlement {
    /// With these tenders, of which there are none if nothing is due.
    Paid(DeskPayment),
    PaidOut(DeskPaymentInput),
    ByProvider,
}

fn settle_at_desk(
    state: &State,
    quote: &ExchangeQuote,
    input: DeskPaymentInput,
    gift: &NewGift,
) -> Result<Settlement, Rejection> {
    let desk = Desk { organization: quote.order.organization, clerk: quote.exchange.by };
    let money = |amount| Money { amount, ..quote.order.total };
    if quote.returned.to_pay_out == 0 {
        let pays_out = input.tenders.iter().any(|tender| tender.method.is_money() && tender.amount.is_none());
        if pays_out && quote.exchange.amounts.difference() < 0 && state.follows(rules_version::BALANCES) {
            return Err(Conflict::RefundedOtherwise.into());
        }
        let due = money(quote.exchange.amounts.difference().max(0));
        return desk.accept(state, &input, due, TenderPurpose::Sale).map(Settlement::Paid);
    }
    if desk.accept(state, &input, money(quote.returned.to_pay_out), TenderPurpose::Payout)?.is_on_invoice() {
        return Err(Conflict::MoreThanUnpaid.into());
    }
    settlement::check_undisputed(state, &quote.order)?;
    gift_vouchers::check_new(state, desk.organization, gift)?;
    Ok(Settlement::PaidOut(input))
}

fn check_payment(state: &State, quote: &ExchangeQuote, c: &ExchangeTickets) -> Result<Settlement, Rejection> {
    let due = Money { amount: quote.exchange.amounts.difference().max(0), ..quote.order.total };
    match &c.pay {
        pay if pay.is_at_desk() && c.staff.is_none() => Err(Violation::ExchangeNeedsStaff.into()),
        Pay::Desk(input) => settle_at_desk(state, quote, DeskPaymentInput::clone(input), &c.gift),
        Pay::Cash => {
            let tenders = vec![TenderInput { method: Method::Cash, amount: None, reference: "".into() }];
            settle_at_desk(state, quote, DeskPaymentInput { tenders, cash_step: 1 }, &c.gift)
        }
        _ if due.amount == 0 => Ok(Settlement::Paid(DeskPayment::default())),
        Pay::Comp | Pay::Free => Err(Violation::NotFree.into()),
        Pay::Online { return_url, token, .. } => {
            placing::check_intent(return_url.as_deref(), token.as_deref()).map(|()| Settlement::ByProvider)
        }
        Pay::Remote { gifts, rest } => {
            let tenders = state.gift_tenders(quote.order.organization, gifts, due, &quote.order.parts)?;
            let paid = DeskPayment { tenders, rounding: 0 };
            match rest {
                _ if paid.amount() == due.amount => Ok(Settlement::Paid(paid)),
                PayRest::Online { return_url, token, .. } => {
                    placing::check_intent(return_url.as_deref(), token.as_deref()).map(|()| Settlement::ByProvider)
                }
                PayRest::Nothing => Err(Violation::NotFree.into()),
                // The buyer would have both sets of places for days.
                PayRest::Transfer => Err(Violation::MethodNotAllowed.into()),
            }
        }
    }
}

pub(crate) fn exchange(
    state: &mut State,
    cx: &mut Context,
    actor: Actor,
    c: &ExchangeTickets,
) -> Result<Arc<Order>, Rejection> {
    settlement::check_reason(&c.payout_reason)?;
    for showtime in c.holds.iter().filter_map(|id| Some(state.hold(*id)?.showtime)).collect::<BTreeSet<_>>() {
        holds::expire_due(state, cx, showtime);
    }
    let quote = state.quote_exchange(c, actor, cx.now_ms)?;
    if state.order(OrderId(c.id.0)).is_some() || quote.order.exchanges().iter().any(|other| other.id == c.id) {
        return Err(Conflict::OrderIdTaken.into());
    }
    let settlement = check_payment(state, &quote, c)?;
    let earlier = exchange_order::replaceable(state, c.order)?;
    if matches!(settlement, Settlement::ByProvider) {
        exchange_order::begin(state, cx, &quote, &c.pay)?;
    }
    if let Some(earlier) = earlier {
        exchange_order::abandon(state, cx, actor, earlier);
    }
    for part in &quote.held {
        holds::end(state, cx, part.hold, HoldState::Confirmed(c.order));
    }
    for voucher in redemption::uses(&quote.held) {
        state.count_use(cx, voucher, |voucher| voucher.ordered = voucher.ordered.saturating_add(1));
    }
    let ExchangeQuote { order, exchange, retyped, held, is_credit, .. } = quote;
    let (new, credit) = (NewParts { retyped: &retyped, held: &held, issued: &[] }, is_credit.then_some(&c.gift));
    match settlement {
        Settlement::ByProvider => {}
        Settlement::Paid(paid) => complete(state, cx, &order, &Exchange { paid, ..exchange }, new, credit),
        Settlement::PaidOut(payment) => {
            complete(state, cx, &order, &exchange, new, credit);
            let after = refunds::find(state, c.order, None)?;
            if let Some(due) = after.refund_parts(RefundId(c.id.0)).find(|part| part.state == RefundState::Due) {
                let (organization, gift, reason) = (order.organization, c.gift.clone(), c.payout_reason.clone());
                let payout = PayOut { organization, order: c.order, refund: due.id, payment, gift, reason };
                let paid = settlement::pay_out(state, cx, actor, &payout);
                debug_assert!(paid.is_ok(), "the tenders have been checked: {paid:?}");
            }
        }
    }
    refunds::find(state, c.order, None)
}

#[derive(Clone, Copy)]
pub(crate) struct NewParts<'a> {
    pub(crate) retyped: &'a [OrderPart],
    pub(crate) held: &'a [OrderPart],
    /// The tickets that the buyer already has for them, if a restore has lost the exchange.
    pub(crate) issued: &'a [Ticket],
}

/// Voids the old tickets, issues the new ones and moves the money. Everything has been checked, so this cannot fail.
pub(crate) fn complete(
    state: &mut State,
    cx: &mut Context,
    order: &Order,
    exchange: &Exchange,
    new: NewParts<'_>,
    credit: Option<&NewGift>,
) {
    // An order from before the ledger existed has to be posted first.
    order_postings::post_order(state, cx, order.id, None);
    let nth = order.exchanges().len() as u16;
    swap_tickets(state, cx, order, exchange, new);
    let Some(order) = state.order(order.id).cloned() else { return };

    let (currency, owed) = (order.total.currency, (-exchange.amounts.difference()).max(0));
    // Like any refund, a lower price counts in a till when it is paid out.
    let till = Desk { organization: order.organization, clerk: exchange.by }.till(state, currency);
    let till = till.filter(|_| exchange.is_at_desk && exchange.exchange_order.is_none() && owed == 0);
    let posting = Posting { till, owed, ..Posting::new(PostingKind::Exchange(order.id, nth), exchange.by, currency) };
    post(state, cx, order.organization, cx.now_ms, exchange.paid.clone().into_posting(None, posting));
    if owed > 0 {
        let cause = Added(Some(RefundCause::Exchange(nth)));
        let refund = Refund { cause, ..Refund::new(RefundId(exchange.id.0), owed, cx.now_ms) };
        refunds::paying_back::pay_back(state, cx, exchange.by, &order, refund, credit, |_, _| {});
    }
    order_postings::post_order(state, cx, order.id, Some(exchange.by));

    messages::orders::notify_buyer(state, cx, order.id, MessageKind::Exchanged(order.id, nth));
    for ticket in exchange.new_tickets(&order).filter(|ticket| ticket.holder.is_some()) {
        messages::orders::notify_transferred(state, cx, order.id, ticket.id);
    }
    invoices::correct_after_exchange(state, cx, &order);
    wallets::follow_exchange(state, cx, &order);
    inviting::order_paid(state, cx, order.id);
    refunds::showtime::rewind_for_late_payment(state, cx, order.id, new.held.iter().map(|part| part.showtime));
}

fn swap_tickets(state: &mut State, cx: &mut Context, order: &Order, exchange: &Exchange, new: NewParts<'_>) {
    let mut parts = [&*order.parts, new.retyped, new.held].concat();
    for part in parts.iter_mut().skip(order.parts.len() + new.retyped.len()) {
        crate::selling::packages::keep_own_types(state, cx, order, part);
    }
    let given: BTreeSet<TicketId> = exchange.tickets.iter().copied().collect();
    let old = (0_u16..).zip(&order.tickets).filter(|(_, ticket)| given.contains(&ticket.id));
    let mut leaving: BTreeMap<TicketId, (u16, &Ticket)> = old.map(|entry| (entry.1.id, entry)).collect();
    let (mut issued, mut positions) = (tickets::issue_more(cx, order, &parts), Vec::new());
    for ((position, ticket), replaced) in (exchange.first_ticket..).zip(&mut issued).zip(&exchange.replaces) {
        let Some((old_position, old)) = replaced.and_then(|id| leaving.get(&id).copied()) else { continue };
        // With the same generation, the holder's wallet pass admits with the new ticket and a former holder's does not.
        (ticket.generation, ticket.holder) = (old.generation, old.holder.clone());
        positions.push((old_position, position));
        if usize::from(ticket.part) < order.parts.len() + new.retyped.len() {
            leaving.remove(&old.id);
            if let Ok([from, to]) = parts.get_disjoint_mut([old.part, ticket.part].map(usize::from)) {
                blocks::hand_over(&mut from.from_block, &mut to.from_block, old.place);
            }
        }
    }
    for (ticket, lost) in issued.iter_mut().zip(new.issued) {
        (ticket.id, ticket.generation, ticket.holder) = (lost.id, lost.generation, lost.holder.clone());
    }
    let mut returns_to_pass_on = resale::count_by_showtime(state, new.held);
    for part in new.held {
        let transition = Transition { from: PlaceState::Held, to: PlaceState::Sold };
        holds::move_places(state, cx, part.showtime, &part.places, part.serial, transition);
    }
    // A restore may have lost that a returned ticket was taken back.
    for (_, ticket) in leaving.into_values().filter(|(_, ticket)| ticket.is_valid()) {
        // A return passes to the place that is given up, so that place must not go back into its block.
        if let Some(part) = parts.get_mut(usize::from(ticket.part))
            && let Some(count) = returns_to_pass_on.get_mut(&part.showtime).filter(|count| **count > 0)
        {
            *count -= 1;
            let _ = blocks::split_off(&mut part.from_block, ticket.place);
        }
        refunds::release_place(state, cx, &mut parts, ticket);
    }
    cx.changes.extend(new.retyped.iter().map(|part| Change::AttendanceChanged(part.showtime)));
    let questions = answers::carried_over(state, order, &parts, &positions);
    change(state, cx, order.id, |order, now_ms| {
        for ticket in order.tickets.iter_mut().filter(|ticket| given.contains(&ticket.id)) {
            (ticket.state, *ticket.resale) = (TicketState::Void, None);
        }
        order.tickets = order.tickets.iter().cloned().chain(issued).collect();
        (order.parts, order.questions) = (parts.into(), questions);
        order.total.amount += exchange.paid.amount();
        order.exchanges.get_or_insert_default().push(Exchange { at_ms: now_ms, ..exchange.clone() });
        add_step(order, now_ms, exchange.by, OrderStep::Exchanged(exchange.id));
    });
}
