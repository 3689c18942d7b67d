//! An order that is about to be placed, and how it is going to be paid.

use crate::bank::transfers;
use crate::books::tenders::{Desk, Purpose};
use crate::command::{Actor, Pay, PayRest};
use crate::ids::{OrderId, OrganizationId, PaymentId};
use crate::money::Money;
use crate::orders::{Buyer, Order, OrderPart, OrderState, OrderStep, Payment};
use crate::payments::remote::{Remote, Rest};
use crate::payments::{IntentRequest, Online};
use crate::rejection::{Rejection, Violation};
use crate::state::{Context, State};
use crate::store::shared::Shared;
use crate::tasks::{self, Duty};
use crate::{Added, limits};

pub(crate) struct Draft<'a> {
    pub(crate) id: OrderId,
    pub(crate) organization: OrganizationId,
    pub(crate) buyer: &'a Buyer,
    pub(crate) total: Money,
    /// None if it is for a gift voucher.
    pub(crate) parts: Box<[OrderPart]>,
}

impl Draft<'_> {
    /// How it is paid. Nothing may refuse the order after this, because the provider may have been asked for an intent.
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
                Payment::Desk(Box::new(desk.take(state, tendering, self.total, Purpose::Sale)?))
            }
            Pay::Free => Payment::Free,
            Pay::Online { .. } | Pay::Remote { .. } if self.total.amount == 0 => Payment::Free,
            Pay::Online { id, return_url, token } => {
                Payment::Online(Box::new(self.online(state, cx, *id, (return_url.clone(), token.clone()))))
            }
            Pay::Remote { gifts, rest } => {
                let gifts = state.gifts_for(self.organization, gifts, (self.total, &self.parts))?;
                let due = self.total.amount - gifts.iter().map(|tender| tender.amount).sum::<i64>();
                Payment::Remote(Box::new(Remote { rest: self.rest(state, cx, rest, due)?, gifts, buys: None }))
            }
        })
    }

    /// The same for what is due after gift vouchers, in minor units.
    pub(crate) fn rest(&self, state: &mut State, cx: &mut Context, pay: &PayRest, due: i64) -> Result<Rest, Rejection> {
        Ok(match pay {
            _ if due == 0 => Rest::Nothing,
            PayRest::Nothing => return Err(Violation::NotFree.into()),
            PayRest::Online { id, return_url, token } => {
                Rest::Online(self.online(state, cx, *id, (return_url.clone(), token.clone())))
            }
            PayRest::Transfer => Rest::Transfer(transfers::check(state, self, cx.now_ms)?),
        })
    }

    /// Has the provider asked for an intent.
    fn online(
        &self,
        state: &mut State,
        cx: &mut Context,
        id: PaymentId,
        (return_url, token): (Option<Box<str>>, Option<Box<str>>),
    ) -> Online {
        // The strictest of its showtimes says how long.
        let times =
            self.parts.iter().filter_map(|part| state.showtime(part.showtime)).map(|of| of.details.payment_time_ms);
        let time_ms = times.min().unwrap_or(limits::PAYMENT_TIME_MS);
        let task = tasks::add(state, cx, (self.organization, self.id), Duty::CreateIntent);
        Online::new(
            id,
            cx.now_ms + time_ms,
            IntentRequest { return_url, token, description: self.description(state) },
            task,
        )
    }

    /// The titles of what is paid for, each once; for a gift voucher, whose it is.
    fn description(&self, state: &State) -> Box<str> {
        let events = self.parts.iter().filter_map(|part| state.event(state.showtime(part.showtime)?.event));
        let seller = state.organization(self.organization).filter(|_| self.parts.is_empty());
        let mut titles: Vec<&str> =
            events.map(|event| &*event.details.title).chain(seller.map(|of| &*of.name)).collect();
        titles.dedup();
        titles.join(", ").chars().take(limits::PAYMENT_DESCRIPTION_CHARS_MAX).collect()
    }

    /// The order, not paid yet.
    pub(crate) fn order(self, cx: &Context, actor: Actor, payment: Payment) -> Order {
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
            placed_at_ms: cx.now_ms,
            history: [(cx.now_ms, actor, OrderStep::Placed)].into(),
            version: cx.at.index,
            note: Box::default(),
            asked: Box::default(),
            account: None,
            payee: Added(None),
            updated_at_ms: Added(None),
        }
    }
}
