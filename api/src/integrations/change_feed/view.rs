//! A change event as JSON, for both the feed and webhooks. Objects have the form that staff see in the rest of the API.

use booking::State;
use booking::ids::{ChangeEventId, OrganizationId};
use booking::integrations::change_feed::{ChangeEvent, Object, TicketSnapshot};
use booking::selling::orders::Order;
use documents::showtime_view::order_showtimes;
use serde::Serialize;
use serde_json::Value;
use utoipa::ToSchema;

use crate::app::App;
use crate::catalogue::events::{self, EventJson};
use crate::catalogue::showtimes::{self, ShowtimeJson};
use crate::customers::view::RecordJson;
use crate::json::time::Time;
use crate::selling::door::history::{self, RecordedScanJson};
use crate::selling::orders::view::{self as orders, OrderJson, OrderViewer, RefundJson};
use crate::selling::tickets::{self, TicketJson};
use crate::selling::waitlist::{self, EntryJson};

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Change)]
pub(crate) struct ChangeJson {
    /// Identifies the change. It is the same in the feed, in webhooks and in repeated deliveries.
    #[schema(value_type = String)]
    id: ChangeEventId,
    r#type: &'static str,
    /// The log index of the change. Several changes can share one.
    index: u64,
    timestamp: Time,
    #[schema(value_type = String)]
    organization: OrganizationId,
    /// ID of the changed object; for a scan, the ID of its ticket.
    object: String,
    /// ID of the order, event or waitlist entry that the object belongs to.
    subject: String,
    data: DataJson,
}

/// The object as it was after the change, but with its current personal data. A scan comes with its ticket. Empty for a
/// deletion, or if something that the object refers to has since been deleted. Values from other records are current
/// too, such as the title of an order's event. A customer is always the current record, without notes and access needs.
#[derive(Debug, Default, Serialize, ToSchema)]
#[schema(as = ChangeData)]
pub(crate) struct DataJson {
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<OrderJson>)]
    order: Option<Value>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<TicketJson>)]
    ticket: Option<Value>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<RefundJson>)]
    refund: Option<Value>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<RecordedScanJson>)]
    scan: Option<Value>,
    #[serde(skip_serializing_if = "Option::is_none")]
    event: Option<EventJson>,
    #[serde(skip_serializing_if = "Option::is_none")]
    showtime: Option<ShowtimeJson>,
    #[serde(skip_serializing_if = "Option::is_none")]
    waitlist_entry: Option<EntryJson>,
    #[serde(skip_serializing_if = "Option::is_none")]
    customer: Option<RecordJson>,
}

/// The approximate size of an object as JSON, in kilobytes.
pub(super) fn weight(object: &Object) -> usize {
    if let Object::Order(order) = object { 2 + order.tickets.len() } else { 1 }
}

/// The ids of an object and of its subject: the order, event or waitlist entry that it belongs to.
pub(crate) fn ids(object: &Object) -> (String, String) {
    let own = |id: String| (id.clone(), id);
    match object {
        Object::Order(order) => own(order.id.to_string()),
        Object::DeletedOrder(id) => own(id.to_string()),
        Object::Ticket(item) => (item.ticket.id.to_string(), item.order.to_string()),
        Object::Scan(scan) => (scan.0.ticket.id.to_string(), scan.0.order.to_string()),
        Object::Refund(item) => (item.1.id.to_string(), item.0.to_string()),
        Object::Event(event) => own(event.id.to_string()),
        Object::DeletedEvent(id) => own(id.to_string()),
        Object::Showtime(showtime) => (showtime.id.to_string(), showtime.event.to_string()),
        Object::DeletedShowtime(ids) => (ids.1.to_string(), ids.0.to_string()),
        Object::Entry(entry) => own(entry.id.to_string()),
        Object::DeletedEntry(id) => own(id.to_string()),
        Object::Customer(id) => own(id.to_string()),
        Object::Webhook(id) => own(id.to_string()),
    }
}

/// Converts a change event to JSON. The caller must not hold the lock on the state.
pub(crate) fn change_json(app: &App, id: ChangeEventId, change: &ChangeEvent) -> ChangeJson {
    let (object, subject) = ids(&change.object);
    ChangeJson {
        id,
        r#type: change.kind.name(),
        index: id.position().index,
        timestamp: Time(change.happened_at_ms(id)),
        organization: change.organization,
        object,
        subject,
        data: data_json(app, &change.object),
    }
}

/// Converts an object to JSON. The caller must not hold the lock on the state.
pub(super) fn data_json(app: &App, object: &Object) -> DataJson {
    let mut data = DataJson::default();
    match object {
        Object::Order(recorded) => data.order = order_json(app, recorded),
        Object::Ticket(item) => data.ticket = ticket_json(&app.cluster.state(), item),
        Object::Scan(scan) => {
            (data.ticket, data.scan) =
                (ticket_json(&app.cluster.state(), &scan.0), to_json_value(&history::scan_json(&scan.1)));
        }
        Object::Refund(item) => {
            let state = app.cluster.state();
            let order = state.order(item.0);
            data.refund = order
                .and_then(|order| to_json_value(&orders::refund(Some(&state), order, &item.1, OrderViewer::Staff)));
        }
        Object::Event(event) => {
            let state = app.cluster.state();
            // Changes recorded before rules version 9 lack the event's number of intervals, so the feed always shows
            // the current number.
            let intervals = state.event(event.id).and_then(|current| *current.intervals);
            data.event = Some(events::event_json(event, intervals, &state));
        }
        Object::Showtime(showtime) => {
            data.showtime = Some(showtimes::view(app, &app.cluster.state(), showtime, true, app.now_ms()));
        }
        Object::Entry(recorded) => {
            let state = app.cluster.state();
            data.waitlist_entry = Some(waitlist::view(app, &state, &state.personalized_entry(recorded), true));
        }
        Object::Customer(id) => {
            let state = app.cluster.state();
            data.customer = state.customer_record(*id).map(|record| RecordJson::for_feed(&state, record));
        }
        Object::DeletedOrder(_)
        | Object::DeletedEvent(_)
        | Object::DeletedShowtime(_)
        | Object::DeletedEntry(_)
        | Object::Webhook(_) => {}
    }
    data
}

/// Serialises a view straight away, because it borrows from temporary values and so cannot be returned.
fn to_json_value(view: &impl Serialize) -> Option<Value> {
    serde_json::to_value(view).ok()
}

/// The order as it was at the change, or its current version if its seating plan from that time no longer exists.
fn order_json(app: &App, recorded: &Order) -> Option<Value> {
    let (order, showtimes) = {
        let state = app.cluster.state();
        let with_showtimes = |order: Order| order_showtimes(&state, &order).map(|showtimes| (order, showtimes));
        with_showtimes(state.personalized_order(recorded))
            .or_else(|| with_showtimes(Order::clone(state.order(recorded.id)?)))?
    };
    to_json_value(&orders::view(app, &order, &showtimes, OrderViewer::Staff))
}

/// The ticket as it was at the change, but with its current place if the showtime has since moved to another seating
/// plan.
fn ticket_json(state: &State, item: &TicketSnapshot) -> Option<Value> {
    let order = state.order(item.order)?;
    let current = order.ticket(item.ticket.id)?;
    let mut ticket = item.ticket.with_holder_of(current);
    if order.parts.get(usize::from(current.part))?.places.plan != item.plan {
        ticket.place = current.place;
    }
    to_json_value(&tickets::view(order, &order_showtimes(state, order)?, &ticket)?)
}
