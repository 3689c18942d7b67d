//! What happens to a payment, carried out: places, tickets, tasks and the order's record together, in one command.
//! Deliberately not here: what follows from what (the table in `mod`).

use crate::bank::transfers;
use crate::books::{following, shop};
use crate::change::Change;
use crate::command::{Actor, CancelOrder, Command, Fact, RefundFact, ReportPayment};
use crate::ids::OrderId;
use crate::letters::{self, Letter};
use crate::orders::{Order, OrderState, OrderStep, add_step, change, owning, tickets};
use crate::payments::online::{News, Phase};
use crate::payments::{Input, Online, OnlineState, Places, Step, next};
use crate::queues::turns;
use crate::refunds::{self, RefundState};
use crate::rejection::{Conflict, Rejection, Thing};
use crate::state::{Context, State};
use crate::tasks::{self, Duty};
use crate::waitlist::inviting;
use crate::{holds, limits, rules_version};
use std::sync::Arc;

/// The provider says something. What is no news, or comes too late to matter, changes nothing.
pub(crate) fn report(
    state: &mut State,
    cx: &mut Context,
    actor: Actor,
    c: &ReportPayment,
) -> Result<Arc<Order>, Rejection> {
    let order = state.order(c.order).filter(|o| o.organization == c.organization).cloned();
    let order = order.ok_or(Rejection::NotFound(Thing::Order))?;
    let online = order.online().ok_or(Rejection::NotFound(Thing::Payment))?;
    if let (Some(known), Some(said)) = (online.intent(), c.intent.as_deref())
        && known != said
    {
        // Whoever reports it sees to it that no money comes of an intent that no order knows.
        return Err(Rejection::NotFound(Thing::Payment));
    }
    for part in &order.parts {
        holds::expire_due(state, cx, part.showtime);
    }
    let (input, why) = input_of(&order, c);
    learn(state, cx, actor, c);
    // Nobody wants a ticket for what does not take place: the promise is given back, nothing was taken. One that comes too late
    // is given back anyway.
    let in_vain = input == Input::Authorised && online.state().may_lapse() && owning::is_called_off(state, &order);
    let input = if in_vain { Input::GivenUp } else { input };
    let captured = if let Fact::Captured { amount } = c.fact { Some(amount.amount.max(0)) } else { None };
    take_as(state, cx, actor, c.order, (input, captured), why);
    let ended = state.order(c.order).is_some_and(|now| now.state != order.state);
    if in_vain && ended {
        letters::orders::tell(state, cx, c.order, Letter::PaymentFailed(c.order));
    }
    reply(state, c.order)
}

/// What a report means for the payment of its order, and why it says so.
fn input_of<'a>(order: &Order, c: &'a ReportPayment) -> (Input, Option<&'a str>) {
    let as_asked = |amount| if amount == order.due() { None } else { Some(()) };
    match &c.fact {
        Fact::Created { .. } => (Input::Created, None),
        Fact::Declined { why, .. } => (Input::Declined, Some(why)),
        Fact::Refused { why } => (Input::Refused, Some(why)),
        Fact::Cancelled { why } => (Input::Cancelled, Some(why)),
        Fact::Authorised { amount } => {
            (as_asked(*amount).map_or(Input::Authorised, |()| Input::WrongAmount { captured: false }), None)
        }
        // Nothing came, and nothing will: there is nothing to give back.
        Fact::Captured { amount } if amount.amount <= 0 => (Input::Cancelled, None),
        Fact::Captured { amount } => {
            (as_asked(*amount).map_or(Input::Captured, |()| Input::WrongAmount { captured: true }), None)
        }
    }
}

fn reply(state: &State, id: OrderId) -> Result<Arc<Order>, Rejection> {
    state.order(id).cloned().ok_or(Rejection::NotFound(Thing::Order))
}

/// What a fact tells besides, if it is news.
fn news(online: &Online, c: &ReportPayment) -> Option<News> {
    let page = if let Fact::Created { page } | Fact::Declined { page, .. } = &c.fact { page.as_deref() } else { None };
    let declined = if let Fact::Declined { why, .. } = &c.fact { Some(cut(why)) } else { None };
    online.news(c.intent.as_deref(), page, declined)
}

/// Takes note of what a fact tells besides.
fn learn(state: &mut State, cx: &mut Context, actor: Actor, c: &ReportPayment) {
    let Some(online) = state.order(c.order).and_then(|o| o.online()) else { return };
    let Some(news) = news(online, c) else { return };
    let declined = news.declined.clone();
    change(state, cx, c.order, |order, now_ms| {
        if let Some(online) = order.online_mut() {
            online.learn(news);
        }
        if let Some(why) = declined {
            add_step(order, now_ms, actor, OrderStep::Declined(why));
        }
    });
}

impl State {
    /// Whether the log may be spared a report, for it would change nothing, neither now nor at any later time. On a node
    /// that is behind this is false more often, never true wrongly: no report becomes news again.
    pub fn is_old_news(&self, report: &Command) -> bool {
        if let Command::ReportPayment(c) = report {
            self.is_old_payment_news(c)
        } else if let Command::ReportRefund(c) = report {
            refunds::reports::is_old_news(self, c)
        } else {
            false
        }
    }

    fn is_old_payment_news(&self, c: &ReportPayment) -> bool {
        let Some(order) = self.order(c.order).filter(|o| o.organization == c.organization) else {
            return false;
        };
        let Some(online) = order.online() else { return false };
        let (input, _) = input_of(order, c);
        // Places that are free now may be taken, and the other way round: either is news.
        let steps = [false, true].map(|free| next(online.state(), input, free));
        steps == [None, None]
            && news(online, c).is_none()
            && (c.intent.is_none() || c.intent.as_deref() == online.intent())
    }

    /// Whether the provider is being asked for just what this says: its answer is on its way too, and makes it old news.
    pub fn is_being_asked(&self, report: &Command) -> bool {
        if let Command::ReportPayment(c) = report {
            let state = self.order(c.order).and_then(|o| o.online()).map(Online::state);
            matches!(
                (state, &c.fact),
                (Some(OnlineState::Creating), Fact::Created { .. })
                    | (Some(OnlineState::Capturing), Fact::Captured { .. })
                    | (Some(OnlineState::Lapsing | OnlineState::Voiding), Fact::Cancelled { .. })
            )
        } else if let Command::ReportRefund(c) = report {
            let refund = self.order(c.order).and_then(|o| o.refunds.iter().find(|r| r.id == c.refund));
            let pending = refund.is_some_and(|r| r.state == RefundState::Pending && r.attempt == c.attempt);
            pending && !matches!(c.fact, RefundFact::Failed { .. })
        } else {
            false
        }
    }
}

fn cut(text: &str) -> Box<str> {
    text.chars().take(limits::REASON_CHARS_MAX).collect()
}

/// Something happens to an order's payment that is no report of the provider.
pub(crate) fn take(state: &mut State, cx: &mut Context, actor: Actor, id: OrderId, input: Input, why: Option<&str>) {
    let total = state.order(id).map(|order| order.due().amount);
    let captured = total.filter(|_| input == Input::Captured);
    take_as(state, cx, actor, id, (input, captured), why);
}

fn take_as(
    state: &mut State,
    cx: &mut Context,
    actor: Actor,
    id: OrderId,
    (input, captured): (Input, Option<i64>),
    why: Option<&str>,
) {
    let Some(order) = state.order(id).cloned() else { return };
    let Some(online) = order.online() else { return };
    let free = online.state() == OnlineState::Lapsing && owning::can_be_taken_again(state, &order);
    let Some(step) = next(online.state(), input, free) else { return };
    let promised =
        online.state() == OnlineState::Capturing || matches!(input, Input::Authorised | Input::WrongAmount { .. });

    if let Some(task) = online.task() {
        tasks::end(state, cx, task);
    }
    let mut task = |duty| tasks::add(state, cx, (order.organization, id), duty);
    let phase = match step.to {
        OnlineState::Creating => Phase::Creating(task(Duty::CreateIntent)),
        OnlineState::Awaiting => Phase::Awaiting,
        OnlineState::Capturing => Phase::Capturing(task(Duty::Capture)),
        OnlineState::Captured => Phase::Captured(captured.unwrap_or(0)),
        OnlineState::Lapsing => Phase::Lapsing(task(Duty::Settle)),
        OnlineState::Voiding => Phase::Voiding(task(Duty::Void)),
        OnlineState::Voided => Phase::Voided,
    };
    let after = step.order_after(order.state);
    turn(state, cx, &order, (step.places, after), |order, now_ms| {
        if let Some(online) = order.online_mut() {
            online.enter(phase);
        }
        for said in steps(input, step, why) {
            add_step(order, now_ms, actor, said);
        }
    });
    if step.refund {
        let why = if matches!(input, Input::WrongAmount { .. }) {
            "another amount was paid than was asked for"
        } else if after == OrderState::Cancelled {
            "the order had been given up when the payment came"
        } else {
            "the places were gone when the payment came"
        };
        refunds::all_back(state, cx, actor, id, why);
    } else if promised && after == OrderState::Failed {
        letters::orders::tell(state, cx, id, Letter::PaymentFailed(id));
    }
}

/// Moves the places of an order and puts it into another state. If that is paid, the buyer gets what was ordered.
pub(crate) fn turn(
    state: &mut State,
    cx: &mut Context,
    order: &Order,
    (places, after): (Places, OrderState),
    with: impl FnOnce(&mut Order, u64),
) {
    let id = order.id;
    let serials = move_places(state, cx, order, places);
    let issued = (after == OrderState::Paid).then(|| tickets::issue(cx, &order.parts));
    let stays_known = after == OrderState::Paid && state.follows(rules_version::BLOCK_RETURNS);
    change(state, cx, id, |order, now_ms| {
        order.state = after;
        for (part, serial) in order.parts.iter_mut().zip(serials.into_iter().flatten()) {
            part.serial = serial;
        }
        if after != OrderState::Pending && !stays_known {
            // Back where it came from, or sold under the first rules.
            order.parts.iter_mut().for_each(|part| part.from_block = None);
        }
        if let Some(tickets) = issued {
            order.tickets = tickets;
        }
        with(order, now_ms);
    });
    if matches!(after, OrderState::Failed | OrderState::Cancelled) {
        turns::order_ended(state, cx, order);
    }
    let Some(order) = state.order(id).filter(|_| after == OrderState::Paid).cloned() else { return };
    cx.changes.push(Change::OrderPaid(id));
    inviting::bought(state, cx, id);
    shop::deliver(state, cx, &order);
    letters::orders::tell(state, cx, id, Letter::bought(&order));
    refunds::showtime::paid_after_its_turn(state, cx, &order);
    if !order.gifts().is_empty() {
        // Its vouchers are no longer reserved, and this command may go on to pay another order with them.
        following::order(state, cx, id, None);
    }
}

/// Returns the parts' new serial numbers if they were taken again.
fn move_places(state: &mut State, cx: &mut Context, order: &Order, places: Places) -> Option<Vec<u64>> {
    match places {
        // Whether they have a deadline is what the payment's state says.
        Places::Stay | Places::Pin => {}
        Places::GiveBack => owning::give_back(state, cx, order),
        Places::TakeAgain => return Some(owning::take_again(state, cx, order)),
        Places::Sell => owning::sell(state, cx, order, None),
        Places::TakeAndSell => {
            let serials = owning::take_again(state, cx, order);
            owning::sell(state, cx, order, Some(&serials));
            return Some(serials);
        }
    }
    None
}

/// What an order's history tells of a transition.
fn steps(input: Input, step: Step, why: Option<&str>) -> Vec<OrderStep> {
    let failed = |otherwise: &str| OrderStep::Failed(cut(why.unwrap_or(otherwise)));
    let again = matches!(step.places, Places::TakeAgain | Places::TakeAndSell).then_some(OrderStep::PlacesTakenAgain);
    let gone = (step.to == OnlineState::Voiding || step.refund).then_some(OrderStep::PlacesGone);
    let ended = step.places == Places::GiveBack;
    match input {
        Input::Authorised if step.to == OnlineState::Capturing => {
            again.into_iter().chain([OrderStep::Authorised]).collect()
        }
        Input::Captured if !step.refund => again.into_iter().chain([OrderStep::Paid]).collect(),
        Input::Authorised | Input::Captured => gone.into_iter().collect(),
        Input::WrongAmount { .. } => vec![failed("the provider named another amount than was asked for")],
        Input::Refused | Input::Cancelled if ended => vec![failed("the payment was cancelled")],
        // A decline is told with its reason already.
        Input::Created | Input::Declined | Input::Refused | Input::Cancelled => Vec::new(),
        Input::Lapsed => vec![OrderStep::Lapsed],
        Input::GivenUp => vec![OrderStep::Cancelled],
    }
}

/// The time for paying ran out.
pub(crate) fn lapse(state: &mut State, cx: &mut Context, id: OrderId) {
    match state.order(id).filter(|order| order.awaits_transfer()).cloned() {
        Some(order) => transfers::end(state, cx, Actor::Node, &order, true),
        None => take(state, cx, Actor::Node, id, Input::Lapsed, None),
    }
}

/// Gives an order up: one that is not paid yet ends, one that is paid is refunded.
pub(crate) fn cancel(
    state: &mut State,
    cx: &mut Context,
    actor: Actor,
    c: &CancelOrder,
) -> Result<Arc<Order>, Rejection> {
    let order = refunds::find(state, c.order, c.organization)?;
    for part in &order.parts {
        holds::expire_due(state, cx, part.showtime);
    }
    let order = refunds::find(state, c.order, c.organization)?;
    match order.state {
        OrderState::Pending if order.lapses_at_ms().is_none() => {
            return Err(Conflict::OrderBeingPaid.into());
        }
        OrderState::Pending if order.awaits_transfer() => transfers::end(state, cx, actor, &order, false),
        OrderState::Pending => take(state, cx, actor, c.order, Input::GivenUp, None),
        OrderState::Paid | OrderState::PartlyRefunded => return refunds::cancel(state, cx, actor, c),
        // Ended already: that is what was asked for.
        OrderState::Refunded | OrderState::Cancelled | OrderState::Failed => {}
    }
    reply(state, c.order)
}
