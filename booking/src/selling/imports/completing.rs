//! Adds to imported orders the codes and contact details that a corrected file brings. Nothing is overwritten.

use crate::command::rejection::{Rejection, Resource};
use crate::command::{Actor, ImportCompletion, ImportOrders, UpdateOrder, text};
use crate::operations::archive::ArchiveKey;
use crate::selling::orders::{self, Buyer, Order, editing, placing};
use crate::state::{Context, State};
use crate::{Added, limits};

fn completions(c: &ImportOrders) -> &[ImportCompletion] {
    c.completions.as_deref().unwrap_or_default()
}

impl Order {
    /// The change that fills the gaps in the buyer's details; `None` if there is none, or the buyer has been erased.
    pub fn completion_by(&self, buyer: &Buyer) -> Option<UpdateOrder> {
        let if_lacking = |own: &str, given: &str| (own.is_empty() && !given.is_empty()).then(|| Box::from(given));
        let name = if_lacking(&self.buyer.name, &buyer.name);
        let email = if_lacking(&self.buyer.email, &buyer.email);
        let phone = buyer.phone.clone().filter(|_| self.buyer.phone.is_none());
        let is_news = name.is_some() || email.is_some() || phone.is_some();
        (is_news && !self.is_buyer_erased()).then(|| UpdateOrder {
            order: self.id,
            organization: Some(self.organization),
            expected: None,
            name,
            email,
            phone,
            sms_phone: Added(None),
            language: None,
            note: None,
            answers: Vec::new(),
        })
    }
}

pub(super) fn check(state: &State, c: &ImportOrders) -> Result<(), Rejection> {
    text::count("completions", completions(c).len(), 0, limits::IMPORTED_TICKETS_MAX)?;
    state.require_in_memory(completions(c).iter().map(|one| ArchiveKey::Order(one.order)).collect::<Vec<_>>())?;
    completions(c).iter().try_for_each(|one| {
        let imported = state.imports.all.get(&one.order).filter(|imported| imported.organization == c.organization);
        text::count("codes", one.codes.len(), 0, imported.ok_or(Rejection::NotFound(Resource::Order))?.codes.len())?;
        placing::check_buyer(&one.buyer)
    })
}

pub(super) fn complete(state: &mut State, cx: &mut Context, actor: Actor, c: &ImportOrders) {
    for ImportCompletion { order, codes, buyer } in completions(c) {
        for (nth, code) in codes {
            if !state.imports.all.index().by_code.contains(&(c.organization, *code)) {
                state.imports.all.update(&mut cx.journal, *order, |imported| {
                    imported.codes.get_mut(usize::from(*nth)).into_iter().for_each(|old| *old = *code);
                });
            }
        }
        if !codes.is_empty() {
            // Offline scanners fetch the orders that have changed.
            orders::change(state, cx, *order, |_, _| {});
        }
        if let Some(update) = state.order(*order).and_then(|order| order.completion_by(buyer)) {
            // An order whose history is full stays as it is.
            drop(editing::update(state, cx, actor, &update));
        }
    }
}
