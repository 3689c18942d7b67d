//! A change as JSON, the same in the feed and in webhooks. Objects look as they do in the rest of the API, to staff.

use booking::State;
use booking::ids::{NoticeId, OrganizationId};
use booking::notices::{Notice, Object, TicketOf};
use booking::orders::Order;
use serde::Serialize;
use serde_json::Value;
use utoipa::ToSchema;

use crate::app::App;
use crate::door::history::{self, RecordedJson};
use crate::events::{self, EventJson};
use crate::orders::view::{self as orders, For, OrderJson, RefundJson};
use crate::showtimes::{self, ShowtimeJson};
use crate::tickets::{self, TicketJson};
use crate::time::Time;
use crate::waitlist::{self, EntryJson};

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Change)]
pub(crate) struct ChangeJson {
    /// The same however often, and however, you get this change.
    #[schema(value_type = String)]
    id: NoticeId,
    r#type: &'static str,
    /// Its log index. Several changes can share one.
    index: u64,
    timestamp: Time,
    #[schema(value_type = String)]
    organization: OrganizationId,
    /// ID of what changed; for a scan, of its ticket.
    object: String,
    /// ID of the order, event or waitlist entry that it belongs to.
    subject: String,
    data: DataJson,
}

/// The object as it was after the change, but with the personal data that it has now. A scan comes with its ticket.
/// Empty for a deletion, and where what the object refers to has been deleted since.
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
    #[schema(value_type = Option<RecordedJson>)]
    scan: Option<Value>,
    #[serde(skip_serializing_if = "Option::is_none")]
    event: Option<EventJson>,
    #[serde(skip_serializing_if = "Option::is_none")]
    showtime: Option<ShowtimeJson>,
    #[serde(skip_serializing_if = "Option::is_none")]
    waitlist_entry: Option<EntryJson>,
}

/// About how many kilobytes an object takes.
pub(super) fn weight(object: &Object) -> usize {
    if let Object::Order(order) = object { 2 + order.tickets.len() } else { 1 }
}

/// The ids of an object and of what it belongs to.
pub(crate) fn ids(object: &Object) -> (String, String) {
    let own = |id: String| (id.clone(), id);
    match object {
        Object::Order(order) => own(order.id.to_string()),
        Object::DeletedOrder(id) => own(id.to_string()),
        Object::Ticket(of) => (of.ticket.id.to_string(), of.order.to_string()),
        Object::Scan(scan) => (scan.0.ticket.id.to_string(), scan.0.order.to_string()),
        Object::Refund(of) => (of.1.id.to_string(), of.0.to_string()),
        Object::Event(event) => own(event.id.to_string()),
        Object::DeletedEvent(id) => own(id.to_string()),
        Object::Showtime(showtime) => (showtime.id.to_string(), showtime.event.to_string()),
        Object::DeletedShowtime(ids) => (ids.1.to_string(), ids.0.to_string()),
        Object::Entry(entry) => own(entry.id.to_string()),
        Object::DeletedEntry(id) => own(id.to_string()),
        Object::Webhook(id) => own(id.to_string()),
    }
}

/// The caller must not hold the cluster's state.
pub(crate) fn change(app: &App, id: NoticeId, notice: &Notice) -> ChangeJson {
    let (object, subject) = ids(&notice.object);
    ChangeJson {
        id,
        r#type: notice.kind.name(),
        index: id.point().index,
        timestamp: Time(id.at_ms()),
        organization: notice.organization,
        object,
        subject,
        data: data(app, &notice.object),
    }
}

/// The caller must not hold the cluster's state.
pub(super) fn data(app: &App, object: &Object) -> DataJson {
    let mut data = DataJson::default();
    match object {
        Object::Order(then) => data.order = order(app, then),
        Object::Ticket(of) => data.ticket = ticket(&app.cluster.state(), of),
        Object::Scan(scan) => {
            (data.ticket, data.scan) = (ticket(&app.cluster.state(), &scan.0), value(&history::view(&scan.1)));
        }
        Object::Refund(of) => {
            let state = app.cluster.state();
            let order = state.order(of.0);
            data.refund = order.and_then(|order| value(&orders::refund(Some(&state), order, &of.1, For::Staff)));
        }
        Object::Event(event) => {
            let state = app.cluster.state();
            // Changes from before rules 9 lack the field, so the feed has always shown the current number.
            let intervals = state.event(event.id).and_then(|current| *current.intervals);
            data.event = Some(events::view(event, intervals, &state));
        }
        Object::Showtime(showtime) => {
            data.showtime = Some(showtimes::view(&app.cluster.state(), showtime, true, app.now_ms()));
        }
        Object::Entry(then) => {
            let state = app.cluster.state();
            data.waitlist_entry = Some(waitlist::view(app, &state, &state.personalized_entry(then), true));
        }
        Object::DeletedOrder(_)
        | Object::DeletedEvent(_)
        | Object::DeletedShowtime(_)
        | Object::DeletedEntry(_)
        | Object::Webhook(_) => {}
    }
    data
}

/// These views borrow from what is looked up for them.
fn value(view: &impl Serialize) -> Option<Value> {
    serde_json::to_value(view).ok()
}

/// As it is now, if the seating plan that it had then is gone.
fn order(app: &App, then: &Order) -> Option<Value> {
    let (order, houses) = {
        let state = app.cluster.state();
        let housed = |order: Order| orders::houses(&state, &order).map(|houses| (order, houses));
        housed(state.personalized_order(then)).or_else(|| housed(Order::clone(state.order(then.id)?)))?
    };
    value(&orders::view(app, &order, &houses, For::Staff))
}

/// With the seat that it has now, if its showtime has moved to another seating plan.
fn ticket(state: &State, of: &TicketOf) -> Option<Value> {
    let order = state.order(of.order)?;
    let now = order.ticket(of.ticket.id)?;
    let mut ticket = of.ticket.with_holder_of(now);
    if order.parts.get(usize::from(now.part))?.places.plan != of.plan {
        ticket.place = now.place;
    }
    value(&tickets::view(order, &orders::houses(state, order)?, &ticket)?)
}
