//! The payment provider, which remembers what a restore forgets.

use std::collections::BTreeMap;

use booking::command::{RefundEvent, ReportRefund};
use booking::finance::lost_sales::{LostRefund, RefundPaid};
use booking::finance::merchants::disputes::DisputeState;
use booking::finance::refunds::RefundState;
use booking::ids::OrderId;
use booking::{Actor, Added, Payload};

use crate::box_office::BoxOffice;
use crate::fixture::SHOP;

/// A payment at the provider.
#[derive(Clone)]
pub(super) struct Card {
    pub(super) order: OrderId,
    pub(super) captured: i64,
    pub(super) refunded: i64,
    pub(super) dispute: Option<(DisputeState, i64)>,
}

#[derive(Default, Clone)]
pub(super) struct Provider {
    /// By the order that the provider knows.
    pub(super) cards: BTreeMap<OrderId, Card>,
    /// Every attempt, oldest first.
    pub(super) refunds: Vec<LostRefund>,
}

impl Provider {
    /// Like Stripe, it refuses to refund a payment that is disputed, and answers a repeated call as it did the first.
    pub(super) fn answer_refunds(&mut self, office: &mut BoxOffice, id: OrderId) -> bool {
        let order = office.latest(id);
        let pending: Vec<_> = order.refunds.iter().filter(|refund| refund.state == RefundState::Pending).collect();
        for refund in &pending {
            let (paid, order, state) =
                (order.refunded_payment(refund).unwrap(), office.latest(id), &office.fixture.state);
            let refund = order.refund(refund.id).unwrap();
            // A refund of another payment never answers for this one, whatever its id.
            let is_same = |made: &LostRefund| {
                (made.id, *made.attempt, *made.payment) == (refund.id, Some(refund.attempt), Some(paid))
            };
            if !self.refunds.iter().any(is_same) {
                let (amount, card) = (state.refund_money_amount(id, refund), self.cards.get_mut(&paid).unwrap());
                let is_refused = card.dispute.is_some_and(|(state, _)| state != DisputeState::Won);
                card.refunded += if is_refused { 0 } else { amount };
                let reference = Some(format!("re_{}", self.refunds.len()).into());
                self.refunds.push(LostRefund {
                    id: refund.id,
                    amount,
                    tickets: order.positions_of(refund),
                    keeps_fees: refund.keeps_fees,
                    paid: if is_refused {
                        RefundPaid::Failed { reference }
                    } else {
                        RefundPaid::Provider { reference, is_done: true }
                    },
                    payment: Added(Some(paid)),
                    attempt: Added(Some(refund.attempt)),
                    contents: Added(Some(state.refund_contents(&order, refund).into())),
                });
            }
            let (reference, event) = match self.refunds.iter().find(|made| is_same(made)).unwrap().paid.clone() {
                RefundPaid::Provider { reference, .. } => (reference, RefundEvent::Done),
                RefundPaid::Failed { reference } => (reference, RefundEvent::Failed { reason: "disputed".into() }),
                RefundPaid::Desk(_) | RefundPaid::WithoutMoney(_) | RefundPaid::Promised => unreachable!(),
            };
            let (refund, attempt) = (refund.id, refund.attempt);
            let report = ReportRefund { organization: SHOP, order: paid, refund, attempt, reference, event };
            office.fixture.apply_as(Actor::Node, report.into_command(), None).reply.unwrap();
        }
        !pending.is_empty()
    }
}
