//! What a change of a customer's details does to their upcoming bookings.

use axum::extract::State as AxumState;
use booking::State;
use booking::command::EditCustomerAndBookings;
use booking::customers::{Customer, CustomerDetails};
use booking::ids::CustomerId;
use booking::messages::contacts::ContactId;
use serde::Serialize;
use utoipa::ToSchema;

use super::view::DetailsJson;
use crate::app::App;
use crate::http::patch;
use crate::http::problem::Problem;
use crate::http::read_request::Id;
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;
use crate::messages::contacts::parse_phone;

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = UpdatedBookings)]
struct UpdatedJson {
    /// Those for a performance to come, and those on which money is owed either way.
    orders: usize,
    reservations: usize,
    waitlist_entries: usize,
}

/// Text messages follow the new number if it can get any, as when an order is corrected.
pub(super) fn command(
    app: &App,
    customer: &Customer,
    expected: u64,
    details: CustomerDetails,
) -> EditCustomerAndBookings {
    let state = State::clone(&app.cluster.state());
    let updates = state.booking_updates(customer, &details, app.now_ms());
    let sms_phone = |id: ContactId| {
        state.sms_phone(id)?;
        let showtime = match id {
            ContactId::Order(id) => state.order(id)?.parts.first().map(|part| part.showtime),
            ContactId::Entry(id) => Some(state.entry(id)?.showtime),
        };
        Some((id, parse_phone(app, &state, showtime, &details.phone, "/phone").ok()?))
    };
    let sms_phones = updates.with_new_phone().filter_map(sms_phone).collect();
    EditCustomerAndBookings { organization: customer.organization, id: customer.id, expected, details, sms_phones }
}

#[utoipa::path(post, path = "/api/v1/customers/{customer}/bookings/preview", tag = "Customers",
    summary = "Count the bookings that an update would change",
    description = "Takes the same patch as updating the customer, and changes nothing.",
    request_body = DetailsJson, responses((status = 200, description = "The numbers", body = UpdatedJson)))]
pub(crate) async fn preview(
    AxumState(app): AxumState<App>,
    Id(id): Id<CustomerId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let before = super::find(&app, &request.caller, id).await?;
    let details = patch::merge(&request, &DetailsJson::new(&before.details))?.into_details(&before.details)?;
    let state = State::clone(&app.cluster.state());
    let updates = state.booking_updates(&before, &details, app.now_ms());
    ApiResponse::ok(&UpdatedJson {
        orders: updates.orders.len(),
        reservations: updates.reservations.len(),
        waitlist_entries: updates.entries.len(),
    })
}
