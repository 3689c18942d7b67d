//! Undoes a merge together with what was booked and spent meanwhile, and lists a customer's merges.

use std::cmp::Reverse;
use std::sync::Arc;

use axum::extract::State as AxumState;
use booking::State;
use booking::command::UndoMerge;
use booking::customers::Customer;
use booking::customers::separating::{Booking, BookingId, SpentCredit};
use booking::ids::{CustomerId, OrderId};
use booking::selling::orders::BookingReference;
use documents::showtime_view::ShowtimeView;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::view::ProfileJson;
use super::{find, profile};
use crate::app::App;
use crate::http::problem::Problem;
use crate::http::read_request::Id;
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;
use crate::json::money::MoneyJson;
use crate::json::places;
use crate::json::time::Time;

#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = MergeAction)]
enum ActionJson {
    Merged,
    Separated,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = MergeStep)]
pub(super) struct MergeStepJson {
    at: Time,
    action: ActionJson,
    #[schema(value_type = String)]
    other: CustomerId,
    /// Absent if the other customer has no name, or has been erased.
    #[serde(skip_serializing_if = "Option::is_none")]
    name: Option<String>,
}

impl MergeStepJson {
    /// `records` are those of one customer, its own first.
    pub(super) fn of_records(state: &State, records: &[&Arc<Customer>]) -> Vec<Self> {
        let step = |at_ms, action, other| {
            let name = state.customer_record(other).map(|record| record.details.name.to_string());
            Self { at: Time(at_ms), action, other, name: name.filter(|name| !name.is_empty()) }
        };
        let undone = records.iter().take(1).flat_map(|own| own.maintenance.undone_merges.iter().flatten());
        let undone = undone.flat_map(|one| {
            [(one.merged_at_ms, ActionJson::Merged), (one.undone_at_ms, ActionJson::Separated)]
                .map(|(at_ms, action)| step(at_ms, action, one.other))
        });
        let standing = records.iter().filter_map(|record| {
            record.maintenance.merged.as_ref().map(|merge| step(merge.at_ms, ActionJson::Merged, record.id))
        });
        let mut steps: Vec<Self> = undone.chain(standing).collect();
        steps.reverse();
        steps.sort_by_key(|step| Reverse(step.at.0));
        steps
    }
}

#[derive(Debug, Default, Deserialize, ToSchema)]
#[serde(deny_unknown_fields, default)]
pub(crate) struct UndoMergeBody {
    /// IDs of orders and reservations since the merge that are to go to the other of the two people.
    #[serde(rename = "move")]
    moved: Vec<String>,
    /// Whether bookings lose the name, e-mail address and phone number of the other person.
    correct_contacts: bool,
    /// Whether credit goes back that an order of the other person has spent. That order then has it as `unpaid`.
    restore_credit: bool,
}

/// `customer` and `other` are the two in the path.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = MergeSide)]
enum SideJson {
    Customer,
    Other,
}

impl SideJson {
    fn of(id: CustomerId, command: &UndoMerge) -> Self {
        if id == command.other { Self::Other } else { Self::Customer }
    }
}

#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = BookingKind)]
enum KindJson {
    Order,
    Reservation,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = BookingSinceMerge)]
struct BookingJson {
    id: String,
    kind: KindJson,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    booking_reference: Option<BookingReference>,
    /// Of its first showtime; empty for the purchase of a gift voucher.
    title: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    starts_at: Option<Time>,
    #[serde(skip_serializing_if = "Option::is_none")]
    zone: Option<String>,
    made_at: Time,
    total: MoneyJson,
    /// Who has it afterwards.
    owner: SideJson,
    email: String,
    /// Whether it has the other person's name, e-mail address or phone number.
    wrong_contact: bool,
    /// What `correct_contacts` gives it; may be empty.
    right_email: String,
    right_phone: String,
}

impl BookingJson {
    fn new(state: &State, command: &UndoMerge, booking: &Booking) -> Option<Self> {
        let (id, kind, booking_reference, showtime, total) = match booking.id {
            BookingId::Order(id) => {
                let order = state.order(id)?;
                let showtime = order.parts.first().map(|part| part.showtime);
                (id.to_string(), KindJson::Order, Some(order.booking_reference()), showtime, order.total.into())
            }
            BookingId::Reservation(id) => {
                let hold = state.hold(id)?;
                (id.to_string(), KindJson::Reservation, None, Some(hold.showtime), places::total(&hold.places))
            }
        };
        let view = showtime.and_then(|id| ShowtimeView::current(state, id));
        Some(Self {
            id,
            kind,
            booking_reference,
            title: view.as_ref().map_or_default(|view| view.title().to_owned()),
            starts_at: view.as_ref().map(|view| Time(view.showtime.details.starts_at_ms)),
            zone: view.as_ref().map(|view| view.showtime.details.zone.to_string()),
            made_at: Time(booking.made_at_ms),
            total,
            owner: SideJson::of(booking.owner, command),
            email: booking.buyer.email.to_string(),
            wrong_contact: booking.buyer != booking.right_buyer,
            right_email: booking.right_buyer.email.to_string(),
            right_phone: booking.right_buyer.phone.as_deref().unwrap_or_default().to_owned(),
        })
    }
}

/// Credit that an order of the other person has spent since the merge.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = CreditSpentSinceMerge)]
struct SpentJson {
    #[schema(value_type = String)]
    order: OrderId,
    #[schema(value_type = String)]
    booking_reference: BookingReference,
    amount: MoneyJson,
    /// Whose credit it was.
    owner: SideJson,
}

impl SpentJson {
    fn new(state: &State, command: &UndoMerge, spent: &SpentCredit) -> Option<Self> {
        let order = state.order(spent.order)?;
        let (amount, owner) = (MoneyJson::new(spent.amount, order.total.currency), SideJson::of(spent.owner, command));
        Some(Self { order: order.id, booking_reference: order.booking_reference(), amount, owner })
    }
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = UndoMergePreview)]
struct PreviewJson {
    /// Made since the merge, oldest first.
    bookings: Vec<BookingJson>,
    credit: Vec<SpentJson>,
}

async fn command(app: &App, request: &WriteRequest, id: CustomerId, other: CustomerId) -> Result<UndoMerge, Problem> {
    let Customer { id, organization, .. } = *find(app, &request.caller, id).await?;
    let UndoMergeBody { moved, correct_contacts, restore_credit } = request.json()?;
    let (mut moved_orders, mut moved_reservations) = (Vec::new(), Vec::new());
    for (nth, text) in moved.iter().enumerate() {
        let unknown = |_| Problem::malformed("body", &format!("/move/{nth}"), "expected the ID of an order or a hold");
        match text.parse() {
            Ok(order) => moved_orders.push(order),
            Err(_) => moved_reservations.push(text.parse().map_err(unknown)?),
        }
    }
    let (corrects_contacts, restores_credit) = (correct_contacts, restore_credit);
    Ok(UndoMerge { organization, id, other, moved_orders, moved_reservations, corrects_contacts, restores_credit })
}

#[utoipa::path(post, path = "/api/v1/customers/{customer}/merges/{other}/undo/preview", tag = "Customers",
    summary = "See what was booked and spent since a merge", description = "Changes nothing.",
    request_body = UndoMergeBody, responses((status = 200, description = "What can be corrected", body = PreviewJson)))]
pub(crate) async fn preview(
    AxumState(app): AxumState<App>,
    Id((id, other)): Id<(CustomerId, CustomerId)>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let command = command(&app, &request, id, other).await?;
    // A copy, because the customer's orders may have to be read from the archive.
    let (index, state) = (app.cluster.applied(), State::clone(&app.cluster.state()));
    let plan = state.plan_separation(&command).map_err(|rejection| Problem::rejected(&rejection, None))?;
    let json = PreviewJson {
        bookings: plan.bookings.iter().filter_map(|booking| BookingJson::new(&state, &command, booking)).collect(),
        credit: plan.credit.iter().filter_map(|spent| SpentJson::new(&state, &command, spent)).collect(),
    };
    Ok(ApiResponse::ok(&json)?.at_index(index))
}

#[utoipa::path(post, path = "/api/v1/customers/{customer}/merges/{other}/undo", tag = "Customers",
    summary = "Undo a merge, and correct what was booked and spent since", request_body = UndoMergeBody,
    responses((status = 200, description = "The customer", body = ProfileJson)))]
pub(crate) async fn apply(
    AxumState(app): AxumState<App>,
    Id((id, other)): Id<(CustomerId, CustomerId)>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let command = command(&app, &request, id, other).await?;
    let (id, organization) = (command.id, command.organization);
    let written = app.write(&request, organization, command).await?;
    let (json, version) = profile(&app, &request.caller, id)?;
    Ok(written.ok(&json)?.version_and_body(version))
}
