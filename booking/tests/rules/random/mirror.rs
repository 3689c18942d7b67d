//! A program that keeps a copy of everything by reading the change feed alone. If the feed had a gap, the copy would differ.

use std::collections::BTreeMap;

use booking::catalogue::{Event, Showtime};
use booking::ids::{EntryId, OrderId, OrganizationId};
use booking::notices::{Object, Point};
use booking::orders::{Order, Ticket};
use booking::refunds::Refund;
use booking::waitlist::Entry;
use booking::{State, rules_version};

/// What readers see of each object, by its id.
type Objects = BTreeMap<String, String>;

#[derive(Default)]
pub(super) struct Mirror {
    /// None until the feed is there.
    copy: Option<Objects>,
    read: BTreeMap<OrganizationId, Point>,
}

fn order(order: &Order) -> (String, String) {
    let refunds: Vec<_> = order.refunds.iter().map(refund).collect();
    let valid: Vec<_> = order.tickets.iter().map(|ticket| (ticket.is_valid(), ticket.generation)).collect();
    (order.id.to_string(), format!("{:?}", (order.state, order.total, valid, refunds)))
}

fn ticket(order: OrderId, ticket: &Ticket) -> (String, String) {
    (format!("{order} {}", ticket.id), format!("{:?}", (ticket.state, ticket.generation, &ticket.admission)))
}

fn refund(refund: &Refund) -> String {
    format!("{:?}", (refund.id, refund.state, refund.amount))
}

fn event(event: &Event) -> (String, String) {
    (event.id.to_string(), format!("{:?}", event.details))
}

fn showtime(showtime: &Showtime) -> (String, String) {
    (showtime.id.to_string(), format!("{:?}", showtime.details))
}

fn entry(entry: &Entry) -> (String, String) {
    (entry.id.to_string(), format!("{:?}", (entry.state, &entry.wishes)))
}

fn everything(state: &State) -> Objects {
    let mut all: Objects =
        state.events().map(|one| event(one)).chain(state.showtimes().map(|one| showtime(one))).collect();
    all.extend(state.entries(EntryId(0)).map(|one| entry(one)));
    for organization in state.organizations() {
        for one in state.orders_of(organization.id, OrderId::ALL) {
            all.extend([order(one)]);
            all.extend(one.tickets.iter().map(|of| ticket(one.id, of)));
            all.extend(one.refunds.iter().map(|of| (format!("{} {}", one.id, of.id), refund(of))));
        }
    }
    all
}

impl Mirror {
    /// Reads what is new.
    pub(super) fn follow(&mut self, state: &State) {
        let Some(copy) = &mut self.copy else {
            self.copy = (state.meta().rules_version >= rules_version::CHANGE_FEED).then(|| everything(state));
            return;
        };
        for organization in state.organizations() {
            let read = self.read.entry(organization.id).or_default();
            for (id, notice) in state.notices(organization.id, *read) {
                *read = id.point();
                let mut delete = |id: String| copy.retain(|key, _| !key.starts_with(&id));
                match &notice.object {
                    Object::DeletedOrder(id) => delete(id.to_string()),
                    Object::DeletedEvent(id) => delete(id.to_string()),
                    Object::DeletedShowtime(ids) => delete(ids.1.to_string()),
                    Object::DeletedEntry(id) => delete(id.to_string()),
                    Object::Order(one) => copy.extend([order(one)]),
                    Object::Ticket(of) => copy.extend([ticket(of.order, &of.ticket)]),
                    Object::Scan(scan) => copy.extend([ticket(scan.0.order, &scan.0.ticket)]),
                    Object::Refund(of) => copy.extend([(format!("{} {}", of.0, of.1.id), refund(&of.1))]),
                    Object::Event(one) => copy.extend([event(one)]),
                    Object::Showtime(one) => copy.extend([showtime(one)]),
                    Object::Entry(one) => copy.extend([entry(one)]),
                    Object::Webhook(_) => panic!("a test is in the feed"),
                }
            }
        }
    }

    pub(super) fn assert_equals(&self, state: &State) {
        let Some(copy) = &self.copy else { return };
        let all = everything(state);
        for id in all.keys().chain(copy.keys()) {
            assert_eq!(copy.get(id), all.get(id), "the feed's {id}");
        }
    }
}
