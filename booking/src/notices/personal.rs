//! Personal data never enters the feed. Readers get an object as it was, with the personal data that it has now: a
//! correction or an erasure therefore holds for all of its earlier notices too.

use crate::admission::Holder;
use crate::orders::desk::{self, nobody};
use crate::orders::{Order, Ticket};
use crate::state::State;
use crate::waitlist::Entry;

pub(crate) fn order_without(order: &Order) -> Order {
    let mut order = order.clone();
    desk::anonymize(&mut order);
    // Most have nothing to take out, and stay shared with the order.
    if order.tickets.iter().any(|ticket| ticket_without(ticket) != *ticket) {
        order.tickets.iter_mut().for_each(strip);
    }
    order
}

pub(crate) fn ticket_without(ticket: &Ticket) -> Ticket {
    let mut ticket = ticket.clone();
    strip(&mut ticket);
    ticket
}

/// Its scans go too, because each has a notice of its own.
fn strip(ticket: &mut Ticket) {
    ticket.scans = Vec::new();
    if let Some(holder) = &mut ticket.holder {
        **holder = Holder { name: Box::default(), email: Box::default() };
    }
}

pub(crate) fn entry_without(entry: &Entry) -> Entry {
    Entry { buyer: nobody(&entry.buyer), ..entry.clone() }
}

impl Ticket {
    /// A ticket of a notice with its holder, if that person still has it.
    #[must_use]
    pub fn with_holder_of(&self, now: &Self) -> Self {
        let source = if now.generation == self.generation { now } else { self };
        Self { holder: source.holder.clone(), ..self.clone() }
    }
}

/// Reading.
impl State {
    /// An order of a notice, with the personal data that it has now.
    pub fn personalized_order(&self, then: &Order) -> Order {
        let mut order = then.clone();
        let Some(now) = self.order(then.id) else { return order };
        (order.buyer, order.account) = (now.buyer.clone(), now.account);
        (order.note, order.asked) = (now.note.clone(), now.asked.clone());
        if let (Some(ordered), Some(now)) = (order.remote_mut().and_then(|remote| remote.buys.as_mut()), now.buys()) {
            ordered.message.clone_from(&now.message);
        }
        for (ticket, now) in order.tickets.iter_mut().zip(&now.tickets) {
            *ticket = ticket.with_holder_of(now);
        }
        order
    }

    /// The same for a waitlist entry.
    pub fn personalized_entry(&self, then: &Entry) -> Entry {
        Entry { buyer: self.entry(then.id).map_or(&then.buyer, |now| &now.buyer).clone(), ..then.clone() }
    }
}
