//! An order that is about to be placed, and how it is going to be paid.

use crate::command::rejection::{Rejection, Violation};
use crate::command::{Actor, Pay, PayRest};
use crate::finance::bank_transfers::transfers;
use crate::finance::books::tenders::{Desk, TenderPurpose};
use crate::finance::money::Money;
use crate::finance::payments::remote::{Remainder, RemotePayment};
use crate::finance::payments::{IntentRequest, OnlinePayment, PaymentReference};
use crate::finance::tasks::{self, Operation};
use crate::ids::{OrderId, OrganizationId, PaymentId};
use crate::selling::orders::{Buyer, Order, OrderPart, OrderState, OrderStep, Payment};
use crate::state::{Context, State};
use crate::store::shared::Shared;
use crate::{Added, limits, rules_version};

pub(crate) struct OrderDraft<'a> {
    pub(crate) id: OrderId,
    pub(crate) organization: OrganizationId,
    pub(crate) buyer: &'a Buyer,
    pub(crate) total: Money,
    /// Empty if the order has only lines.
    pub(crate) parts: Box<[OrderPart]>,
}

impl OrderDraft<'_> {
    /// Sets up the payment. The order must not be rejected after this, because a task to create the payment intent may
    /// already have been added.
    pub(crate) fn payment(
        &self,
        state: &mut State,
        cx: &mut Context,
        pay: &Pay,
        clerk: Actor,
    ) -> Result<Payment, Rejection> {
        Ok(match pay {
            Pay::Cash => Payment::Cash,
            Pay::Comp => Payment::Comp,
            Pay::Desk(tendering) => {
                let desk = Desk { organization: self.organization, clerk };
                Payment::Desk(Box::new(desk.accept(state, tendering, self.total, TenderPurpose::Sale)?))
            }
            Pay::Free => Payment::Free,
            Pay::Online { .. } | Pay::Remote { .. } if self.total.amount == 0 => Payment::Free,
            Pay::Online { id, return_url, token } => {
                let request = IntentRequest {
                    return_url: return_url.clone(),
                    token: token.clone(),
                    description: self.description(state),
                };
                Payment::Online(Box::new(self.online_payment(state, cx, *id, request)))
            }
            Pay::Remote { gifts, rest } => {
                let gifts = state.gift_tenders(self.organization, gifts, self.total, &self.parts)?;
                let due = self.total.amount - gifts.iter().map(|tender| tender.amount).sum::<i64>();
                Payment::Remote(Box::new(RemotePayment {
                    remainder: self.remainder_payment(state, cx, rest, due)?,
                    gifts,
                    gift_purchase: None,
                }))
            }
        })
    }

    /// Sets up the payment of the amount that is due after gift vouchers, in minor units.
    pub(crate) fn remainder_payment(
        &self,
        state: &mut State,
        cx: &mut Context,
        pay: &PayRest,
        due: i64,
    ) -> Result<Remainder, Rejection> {
        Ok(match pay {
            _ if due == 0 => Remainder::Nothing,
            PayRest::Nothing => return Err(Violation::NotFree.into()),
            PayRest::Online { id, return_url, token } => {
                let request = IntentRequest {
                    return_url: return_url.clone(),
                    token: token.clone(),
                    description: self.description(state),
                };
                Remainder::Online(self.online_payment(state, cx, *id, request))
            }
            PayRest::Transfer => Remainder::Transfer(transfers::check(state, self, cx.now_ms)?),
        })
    }

    /// Starts an online payment, and adds the task that creates its intent.
    fn online_payment(
        &self,
        state: &mut State,
        cx: &mut Context,
        id: PaymentId,
        request: IntentRequest,
    ) -> OnlinePayment {
        let time_ms = payment_time_ms(state, &self.parts);
        let task = tasks::add(state, cx, self.organization, self.id, Operation::CreateIntent);
        let mut payment = OnlinePayment::new(id, cx.now_ms + time_ms, request, task);
        payment.reference = Added(state.follows(rules_version::BACKUPS).then(|| self.reference(state).into()));
        payment
    }

    fn reference(&self, state: &State) -> PaymentReference {
        let shorten = |text: &str| text.trim().chars().take(limits::PAYMENT_REFERENCE_CHARS_MAX).collect();
        PaymentReference {
            buyer: shorten(&format!("{} <{}>", self.buyer.name, self.buyer.email)),
            places: shorten(&state.describe_places(&self.parts)),
            contents: Added(None),
        }
    }

    /// The description for the provider's page: the titles of events and packages without consecutive repeats, or the
    /// organization's name for an order without places.
    fn description(&self, state: &State) -> Box<str> {
        let title = |part: &OrderPart| match state.hold(part.hold).and_then(|hold| hold.package.as_ref()) {
            Some(link) => Some(state.package_name(link.package)),
            None => Some(&*state.event(state.showtime(part.showtime)?.event)?.details.title),
        };
        let seller = state.organization(self.organization).filter(|_| self.parts.is_empty());
        let mut titles: Vec<&str> =
            self.parts.iter().filter_map(title).chain(seller.map(|organization| &*organization.name)).collect();
        titles.dedup();
        titles.join(", ").chars().take(limits::PAYMENT_DESCRIPTION_CHARS_MAX).collect()
    }

    /// Builds the order in the pending state.
    pub(crate) fn into_order(self, cx: &Context, actor: Actor, payment: Payment) -> Order {
        Order { version: cx.at.index, ..self.into_order_at(cx.now_ms, actor, payment) }
    }

    pub(crate) fn into_order_at(self, placed_at_ms: u64, actor: Actor, payment: Payment) -> Order {
        Order {
            id: self.id,
            organization: self.organization,
            state: OrderState::Pending,
            buyer: self.buyer.clone(),
            parts: self.parts,
            total: self.total,
            payment,
            tickets: Shared::default(),
            refunds: Vec::new(),
            placed_at_ms,
            history: [(placed_at_ms, actor, OrderStep::Placed)].into(),
            version: 0,
            note: Box::default(),
            questions: Box::default(),
            account: None,
            payee: Added(None),
            updated_at_ms: Added(None),
            reference_attempt: Added(None),
            waiver: Added(None),
            exchanges: Added(None),
            exchange_order: Added(None),
            customer: Added(None),
            season_seats: Added(None),
            lines: Added(None),
            adds_to: Added(None),
            pickup: Added(None),
            campaign: Added(None),
            link: Added(None),
            voided_test: Added(None),
            imported_debt: Added(None),
        }
    }
}

/// The shortest payment time among an order's showtimes applies.
pub(crate) fn payment_time_ms(state: &State, parts: &[OrderPart]) -> u64 {
    let showtimes = parts.iter().filter_map(|part| state.showtime(part.showtime));
    showtimes.map(|showtime| showtime.details.payment_time_ms).min().unwrap_or(limits::PAYMENT_TIME_MS)
}
