//! `/api/v1/customers`: this file creates, reads and edits one.
//!
//! - `view`, `activity`: a customer as JSON, and its visits, usual seats and money
//! - `list`, `filter`, `export`, `indexes`: finding customers
//! - `bookings`, `merges`, `consents`, `import`, `settings`: the other changes that staff make
//! - `household`, `links`: people who share an address; replacing the links that they were e-mailed
//! - `account`, `personal_data`: what buyers see of their own records; everything about one person

pub(crate) mod account;
pub(crate) mod activity;
pub(crate) mod bookings;
mod called_off;
pub(crate) mod consents;
pub(crate) mod credit;
pub(crate) mod export;
mod filter;
pub(crate) mod household;
pub(crate) mod import;
pub(crate) mod indexes;
pub(crate) mod links;
pub(crate) mod list;
pub(crate) mod merges;
pub(crate) mod personal_data;
pub(crate) mod separating;
pub(crate) mod settings;
pub(crate) mod view;

use std::sync::Arc;

use axum::extract::State as AxumState;
use booking::command::{ChangeCustomer, CreateCustomer, CustomerChange};
use booking::customers::{Customer, CustomerDetails};
use booking::ids::{CustomerId, OrderId, OrganizationId};
use booking::{Payload, State};

use crate::app::App;
use crate::customers::view::{DetailsJson, ProfileJson};
use crate::http::caller::Caller;
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::{Consistency, Id, ReadRequest};
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;
use crate::http::{conditional, patch};

/// The id of a merged record leads to the customer that it is part of.
pub(crate) fn own(state: &State, organization: OrganizationId, id: CustomerId) -> Option<&Arc<Customer>> {
    state.customer(id).filter(|customer| customer.organization == organization)
}

pub(crate) async fn find(app: &App, caller: &Caller, id: CustomerId) -> Result<Arc<Customer>, Problem> {
    let organization = caller.authorized()?.organization;
    app.cluster.linearizable().await?;
    app.must_find(|state| own(state, organization, id).cloned()).await
}

fn profile(app: &App, caller: &Caller, id: CustomerId) -> Result<(ProfileJson, u64), Problem> {
    let (now_ms, state) = (app.now_ms(), State::clone(&app.cluster.state()));
    let customer = own(&state, caller.authorized()?.organization, id).ok_or_else(|| Kind::NotFound.problem())?;
    Ok((ProfileJson::new(&state, customer, caller.can_sell(customer.organization), now_ms), customer.version))
}

/// Proposes a change, and responds with the customer.
async fn change(
    app: &App,
    request: &WriteRequest,
    id: CustomerId,
    change: CustomerChange,
) -> Result<ApiResponse, Problem> {
    let Customer { id, organization, .. } = *find(app, &request.caller, id).await?;
    propose(app, request, id, ChangeCustomer { organization, id, change }).await
}

async fn propose(
    app: &App,
    request: &WriteRequest,
    id: CustomerId,
    command: impl Payload<Reply = ()>,
) -> Result<ApiResponse, Problem> {
    let if_match = conditional::expected_version(request.headers())?;
    let written = app.write(request, request.caller.authorized()?.organization, command).await;
    let written = written.map_err(|problem| problem.conflict_unless_conditional(if_match))?;
    let (json, version) = profile(app, &request.caller, id)?;
    Ok(written.ok(&json)?.version_and_body(version))
}

#[utoipa::path(post, path = "/api/v1/customers", tag = "Customers", summary = "Create a customer",
    description = "Orders and reservations create theirs by themselves. 409 if another has the number, or has an \
        e-mail address and is not in the `household`.",
    request_body = DetailsJson, responses((status = 201, description = "The customer", body = ProfileJson)))]
pub(crate) async fn create(AxumState(app): AxumState<App>, request: WriteRequest) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    app.must_have_memory()?;
    let details = request.json::<DetailsJson>()?.into_details(&CustomerDetails::default())?;
    let written = app.write(&request, organization, CreateCustomer { organization, details }).await?;
    let id = written.reply;
    let (json, version) = profile(&app, &request.caller, id)?;
    Ok(written.created(&json)?.version_and_body(version))
}

#[utoipa::path(get, path = "/api/v1/customers/{customer}", tag = "Customers", summary = "Get a customer",
    description = "The ID of a merged record returns the customer that it was merged into.",
    responses((status = 200, description = "The customer", body = ProfileJson)))]
pub(crate) async fn read(
    AxumState(app): AxumState<App>,
    Id(id): Id<CustomerId>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    app.read(request.consistency(Consistency::Linearizable)?).await?;
    let index = app.cluster.applied();
    let (json, version) = profile(&app, &request.caller, id)?;
    Ok(ApiResponse::ok(&json)?.at_index(index).version_and_body(version))
}

#[derive(Debug, serde::Deserialize)]
struct UpdateQuery {
    update_bookings: Option<bool>,
}

#[utoipa::path(patch, path = "/api/v1/customers/{customer}", tag = "Customers", summary = "Update a customer",
    description = "JSON merge patch. The customer's upcoming orders, reservations and waitlist entries get the new name, \
        e-mail address and phone number too. A booking for somebody else keeps that person's name, and an institution's \
        bookings keep their own phone number, and their own e-mail address unless the patch removes it. Removing an \
        address ends the links that went to it and sends new ones.",
    params(("update_bookings" = Option<bool>, Query, description = "False leaves the bookings and their links as they are")),
    request_body = DetailsJson,
    responses((status = 200, description = "The customer", body = ProfileJson)))]
pub(crate) async fn update(
    AxumState(app): AxumState<App>,
    Id(id): Id<CustomerId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let before = find(&app, &request.caller, id).await?;
    let details = patch::merge(&request, &DetailsJson::new(&before.details))?.into_details(&before.details)?;
    let expected = conditional::expected_version(request.headers())?.unwrap_or(before.version);
    let old = &before.details;
    let has_new_contact = details.name != old.name || details.emails != old.emails || details.phone != old.phone;
    if request.query::<UpdateQuery>()?.update_bookings.unwrap_or(has_new_contact) {
        return propose(&app, &request, id, bookings::command(&app, &before, expected, details)).await;
    }
    change(&app, &request, id, CustomerChange::Edit { expected, details }).await
}

#[utoipa::path(put, path = "/api/v1/customers/{customer}/orders/{order}", tag = "Customers",
    summary = "Link an order to a customer", description = "For a sale that was anonymous, or made for the wrong customer.",
    responses((status = 200, description = "The customer", body = ProfileJson)))]
pub(crate) async fn take_order(
    AxumState(app): AxumState<App>,
    Id((id, order)): Id<(CustomerId, OrderId)>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    request.no_body()?;
    change(&app, &request, id, CustomerChange::TakeOrder(order)).await
}
