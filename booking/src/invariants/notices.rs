//! The change feed is in order and free of personal data, and every delivery has its notice.

use crate::notices::{Notice, Object, personal};
use crate::state::State;
use crate::store::table::Stored;
use crate::webhooks::deliveries::Delivery;

pub(super) fn check(state: &State) -> Vec<String> {
    let mut broken = Vec::new();
    if !Notice::scan(state).map(|(id, _)| id.point()).is_sorted_by(|a, b| a < b) {
        broken.push("the points of notices are out of order".to_owned());
    }
    for (id, notice) in Notice::scan(state) {
        let is_personal = match &notice.object {
            Object::Order(order) => **order != personal::order_without(order),
            Object::Ticket(of) => of.ticket != personal::ticket_without(&of.ticket),
            Object::Scan(scan) => scan.0.ticket != personal::ticket_without(&scan.0.ticket),
            Object::Showtime(showtime) => showtime.briefing.is_some(),
            Object::Entry(entry) => **entry != personal::entry_without(entry),
            Object::Refund(_)
            | Object::Event(_)
            | Object::DeletedOrder(_)
            | Object::DeletedEvent(_)
            | Object::DeletedShowtime(_)
            | Object::DeletedEntry(_)
            | Object::Webhook(_) => false,
        };
        if is_personal {
            broken.push(format!("{id} has personal data"));
        }
    }
    for (id, delivery) in Delivery::scan(state) {
        let organization = state.webhook(id.webhook).map(|webhook| webhook.organization);
        let notice = state.notice(id.notice).filter(|notice| organization.is_none_or(|of| of == notice.organization));
        if notice.is_none_or(|notice| notice.object.subject() != delivery.subject) {
            broken.push(format!("the delivery of {} to {} has no notice of that organization", id.notice, id.webhook));
        }
    }
    broken
}
