//! Keeps personal data out of the feed. Readers get a snapshot of an object combined with the object's current personal
//! data, so a correction or erasure also applies to all earlier change events.

use crate::selling::door::Holder;
use crate::selling::orders::editing::{self, anonymous_buyer};
use crate::selling::orders::{Order, Ticket};
use crate::selling::waitlist::Entry;
use crate::state::State;

pub(crate) fn redacted_order(order: &Order) -> Order {
    let mut order = order.clone();
    editing::anonymize(&mut order);
    // Most tickets have nothing to remove, and can stay shared with the live order.
    if order.tickets.iter().any(|ticket| redacted_ticket(ticket) != *ticket) {
        order.tickets.iter_mut().for_each(redact_ticket);
    }
    order
}

pub(crate) fn redacted_ticket(ticket: &Ticket) -> Ticket {
    let mut ticket = ticket.clone();
    redact_ticket(&mut ticket);
    ticket
}

/// Blanks the holder. Also drops the scans, because each scan has its own change event.
fn redact_ticket(ticket: &mut Ticket) {
    ticket.scans = Box::default();
    if let Some(holder) = &mut ticket.holder {
        **holder = Holder { name: Box::default(), email: Box::default() };
    }
}

pub(crate) fn redacted_entry(entry: &Entry) -> Entry {
    Entry { buyer: anonymous_buyer(&entry.buyer), ..entry.clone() }
}

impl Ticket {
    /// Copies the holder from `current` into this snapshot from the feed, unless the ticket has since been transferred
    /// or reissued.
    #[must_use]
    pub fn with_holder_of(&self, current: &Self) -> Self {
        let source = if current.generation == self.generation { current } else { self };
        Self { holder: source.holder.clone(), ..self.clone() }
    }
}

impl State {
    /// An order from the feed, with its current personal data filled in.
    pub fn personalized_order(&self, snapshot: &Order) -> Order {
        let mut order = snapshot.clone();
        let Some(current) = self.order(snapshot.id) else { return order };
        (order.buyer, order.account, order.customer) = (current.buyer.clone(), current.account, current.customer);
        (order.note, order.questions) = (current.note.clone(), current.questions.clone());
        order.waiver.clone_from(&current.waiver);
        if let (Some(ordered), Some(current)) = (order.gift_purchase_mut(), current.gift_purchase()) {
            ordered.message.clone_from(&current.message);
        }
        order.copy_gift_messages(Some(current));
        for (ticket, current) in order.tickets.iter_mut().zip(&current.tickets) {
            *ticket = ticket.with_holder_of(current);
        }
        order
    }

    /// A waitlist entry from the feed, with its current personal data filled in.
    pub fn personalized_entry(&self, snapshot: &Entry) -> Entry {
        Entry {
            buyer: self.entry(snapshot.id).map_or(&snapshot.buyer, |current| &current.buyer).clone(),
            ..snapshot.clone()
        }
    }
}
