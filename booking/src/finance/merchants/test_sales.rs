//! What was bought while an organization's Stripe account was in test mode. Nobody has paid for it, so leaving that
//! mode voids it, a bounded number of orders per tick, and takes it out of the ledger.
//!
//! An order's postings stay, together with those of its refund, if real money is among them or their month is closed.

use std::collections::BTreeMap;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::{AccountId, Merchant, Mode};
use crate::command::Actor;
use crate::finance::books::ledger::{self, PostingKind};
use crate::finance::books::order_postings;
use crate::finance::books::tenders::Method;
use crate::finance::payments::{PaymentInput, reports};
use crate::finance::refunds::lines::LineRefund;
use crate::finance::refunds::{self, Fees, NewRefund, RefundState};
use crate::ids::{GiftId, OrderId, OrganizationId, RefundId};
use crate::selling::orders::tickets::derive_id;
use crate::selling::orders::{self, Order, OrderState, Ticket};
use crate::state::{Context, State};
use crate::{Added, rules_version};

const REFUND_REASON: &str = "bought in test mode";
const EXAMINED_PER_TICK_MAX: usize = 2_000;
const VOIDED_PER_TICK_MAX: usize = 20;
/// How long to wait for a payment that is being captured.
const CAPTURE_WAIT_MS: u64 = 5_000;

/// How far an organization's orders have been searched for test sales.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Voiding {
    pub next_order: OrderId,
    pub due_ms: u64,
}

impl Merchant {
    pub(super) fn start_voiding(&mut self) {
        let has_left_test_mode =
            self.selling_mode != Some(Mode::Test) && self.accounts.iter().any(|account| account.mode == Mode::Test);
        self.voiding = Added(has_left_test_mode.then_some(Voiding { next_order: OrderId(0), due_ms: 0 }));
    }
}

/// For the organizations that went live under older rules.
pub(crate) fn start_for_all(state: &mut State, cx: &mut Context) {
    state.merchants.all.edit_all(&mut cx.journal, Merchant::start_voiding);
}

fn next(state: &State) -> Option<(OrganizationId, Voiding)> {
    let all = state.merchants.all.iter().filter_map(|(id, merchant)| Some((*id, (*merchant.voiding)?)));
    all.min_by_key(|(_, voiding)| voiding.due_ms)
}

pub(crate) fn next_ms(state: &State) -> Option<u64> {
    next(state).map(|(_, voiding)| voiding.due_ms)
}

pub(crate) fn tick(state: &mut State, cx: &mut Context) {
    let Some((organization, voiding)) = next(state).filter(|(_, voiding)| voiding.due_ms <= cx.now_ms) else { return };
    let rest = state.orders_in_memory_of(organization, voiding.next_order..=OrderId(u128::MAX));
    let batch: Vec<Arc<Order>> = rest.take(EXAMINED_PER_TICK_MAX + 1).cloned().collect();
    let mut voided = 0;
    let mut left = None;
    for (nth, order) in batch.iter().enumerate() {
        if nth == EXAMINED_PER_TICK_MAX || voided == VOIDED_PER_TICK_MAX {
            left = Some(Voiding { next_order: order.id, due_ms: 0 });
            break;
        }
        if !state.is_test_sale(order) {
            continue;
        }
        voided += 1;
        if !void(state, cx, order.id) {
            left = Some(Voiding { next_order: order.id, due_ms: cx.now_ms + CAPTURE_WAIT_MS });
            break;
        }
    }
    state.merchants.all.update(&mut cx.journal, organization, |merchant| *merchant.voiding = left);
}

/// Returns `false` if the order has to wait for its payment to end.
fn void(state: &mut State, cx: &mut Context, id: OrderId) -> bool {
    if state.order(id).is_some_and(|order| order.lapses_at_ms().is_some()) {
        reports::apply_input(state, cx, Actor::Node, id, PaymentInput::Abandoned, None);
    }
    let Some(order) = state.order(id).filter(|order| order.state != OrderState::Pending).cloned() else {
        return state.order(id).is_none();
    };
    refund_the_rest(state, cx, &order);
    // The test account may be gone by now, and has no money to return.
    let refunds = state.order(id).map_or_default(|order| order.refunds.clone());
    for refund in refunds.iter().filter(|one| !matches!(one.state, RefundState::Done | RefundState::Due)) {
        refunds::reports::mark_as_done(state, cx, id, refund.id);
    }
    order_postings::post_order(state, cx, id, None);
    if can_leave_ledger(state, &order) {
        ledger::remove_order(state, cx, id);
        orders::change(state, cx, id, |order, _| *order.voided_test = Some(()));
    }
    true
}

fn refund_the_rest(state: &mut State, cx: &mut Context, order: &Order) {
    let tickets: Vec<Ticket> = order.tickets.iter().filter(|ticket| ticket.is_paid_for()).cloned().collect();
    let lines = (0..order.lines().len() as u16).filter_map(|nth| LineRefund::rest_of(state, order, nth));
    let lines: Vec<LineRefund> = lines.collect();
    if order.was_paid() && tickets.len() + lines.len() > 0 {
        let id = RefundId(derive_id(cx.now_ms, cx.at, cx.refunds_created));
        cx.refunds_created += 1;
        let refund = NewRefund { id, fees: Fees::Returned, reason: REFUND_REASON, lines: Some(&lines) };
        refunds::start_refund(state, cx, Actor::Node, order, &tickets, refund, None);
    }
}

/// Whether nothing else rests on an order's postings: they are in an open month, have no real money, and leave every
/// gift voucher as it was.
fn can_leave_ledger(state: &State, order: &Order) -> bool {
    let mut gifts: BTreeMap<Option<GiftId>, i64> = BTreeMap::new();
    let closed_until_ms = state.closed_until_ms(order.organization);
    for (id, posting) in state.postings_of(order.id) {
        let is_real = posting.tenders.iter().any(|tender| !matches!(tender.method, Method::Online | Method::Gift));
        if is_real || id.at_ms < closed_until_ms || matches!(posting.kind, PostingKind::CreditRestored(_)) {
            return false;
        }
        for tender in posting.tenders.iter().filter(|tender| tender.gift.is_some()) {
            *gifts.entry(tender.gift).or_default() += tender.amount;
        }
    }
    gifts.values().all(|sum| *sum == 0) && state.order(order.id).is_some_and(|order| state.owed_to_buyer(order) == 0)
}

impl State {
    /// Whether it is a test sale that is still to be voided. Only orders in memory are searched for those.
    pub(crate) fn awaits_voiding(&self, order: &Order) -> bool {
        let merchant = self.merchants.all.get(&order.organization);
        merchant.is_some_and(|one| one.selling_mode == Some(Mode::Test) || one.voiding.is_some())
            && self.is_test_sale(order)
    }

    /// Whether all of an order's online payments went to a test account, and it is still in the books or may get there.
    pub fn is_test_sale(&self, order: &Order) -> bool {
        let is_test = |paid: &Order| {
            let account = paid.payee.map(|number| AccountId { organization: paid.organization, number });
            account.and_then(|id| self.merchant_account(id)).is_some_and(|account| account.mode == Mode::Test)
        };
        is_test(order)
            && order.voided_test.is_none()
            && order.paid_order() == order.id
            && (order.state == OrderState::Pending || order.received() != 0)
            && order.online().is_some()
            && self.provider_payments(order).all(|paid| is_test(paid.order))
            && self.follows(rules_version::VOIDED_TEST_SALES)
    }
}
