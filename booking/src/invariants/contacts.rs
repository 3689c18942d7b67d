//! Contacts: each is for something that is there, and reaches somebody.

use crate::contacts::ContactId;
use crate::state::State;

pub(super) fn check(state: &State) -> Vec<String> {
    let mut broken = Vec::new();
    for (id, contact) in state.messages.contacts.iter() {
        let is_there = match id {
            ContactId::Order(order) => state.sales.orders.contains(order),
            ContactId::Entry(entry) => state.waitlists.entry(*entry).is_some(),
        };
        if !is_there {
            broken.push(format!("the contact of {id:?} is for nothing"));
        }
        if contact.phone.is_none() && contact.browsers.is_empty() {
            broken.push(format!("the contact of {id:?} reaches nobody"));
        }
    }
    broken
}
