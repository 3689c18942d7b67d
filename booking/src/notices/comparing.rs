//! Which notices follow from a record before and after a command. Bookkeeping that readers cannot see leads to none, and
//! neither do the steps of a payment that is under way.

use std::sync::Arc;

use crate::admission::Scan;
use crate::catalogue::{Event, Showtime, ShowtimeState};
use crate::notices::{Kind, Notice, Object, TicketOf, personal};
use crate::orders::{Order, OrderState, OrderStep, Ticket};
use crate::refunds::{Refund, RefundState};
use crate::store::record::Record;
use crate::waitlist::{Entry, EntryState};

type Found = Vec<(Kind, Object)>;

pub(super) fn notices(before: Option<&Record>, after: Option<&Record>) -> impl Iterator<Item = Notice> + use<> {
    // What one kind of record was, and is.
    macro_rules! both {
        ($kind:path) => {{
            let pick =
                |record: Option<&Record>| if let Some($kind(value)) = record { Some(value.clone()) } else { None };
            (pick(before), pick(after))
        }};
    }
    let (organization, found) = match after.or(before) {
        Some(Record::Order(any)) => (any.organization, order(any, both!(Record::Order))),
        Some(Record::Event(any)) => (any.organization, event(any, both!(Record::Event))),
        Some(Record::Showtime(any)) => (any.organization, showtime(any, both!(Record::Showtime))),
        Some(Record::Entry(any)) => (any.organization, entry(any, both!(Record::Entry))),
        _ => Default::default(),
    };
    found.into_iter().map(move |(kind, object)| Notice { organization, kind, object })
}

/// A record before and after.
type Both<T> = (Option<Arc<T>>, Option<Arc<T>>);

fn event(any: &Event, both: Both<Event>) -> Found {
    match both {
        (_, None) => vec![(Kind::EventDeleted, Object::DeletedEvent(any.id))],
        (None, Some(after)) => vec![(Kind::EventCreated, Object::Event(after))],
        (Some(before), Some(after)) if before != after => vec![(Kind::EventChanged, Object::Event(after))],
        (Some(_), Some(_)) => Vec::new(),
    }
}

fn showtime(any: &Showtime, (before, after): Both<Showtime>) -> Found {
    let Some(mut after) = after else {
        return vec![(Kind::ShowtimeDeleted, Object::DeletedShowtime(Box::new((any.event, any.id))))];
    };
    let is_cancelled = |showtime: &Showtime| showtime.details.state == ShowtimeState::Cancelled;
    let kind = match before {
        None => Kind::ShowtimeCreated,
        Some(before) if is_cancelled(&after) && !is_cancelled(&before) => Kind::ShowtimeCancelled,
        Some(before) if before.details != after.details => Kind::ShowtimeChanged,
        Some(_) => return Vec::new(),
    };
    // A briefing may name people, and personal data stays out of the feed.
    if after.briefing.is_some() {
        Arc::make_mut(&mut after).briefing.take();
    }
    vec![(kind, Object::Showtime(after))]
}

fn entry(any: &Entry, (before, after): Both<Entry>) -> Found {
    let Some(after) = after else { return vec![(Kind::EntryDeleted, Object::DeletedEntry(any.id))] };
    let was = before.as_ref();
    let is_offered = matches!(after.state, EntryState::Offered(_)) && was.is_none_or(|was| was.state != after.state);
    let differs = |was: &Arc<Entry>| (was.state, &was.wishes, &was.buyer) != (after.state, &after.wishes, &after.buyer);
    let kinds = [
        was.is_none().then_some(Kind::EntryJoined),
        is_offered.then_some(Kind::EntryOffered),
        (!is_offered && was.is_some_and(differs)).then_some(Kind::EntryChanged),
    ];
    kinds.into_iter().flatten().map(|kind| (kind, Object::Entry(Arc::new(personal::entry_without(&after))))).collect()
}

/// The order itself first, then its tickets with their scans, then its refunds.
fn order(any: &Order, (before, after): Both<Order>) -> Found {
    let Some(after) = after else { return vec![(Kind::OrderDeleted, Object::DeletedOrder(any.id))] };
    let before = before.as_deref();
    // On another version of the plan the same seats have other numbers, and that is all.
    let is_renumbered =
        |before: &Order| before.parts.iter().zip(&after.parts).any(|(was, is)| was.places.plan != is.places.plan);
    if before.is_some_and(is_renumbered) {
        return Vec::new();
    }
    let mut of_parts = tickets(before.map_or(&[], |before| &before.tickets), &after);
    of_parts.extend(refunds(before.map_or(&[], |before| &before.refunds), &after));
    let placed = before.is_none().then_some(Kind::OrderPlaced);
    let mut kinds: Vec<Kind> = placed.into_iter().chain(turn(before, &after)).collect();
    let parts_differ = of_parts.iter().any(|(kind, _)| *kind != Kind::ScanRecorded);
    if kinds.is_empty() && (parts_differ || before.is_some_and(|before| differs(before, &after))) {
        kinds.push(Kind::OrderChanged);
    }
    if kinds.is_empty() {
        return of_parts;
    }
    let kept = Arc::new(personal::order_without(&after));
    kinds.into_iter().map(|kind| (kind, Object::Order(kept.clone()))).chain(of_parts).collect()
}

/// The step in its life that an order took.
fn turn(before: Option<&Order>, after: &Order) -> Option<Kind> {
    let void = |order: &Order| order.tickets.iter().filter(|ticket| !ticket.is_valid()).count();
    if before.is_some_and(|before| before.state == after.state && void(before) == void(after)) {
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
    (before.state, &before.buyer, &before.note, &before.asked) != (after.state, &after.buyer, &after.note, &after.asked)
        || after.history.iter().skip(before.history.len()).any(|(.., step)| *step != OrderStep::Authorised)
}

/// Tickets are issued all at once and keep their positions.
fn tickets(before: &[Ticket], order: &Order) -> Found {
    let mut found = Vec::new();
    for (nth, ticket) in order.tickets.iter().enumerate().filter(|(nth, ticket)| before.get(*nth) != Some(ticket)) {
        let plan = order.parts.get(usize::from(ticket.part)).map(|part| part.places.plan).unwrap_or_default();
        let kept = || TicketOf { order: order.id, plan, ticket: personal::ticket_without(ticket) };
        let was = before.get(nth);
        let kind = match was {
            None => Some(Kind::TicketIssued),
            Some(was) if was.is_valid() && !ticket.is_valid() => Some(Kind::TicketVoided),
            Some(was) => ((was.place, was.generation, &was.holder)
                != (ticket.place, ticket.generation, &ticket.holder))
                .then_some(Kind::TicketChanged),
        };
        found.extend(kind.map(|kind| (kind, Object::Ticket(Box::new(kept())))));
        let scans = new_scans(was.map_or(&[], |was| &was.scans), &ticket.scans);
        found.extend(scans.map(|scan| (Kind::ScanRecorded, Object::Scan(Box::new((kept(), scan.clone()))))));
    }
    found
}

/// A scan can land anywhere among the others, push an old one out, and equal one that is there.
fn new_scans<'a>(before: &'a [Scan], after: &'a [Scan]) -> impl Iterator<Item = &'a Scan> {
    let mut known: Vec<&Scan> = before.iter().collect();
    after.iter().filter(move |scan| known.iter().position(|one| one == scan).map(|at| known.swap_remove(at)).is_none())
}

/// Refunds are only ever added at the end.
fn refunds(before: &[Refund], order: &Order) -> Found {
    let mut found = Vec::new();
    for (nth, refund) in order.refunds.iter().enumerate() {
        let was = before.get(nth).map(|was| was.state);
        let turned = match refund.state {
            state if was == Some(state) => None,
            RefundState::Done => Some(Kind::RefundCompleted),
            RefundState::Failed => Some(Kind::RefundFailed),
            RefundState::Pending | RefundState::Sent | RefundState::Due => was.map(|_| Kind::RefundChanged),
        };
        let kinds = was.is_none().then_some(Kind::RefundCreated).into_iter().chain(turned);
        found.extend(kinds.map(|kind| (kind, Object::Refund(Box::new((order.id, refund.clone()))))));
    }
    found
}
