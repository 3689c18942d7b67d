//! `/api/v1/showtimes/{showtime}/calls`: whom to ring about a showtime that has been cancelled, postponed or moved, and
//! what its buyers have chosen.

use std::collections::BTreeMap;

use axum::extract::State as AxumState;
use booking::State;
use booking::command::SetRung;
use booking::ids::{CustomerId, OrganizationId, ShowtimeId};
use booking::messages::contacts::Channel;
use booking::messages::{DeliveryStatus, NO_LONGER_RELEVANT};
use booking::selling::calls::Party;
use booking::selling::calls::list::{Callee, Outcome};
use booking::selling::orders::{BookingReference, Order};
use documents::format::Formatter;
use documents::showtime_view::ShowtimeView;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::app::App;
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::{Consistency, Id, ReadRequest};
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;
use crate::json::people;
use crate::json::time::Time;
use crate::selling::door::authorize_door;

/// `to_ring`: Usher cannot e-mail them. `no_contact`: nor is there a number or an address for staff. `by_email`: they
/// have an address that the mail server has not refused. `has_chosen`: they have decided about all their tickets.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = CallStatus)]
enum StatusJson {
    ToRing,
    NoContact,
    Rung,
    ByEmail,
    HasChosen,
}

/// `automatic`: refunded or credited with the whole showtime, without the buyer having chosen.
#[derive(Debug, Clone, Copy, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = TicketOutcome)]
enum OutcomeJson {
    Undecided,
    Exchanged,
    Credit,
    Refunded,
    Donated,
    Automatic,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = OutcomeCount)]
pub(crate) struct OutcomeCountJson {
    outcome: OutcomeJson,
    /// An order whose tickets went different ways counts with each.
    orders: u32,
    tickets: u32,
}

impl OutcomeCountJson {
    /// Adds up the tickets of several orders.
    pub(crate) fn sum<'a>(orders: impl IntoIterator<Item = &'a BTreeMap<Outcome, u32>>) -> Vec<Self> {
        let mut sums: BTreeMap<Outcome, (u32, u32)> = BTreeMap::new();
        for (outcome, tickets) in orders.into_iter().flatten() {
            let sum = sums.entry(*outcome).or_default();
            *sum = (sum.0 + 1, sum.1 + tickets);
        }
        let json = |outcome| match outcome {
            Outcome::Undecided => OutcomeJson::Undecided,
            Outcome::Exchanged => OutcomeJson::Exchanged,
            Outcome::Credit => OutcomeJson::Credit,
            Outcome::Refunded => OutcomeJson::Refunded,
            Outcome::Donated => OutcomeJson::Donated,
            Outcome::Automatic => OutcomeJson::Automatic,
        };
        sums.into_iter().map(|(outcome, (orders, tickets))| Self { outcome: json(outcome), orders, tickets }).collect()
    }
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Call)]
pub(crate) struct CallJson {
    /// The ID of the order, or of the reservation's hold.
    id: String,
    /// Absent for a reservation.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    booking_reference: Option<BookingReference>,
    status: StatusJson,
    name: String,
    /// The customer's present number, and the booking's if that is another.
    phones: Vec<String>,
    email: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    customer: Option<CustomerId>,
    note: String,
    places: u32,
    /// Their places in their own language, if those have changed.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    new_places: Vec<String>,
    /// Empty for a reservation.
    outcomes: Vec<OutcomeCountJson>,
    #[serde(skip_serializing_if = "Option::is_none")]
    rung_at: Option<Time>,
    #[serde(skip_serializing_if = "Option::is_none")]
    rung_by: Option<String>,
}

/// Whether the latest e-mail to an order's buyer could not be sent.
fn was_refused(state: &State, order: &Order) -> bool {
    let mut own =
        state.messages_of_order(order.id).filter(|message| message.to.eq_ignore_ascii_case(&order.buyer.email));
    let latest = own.next_back().map(|message| &message.delivery);
    matches!(latest, Some(DeliveryStatus::Failed { reason, .. }) if &**reason != NO_LONGER_RELEVANT)
}

fn new_places(state: &State, callee: &Callee<'_>) -> Option<Vec<String>> {
    let view = ShowtimeView::current(state, callee.new_places.first().map(|_| callee.showtime)?)?;
    let formatter = Formatter::for_language(callee.buyer.language.as_deref());
    Some(formatter.format_places(&view, callee.new_places.iter().copied()))
}

impl CallJson {
    pub(crate) fn new(state: &State, callee: &Callee<'_>, sends_email: bool) -> Self {
        let (buyer, record) = (callee.buyer, callee.customer.and_then(|id| state.customer(id)));
        let known = record.map(|record| &*record.details.phone).into_iter().chain(buyer.phone.as_deref());
        let mut phones: Vec<String> = known.filter(|phone| !phone.is_empty()).map(str::to_owned).collect();
        phones.dedup_by_key(|phone| booking::customers::phone_numbers(phone));
        let status = match (buyer.email.is_empty(), phones.is_empty()) {
            _ if callee.rung.is_some() => StatusJson::Rung,
            _ if callee.has_chosen() => StatusJson::HasChosen,
            (false, _) if sends_email && !callee.order.is_some_and(|order| was_refused(state, order)) => {
                StatusJson::ByEmail
            }
            (true, true) => StatusJson::NoContact,
            (false, _) | (true, false) => StatusJson::ToRing,
        };
        Self {
            id: match callee.party {
                Party::Order(id) => id.to_string(),
                Party::Reservation(id) => id.to_string(),
            },
            booking_reference: callee.order.map(Order::booking_reference),
            status,
            name: record.filter(|_| buyer.name.is_empty()).map_or(&buyer.name, |one| &one.details.name).to_string(),
            phones,
            email: buyer.email.to_string(),
            customer: callee.customer,
            note: callee.note.to_owned(),
            places: callee.places,
            new_places: new_places(state, callee).unwrap_or_default(),
            outcomes: OutcomeCountJson::sum([&callee.outcomes]),
            rung_at: callee.rung.map(|rung| Time(rung.at_ms)),
            rung_by: callee.rung.and_then(|rung| state.actor_name(rung.by)).map(str::to_owned),
        }
    }
}

/// The number of orders and reservations with each status.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = CallCounts)]
struct CountsJson {
    to_ring: usize,
    no_contact: usize,
    rung: usize,
    by_email: usize,
    has_chosen: usize,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = CallList)]
struct ListJson {
    /// When the showtime was last cancelled, postponed, moved or brought back, or somebody's places changed. Without
    /// it, the list is empty.
    changed_at: Option<Time>,
    counts: CountsJson,
    /// What has become of the tickets that were valid then.
    outcomes: Vec<OutcomeCountJson>,
    /// Everybody who had places then, by surname.
    items: Vec<CallJson>,
}

fn call_list(state: &State, id: ShowtimeId, sends_email: bool) -> Option<ListJson> {
    let showtime = state.showtime(id)?;
    let callees = state.call_list(showtime);
    let mut items: Vec<_> = callees.iter().map(|callee| CallJson::new(state, callee, sends_email)).collect();
    people::sort_by_surname(state, showtime.organization, &mut items, |call| &call.name);
    let count = |status| items.iter().filter(|call| call.status == status).count();
    Some(ListJson {
        changed_at: showtime.schedule_changed_at_ms().max(state.places_changed_at_ms(id)).map(Time),
        counts: CountsJson {
            to_ring: count(StatusJson::ToRing),
            no_contact: count(StatusJson::NoContact),
            rung: count(StatusJson::Rung),
            by_email: count(StatusJson::ByEmail),
            has_chosen: count(StatusJson::HasChosen),
        },
        outcomes: OutcomeCountJson::sum(callees.iter().map(|callee| &callee.outcomes)),
        items,
    })
}

/// Fails while a showtime has people to ring. A showtime with orders is never deleted, so they are not looked at.
pub(crate) fn check_all_rung(app: &App, organization: OrganizationId, id: ShowtimeId) -> Result<(), Problem> {
    let state = app.cluster.state();
    let is_own = state.showtime(id).is_some_and(|showtime| showtime.organization == organization);
    let is_unused = is_own && state.orders_of_showtime(id).next().is_none();
    let list = is_unused.then(|| call_list(&state, id, app.config.sends(&state, Channel::Email))).flatten();
    if list.is_some_and(|list| list.counts.to_ring > 0) {
        return Err(Kind::Conflict
            .detail("people who had reserved still have to be rung: tick them off first")
            .with_reason("calls-outstanding"));
    }
    Ok(())
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct CallsQuery {
    #[serde(default)]
    counts_only: bool,
    consistency: Option<Consistency>,
}

#[utoipa::path(get, path = "/api/v1/showtimes/{showtime}/calls", tag = "Desk and books",
    summary = "List whom to ring about a change of date or places",
    description = "Reservations that a cancellation has ended stay on the list until 30 days after the showtime.",
    params(("counts_only" = Option<bool>, Query, description = "Leave `items` empty")),
    responses((status = 200, description = "The list", body = ListJson)))]
pub(crate) async fn list(
    AxumState(app): AxumState<App>,
    Id(id): Id<ShowtimeId>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    let query: CallsQuery = request.query()?;
    authorize_door(&app, &request.caller, id).await?;
    app.read(query.consistency.unwrap_or(Consistency::Linearizable)).await?;
    let copy = app.cluster.detach();
    let (index, sends_email) = (copy.index(), app.config.sends(copy.state(), Channel::Email));
    let list = Box::pin(app.selling.order_pool.run(move || call_list(copy.state(), id, sends_email))).await?;
    let mut list = list.ok_or_else(|| Kind::NotFound.problem())?;
    list.items.retain(|_| !query.counts_only);
    Ok(ApiResponse::ok(&list)?.at_index(index).with_body_etag())
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct CallBody {
    rung: bool,
}

#[utoipa::path(put, path = "/api/v1/showtimes/{showtime}/calls/{call}", tag = "Desk and books",
    summary = "Tick somebody off the list to ring",
    description = "Or undo that. All ticks are removed when the showtime's date or state changes again.",
    request_body = CallBody, responses((status = 204, description = "Saved")))]
pub(crate) async fn tick(
    AxumState(app): AxumState<App>,
    Id((showtime, id)): Id<(ShowtimeId, String)>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    let party = id.parse().map(Party::Order).or_else(|_| id.parse().map(Party::Reservation));
    let (party, is_rung) = (party.map_err(|_| Kind::NotFound.problem())?, request.json::<CallBody>()?.rung);
    Ok(app.commit(&request, organization, SetRung { organization, showtime, party, is_rung }).await?.no_content())
}
