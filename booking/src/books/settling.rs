//! Debts that are settled at the desk: a refund is handed over, or an order on invoice is paid.

use crate::books::ledger::{Matter, Posting, post};
use crate::books::tenders::{Desk, Method, Purpose, Tender};
use crate::books::{following, gifts};
use crate::command::{Actor, PayInvoice, PayOut};
use crate::limits;
use crate::money::Money;
use crate::orders::{Order, OrderStep, add_step, change};
use crate::refunds::{RefundState, find};
use crate::rejection::{Conflict, Rejection, Thing};
use crate::state::{Context, State};
use std::sync::Arc;

pub(crate) fn pay_out(state: &mut State, cx: &mut Context, actor: Actor, c: &PayOut) -> Result<Arc<Order>, Rejection> {
    let order = find(state, c.order, Some(c.organization))?;
    let refund = order.refunds.iter().find(|refund| refund.id == c.refund).ok_or(Rejection::NotFound(Thing::Refund))?;
    if refund.state != RefundState::Due {
        return Err(Conflict::NothingToPayOut.into());
    }
    let (desk, due) = (
        Desk { organization: c.organization, clerk: actor },
        Money { amount: state.in_money(c.order, refund), ..order.total },
    );
    let mut paid = desk.take(state, &c.tendering, due, Purpose::Payout)?;
    let of_invoice = paid.tenders.iter().filter(|tender| tender.method == Method::Invoice);
    let credited: i64 = of_invoice.map(|tender| -tender.amount).sum();
    if credited > state.unpaid(c.organization, c.order) {
        return Err(Conflict::MoreThanUnpaid.into());
    }
    if let Some(tender) = paid.tenders.iter_mut().find(|tender| tender.method == Method::Gift && tender.gift.is_none())
    {
        let value = Money { amount: -tender.amount, ..due };
        *tender = gifts::issue(state, cx, c.organization, &c.gift, value, "")?;
    }
    following::order(state, cx, c.order, None);
    let posting = Posting::of(Matter::Payout(c.order, c.refund), actor, due.currency);
    let posting = Posting { till: desk.till(state, due.currency), owed: -due.amount, ..posting };
    post(state, cx, c.organization, cx.now_ms, paid.onto(None, posting));
    change(state, cx, c.order, |order, now_ms| {
        if let Some(refund) = order.refunds.iter_mut().find(|refund| refund.id == c.refund) {
            refund.state = RefundState::Done;
        }
        add_step(order, now_ms, actor, OrderStep::Refunded(c.refund));
    });
    find(state, c.order, None)
}

pub(crate) fn pay_invoice(
    state: &mut State,
    cx: &mut Context,
    actor: Actor,
    c: &PayInvoice,
) -> Result<Arc<Order>, Rejection> {
    let order = find(state, c.order, Some(c.organization))?;
    let due = Money { amount: state.unpaid(c.organization, c.order), ..order.total };
    if due.amount == 0 {
        return Err(Conflict::NothingUnpaid.into());
    }
    let desk = Desk { organization: c.organization, clerk: actor };
    let paid = desk.take(state, &c.tendering, due, Purpose::Invoice)?;
    let earlier =
        state.postings_of(c.order).filter(|(_, posting)| posting.matter == Matter::InvoicePaid(c.order)).count();
    if paid.amount() < due.amount && earlier >= limits::INSTALMENTS_MAX {
        return Err(Conflict::TooManyInstalments.into());
    }
    let settled = Tender::only(Method::Invoice, -paid.amount());
    let posting = Posting::of(Matter::InvoicePaid(c.order), actor, due.currency);
    let posting = Posting { till: desk.till(state, due.currency), ..posting };
    post(state, cx, c.organization, cx.now_ms, paid.onto(settled, posting));
    change(state, cx, c.order, |order, now_ms| add_step(order, now_ms, actor, OrderStep::InvoicePaid));
    find(state, c.order, None)
}
