//! Derives change events by comparing a record before and after a command. Internal bookkeeping produces no events, and
//! neither do the intermediate steps of a payment.

use std::sync::Arc;

use smallvec::SmallVec;

use crate::catalogue::{Event, Showtime, ShowtimeState};
use crate::customers::Customer;
use crate::finance::refunds::{Refund, RefundState};
use crate::integrations::change_feed::{ChangeEvent, Kind, Object, TicketSnapshot, personal};
use crate::rules_version;
use crate::selling::door::Scan;
use crate::selling::orders::{Order, OrderState, OrderStep, Ticket};
use crate::selling::waitlist::{Entry, EntryState};
use crate::store::record::Record;

type EventList = SmallVec<(Kind, Object), 4>;

pub(super) fn change_events(
    before: Option<&Record>,
    after: Option<&Record>,
    rules: u32,
) -> impl Iterator<Item = ChangeEvent> + use<> {
    // Extracts the values before and after for one variant of `Record`.
    macro_rules! both {
        ($kind:path) => {{
            let pick =
                |record: Option<&Record>| if let Some($kind(value)) = record { Some(value.clone()) } else { None };
            (pick(before), pick(after))
        }};
    }
    let (organization, events) = match after.or(before) {
        Some(Record::Order(latest)) if latest.exchange_order.is_none() => {
            (latest.organization, diff_order(latest, both!(Record::Order), rules))
        }
        Some(Record::Event(latest)) => (latest.organization, diff_event(latest, both!(Record::Event))),
        Some(Record::Showtime(latest)) => (latest.organization, diff_showtime(latest, both!(Record::Showtime))),
        Some(Record::Entry(latest)) => (latest.organization, diff_entry(latest, both!(Record::Entry))),
        Some(Record::Customer(latest)) => (latest.organization, diff_customer(latest, both!(Record::Customer))),
        _ => Default::default(),
    };
    events.into_iter().map(move |(kind, object)| ChangeEvent::new(organization, kind, object))
}

/// A record before and after a command; `None` where the record does not exist.
type BeforeAndAfter<T> = (Option<Arc<T>>, Option<Arc<T>>);

fn diff_event(latest: &Event, both: BeforeAndAfter<Event>) -> EventList {
    match both {
        (_, None) => [(Kind::EventDeleted, Object::DeletedEvent(latest.id))].into(),
        (None, Some(after)) => [(Kind::EventCreated, Object::Event(after))].into(),
        (Some(before), Some(after)) if before != after => [(Kind::EventChanged, Object::Event(after))].into(),
        (Some(_), Some(_)) => EventList::new(),
    }
}

fn diff_customer(latest: &Customer, both: BeforeAndAfter<Customer>) -> EventList {
    let kind = match both {
        (_, None) => Kind::CustomerDeleted,
        (None, Some(_)) => Kind::CustomerCreated,
        (Some(before), Some(after)) => match (&before.maintenance.merged, &after.maintenance.merged) {
            (None, Some(_)) => Kind::CustomerMerged,
            (Some(_), Some(_)) => return EventList::new(),
            (_, None) => Kind::CustomerChanged,
        },
    };
    [(kind, Object::Customer(latest.id))].into()
}

fn diff_showtime(latest: &Showtime, (before, after): BeforeAndAfter<Showtime>) -> EventList {
    let Some(mut after) = after else {
        return [(Kind::ShowtimeDeleted, Object::DeletedShowtime(Box::new((latest.event, latest.id))))].into();
    };
    let is_cancelled = |showtime: &Showtime| showtime.details.state == ShowtimeState::Cancelled;
    let kind = match before {
        None => Kind::ShowtimeCreated,
        Some(before) if is_cancelled(&after) && !is_cancelled(&before) => Kind::ShowtimeCancelled,
        Some(before) if before.details != after.details || before.choice != after.choice => Kind::ShowtimeChanged,
        Some(_) => return EventList::new(),
    };
    // A briefing may name people, and personal data stays out of the feed.
    if after.briefing.is_some() {
        Arc::make_mut(&mut after).briefing.take();
    }
    [(kind, Object::Showtime(after))].into()
}

fn diff_entry(latest: &Entry, (before, after): BeforeAndAfter<Entry>) -> EventList {
    let Some(after) = after else { return [(Kind::EntryDeleted, Object::DeletedEntry(latest.id))].into() };
    let was = before.as_ref();
    let is_offered = matches!(after.state, EntryState::Offered(_)) && was.is_none_or(|was| was.state != after.state);
    let differs =
        |was: &Arc<Entry>| (was.state, &was.preferences, &was.buyer) != (after.state, &after.preferences, &after.buyer);
    let kinds = [
        was.is_none().then_some(Kind::EntryJoined),
        is_offered.then_some(Kind::EntryOffered),
        (!is_offered && was.is_some_and(differs)).then_some(Kind::EntryChanged),
    ];
    kinds.into_iter().flatten().map(|kind| (kind, Object::Entry(Arc::new(personal::redacted_entry(&after))))).collect()
}

/// Returns the events of the order itself first, then those of its tickets and their scans, then those of its refunds.
fn diff_order(latest: &Order, (mut before, after): BeforeAndAfter<Order>, rules: u32) -> EventList {
    let Some(after) = after else { return [(Kind::OrderDeleted, Object::DeletedOrder(latest.id))].into() };
    // Moving to another version of the plan only renumbers the same seats, and the feed does not expose internal seat
    // numbers.
    let is_renumbered =
        |before: &Order| before.parts.iter().zip(&after.parts).any(|(was, is)| was.places.plan != is.places.plan);
    if let Some(before) = before.as_mut().filter(|before| is_renumbered(before)) {
        if rules < rules_version::RENUMBERED_CHANGES {
            return EventList::new();
        }
        for (was, is) in Arc::make_mut(before).tickets.iter_mut().zip(after.tickets.iter()) {
            was.place = is.place;
        }
    }
    let before = before.as_deref();
    let mut part_events = diff_tickets(before.map_or(&[], |before| &before.tickets), &after);
    part_events.extend(diff_refunds(before.map_or(&[], |before| &before.refunds), &after));
    let placed = before.is_none().then_some(Kind::OrderPlaced);
    let mut kinds: SmallVec<Kind, 2> = placed.into_iter().chain(transition(before, &after)).collect();
    let parts_differ = part_events.iter().any(|(kind, _)| *kind != Kind::ScanRecorded);
    if kinds.is_empty() && (parts_differ || before.is_some_and(|before| differs(before, &after))) {
        kinds.push(Kind::OrderChanged);
    }
    if kinds.is_empty() {
        return part_events;
    }
    let redacted = Arc::new(personal::redacted_order(&after));
    kinds.into_iter().map(|kind| (kind, Object::Order(redacted.clone()))).chain(part_events).collect()
}

/// The event for the order's state transition, if there was one.
fn transition(before: Option<&Order>, after: &Order) -> Option<Kind> {
    let refunded = |order: &Order| {
        order.refunds.iter().map(|refund| refund.tickets.len() + usize::from(refund.lines.is_some())).sum::<usize>()
    };
    if before.is_some_and(|before| before.exchanges().len() < after.exchanges().len()) {
        return Some(Kind::OrderExchanged);
    } else if before.is_some_and(|before| before.state == after.state && refunded(before) == refunded(after)) {
        return None;
    }
    match after.state {
        OrderState::Pending => None,
        OrderState::Paid => Some(Kind::OrderPaid),
        OrderState::PartlyRefunded | OrderState::Refunded => Some(Kind::OrderRefunded),
        OrderState::Cancelled => Some(Kind::OrderCancelled),
        OrderState::Failed => Some(Kind::OrderFailed),
    }
}

fn differs(before: &Order, after: &Order) -> bool {
    (before.state, &before.buyer, &before.note, &before.questions, before.customer)
        != (after.state, &after.buyer, &after.note, &after.questions, after.customer)
        || before.lines != after.lines
        || after.history.iter().skip(before.history.len()).any(|(.., step)| *step != OrderStep::Authorised)
}

/// Compares tickets by position, because they are only ever appended.
fn diff_tickets(before: &[Ticket], order: &Order) -> EventList {
    let mut events = EventList::new();
    for (nth, ticket) in order.tickets.iter().enumerate().filter(|(nth, ticket)| before.get(*nth) != Some(ticket)) {
        let plan = order.parts.get(usize::from(ticket.part)).map_or_default(|part| part.places.plan);
        let redacted = || TicketSnapshot { order: order.id, plan, ticket: personal::redacted_ticket(ticket) };
        let was = before.get(nth);
        let kind = match was {
            None => Some(Kind::TicketIssued),
            Some(was) if was.is_valid() && !ticket.is_valid() => Some(Kind::TicketVoided),
            Some(was) => ((was.place, was.generation, &was.holder, was.state, &was.resale)
                != (ticket.place, ticket.generation, &ticket.holder, ticket.state, &ticket.resale))
                .then_some(Kind::TicketChanged),
        };
        events.extend(kind.map(|kind| (kind, Object::Ticket(Box::new(redacted())))));
        let scans = new_scans(was.map_or(&[], |was| &was.scans), &ticket.scans);
        events.extend(scans.map(|scan| (Kind::ScanRecorded, Object::Scan(Box::new((redacted(), scan.clone()))))));
    }
    events
}

/// The scans that were added. They cannot be compared by position: a new scan can be inserted anywhere, evict an old
/// one, or equal an existing one.
fn new_scans<'a>(before: &'a [Scan], after: &'a [Scan]) -> impl Iterator<Item = &'a Scan> {
    let mut unmatched: Vec<&Scan> = before.iter().collect();
    after
        .iter()
        .filter(move |scan| unmatched.iter().position(|one| one == scan).map(|at| unmatched.swap_remove(at)).is_none())
}

/// Compares refunds by position, because they are only ever appended.
fn diff_refunds(before: &[Refund], order: &Order) -> EventList {
    let mut events = EventList::new();
    for (nth, refund) in order.refunds.iter().enumerate() {
        let was = before.get(nth).map(|was| was.state);
        let state_change = match refund.state {
            state if was == Some(state) => None,
            RefundState::Done => Some(Kind::RefundCompleted),
            RefundState::Failed => Some(Kind::RefundFailed),
            RefundState::Pending | RefundState::Sent | RefundState::Due => was.map(|_| Kind::RefundChanged),
        };
        let kinds = was.is_none().then_some(Kind::RefundCreated).into_iter().chain(state_change);
        events.extend(kinds.map(|kind| (kind, Object::Refund(Box::new((order.id, refund.clone()))))));
    }
    events
}
