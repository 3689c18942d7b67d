//! `/api/v1/packages`: showtimes that are sold together, which the pages call subscriptions or passes.
//!
//! - `mod`: creating, changing and listing them
//! - `view`: a package as JSON
//! - `seats`, `holds`: the seats that are free on every date, and holding them
//! - `season_tickets`, `evenings`: what subscribers have
//! - `cancellation`: ending a continuing subscription

mod evenings;
pub(crate) mod holds;
pub(crate) mod season_tickets;
pub(crate) mod seats;
pub(crate) mod view;

use std::collections::BTreeMap;
use std::sync::Arc;

use axum::extract::State as AxumState;
use booking::State;
use booking::command::{CreatePackage, DeletePackage, UpdatePackage};
use booking::ids::{EventId, OrganizationId, PackageId, ShowtimeId};
use booking::selling::packages::{Package, PackageDetails, PackagePrice, PackageState};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::app::App;
use crate::catalogue::booked::{Booked, BookingHeader};
use crate::http::caller::Caller;
use crate::http::pagination::Page;
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::{Consistency, Id, ReadRequest};
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;
use crate::http::{conditional, patch};
use crate::json::money::MoneyJson;
use crate::json::presales::PresaleJson;
use crate::json::time::Time;
use crate::selling::exchanges::rule::ExchangeRuleJson;
use view::{PackageJson, view};

#[derive(Debug, Clone, Copy, Default, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = PackageState)]
enum StateJson {
    #[default]
    Draft,
    OnSale,
    Closed,
}

impl From<PackageState> for StateJson {
    fn from(state: PackageState) -> Self {
        match state {
            PackageState::Draft => Self::Draft,
            PackageState::OnSale => Self::OnSale,
            PackageState::Closed => Self::Closed,
        }
    }
}

/// What one seat costs for all showtimes, including all fees.
#[derive(Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = NewPackagePrice)]
struct PriceBody {
    /// The ID of a price tier of the showtimes. At a showtime that lacks it, the tier with the same name or categories
    /// stands in, or else its only tier.
    #[schema(value_type = String)]
    tier: Box<str>,
    /// By default the tier's default type.
    #[schema(value_type = Option<String>)]
    ticket_type: Option<Box<str>>,
    /// Makes a ticket type that the showtimes do not have the package's own.
    #[serde(default)]
    #[schema(value_type = String, max_length = 64)]
    name: Box<str>,
    price: MoneyJson,
}

#[derive(Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = NewPackage)]
pub(crate) struct PackageBody {
    #[schema(value_type = String, max_length = 200)]
    name: Box<str>,
    #[serde(default)]
    #[schema(value_type = String, max_length = 2_000)]
    description: Box<str>,
    #[schema(value_type = Vec<String>, min_items = 2, max_items = 60)]
    showtimes: Vec<ShowtimeId>,
    #[schema(min_items = 1, max_items = 200)]
    prices: Vec<PriceBody>,
    /// How a price is split over the showtimes, by their IDs. By default in proportion to their single prices.
    #[serde(default)]
    #[schema(value_type = BTreeMap<String, u32>)]
    weights: BTreeMap<ShowtimeId, u32>,
    #[serde(default)]
    state: StateJson,
    on_sale_from: Option<Time>,
    on_sale_until: Option<Time>,
    /// Who can buy before `on_sale_from`, and from when.
    #[serde(default)]
    #[schema(max_items = 20)]
    presales: Vec<PresaleJson>,
    /// Counted for each season ticket. By default, the rule of each evening's event applies.
    exchanges: Option<ExchangeRuleJson>,
    /// Whether subscribers can return evenings for resale. By default they can, but not the holders of a pass.
    #[schema(nullable = false)]
    resale: Option<bool>,
    /// Whether it is renewed on invoice each season until the subscriber cancels. Invoices must be set up.
    #[serde(default)]
    continuing: bool,
    /// A pass is for showtimes of one event. That event's questions are asked once for each pass: answer them for any
    /// one of its tickets. By default, a package of one event is a pass unless it is `continuing`.
    #[schema(nullable = false)]
    pass: Option<bool>,
}

impl PackageBody {
    fn new(state: &State, details: &PackageDetails) -> Self {
        let price = |one: &PackagePrice| PriceBody {
            tier: one.tier.clone(),
            ticket_type: one.ticket_type.clone(),
            name: one.name.clone(),
            price: MoneyJson::new(one.price, details.currency),
        };
        Self {
            name: details.name.clone(),
            description: details.description.clone(),
            showtimes: details.showtimes.clone(),
            prices: details.prices.iter().map(price).collect(),
            weights: details.weights.clone(),
            state: details.state.into(),
            on_sale_from: details.on_sale_from_ms.map(Time),
            on_sale_until: details.on_sale_until_ms.map(Time),
            presales: PresaleJson::all(state, &details.presales),
            exchanges: details.exchanges.map(Into::into),
            resale: Some(details.allows_resale),
            pass: Some(details.is_pass.is_some()),
            continuing: details.is_continuing,
        }
    }

    fn into_details(self, state: &State) -> Result<PackageDetails, Problem> {
        let invalid = |detail: &'static str| Kind::RuleViolated.detail(detail).with("pointer", "/prices");
        let currency = self.prices.first().ok_or_else(|| invalid("a package needs at least one price"))?.price.currency;
        if self.prices.iter().any(|one| one.price.currency != currency) {
            return Err(invalid("all prices must have the same currency"));
        }
        let price = |one: PriceBody| PackagePrice {
            tier: one.tier,
            ticket_type: one.ticket_type.filter(|id| !id.is_empty()),
            name: one.name.trim().into(),
            price: one.price.amount,
        };
        let mut details = PackageDetails {
            name: self.name.trim().into(),
            description: self.description,
            showtimes: self.showtimes,
            weights: self.weights,
            currency,
            prices: self.prices.into_iter().map(price).collect(),
            state: match self.state {
                StateJson::Draft => PackageState::Draft,
                StateJson::OnSale => PackageState::OnSale,
                StateJson::Closed => PackageState::Closed,
            },
            on_sale_from_ms: self.on_sale_from.map(|time| time.0),
            on_sale_until_ms: self.on_sale_until.map(|time| time.0),
            exchanges: self.exchanges.map(Into::into),
            allows_resale: true,
            is_pass: booking::Added(None),
            is_continuing: self.continuing,
            presales: PresaleJson::parse(&self.presales)?,
        };
        let is_pass = self.pass.unwrap_or_else(|| details.can_be_pass(state));
        *details.is_pass = is_pass.then_some(());
        details.allows_resale = self.resale.unwrap_or(!is_pass);
        Ok(details)
    }
}

/// Only its own staff see a draft.
fn visible<'a>(state: &'a State, caller: &Caller, id: PackageId) -> Option<&'a Arc<Package>> {
    state
        .package(id)
        .filter(|one| one.details.state != PackageState::Draft || caller.can_see_unpublished(one.organization))
}

#[utoipa::path(post, path = "/api/v1/packages", tag = "Packages", summary = "Create a package",
    description = "Up to 60 showtimes that are sold together, with the same seat at each. To go on sale, their events \
        must be published and they must not be drafts, but their own sales may open later.", request_body = PackageBody,
    responses((status = 201, description = "The package", body = PackageJson)))]
pub(crate) async fn create(AxumState(app): AxumState<App>, request: WriteRequest) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    app.must_have_memory()?;
    // Its showtimes may have just been created through another node.
    app.cluster.linearizable().await?;
    let details = request.json::<PackageBody>()?.into_details(&app.cluster.state())?;
    let command = CreatePackage { id: app.mint(PackageId::mint), organization, details };
    let written = app.write(&request, organization, command).await?;
    let state = app.cluster.state();
    Ok(written.created(&view(&state, &written.reply, true, app.now_ms()))?.version(written.reply.version))
}

#[utoipa::path(post, path = "/api/v1/packages/preview", tag = "Packages", summary = "Preview a package",
    description = "Checks it and works out its shares, without storing anything.", request_body = PackageBody,
    responses((status = 200, description = "The package as it would be", body = PackageJson)))]
pub(crate) async fn preview(AxumState(app): AxumState<App>, request: WriteRequest) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    let details = request.json::<PackageBody>()?.into_details(&app.cluster.state())?;
    let package = Package { id: PackageId::default(), organization, details, version: 0 };
    let state = app.read(Consistency::Linearizable).await?;
    package.check(&state).map_err(|rejection| Problem::rejected(&rejection, None))?;
    state.ok(&view(&state, &package, true, app.now_ms()))
}

#[derive(Debug, Deserialize)]
struct ListFilter {
    organization: Option<OrganizationId>,
    event: Option<EventId>,
}

#[utoipa::path(get, path = "/api/v1/packages", tag = "Packages", summary = "List packages",
    description = "Those that are on sale or will be. Staff who name no `organization` get all of their own instead, \
        drafts too. Oldest first.",
    params(("organization" = Option<String>, Query, description = "Only of this organization"),
        ("event" = Option<String>, Query, description = "Only with a showtime of this event")),
    responses((status = 200, description = "A page of packages", body = Page<PackageJson>)))]
pub(crate) async fn list(AxumState(app): AxumState<App>, request: ReadRequest) -> Result<ApiResponse, Problem> {
    let (query, ListFilter { organization: named, event }) = request.list()?;
    let own = request.caller.organization().filter(|own| named.is_none() && request.caller.can_see_unpublished(*own));
    let (limit, after, now_ms) = (query.limit()?, query.after::<PackageId>()?, app.now_ms());
    let state = app.read(query.consistency.unwrap_or(Consistency::Local)).await?;
    let has_event = |package: &Package| {
        let mut showtimes = package.details.showtimes.iter().filter_map(|id| state.showtime(*id));
        event.is_none_or(|event| showtimes.any(|showtime| showtime.event == event))
    };
    let all = state.packages().filter(|package| {
        after.is_none_or(|after| package.id > after)
            && named.or(own).is_none_or(|organization| package.organization == organization)
            && has_event(package)
            && (own.is_some() || view::is_offered(&state, package, now_ms))
    });
    let json = |package: &Arc<Package>| view(&state, package, own.is_some(), now_ms);
    Ok(state.ok(&crate::http::pagination::page(all, limit, |package| package.id, json))?.with_body_etag())
}

#[utoipa::path(get, path = "/api/v1/packages/{package}", tag = "Packages", summary = "Get a package",
    params(BookingHeader), responses((status = 200, description = "The package", body = PackageJson)))]
pub(crate) async fn read(
    AxumState(app): AxumState<App>,
    Id(id): Id<PackageId>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    let state = app.read(request.consistency(Consistency::Local)?).await?;
    let booked = || state.package(id).filter(|_| Booked::new(&app, &state, &request).has_package(id));
    let package = visible(&state, &request.caller, id).or_else(booked).ok_or_else(|| Kind::NotFound.problem())?;
    let is_staff = request.caller.can_see_unpublished(package.organization);
    Ok(state.ok(&view(&state, package, is_staff, app.now_ms()))?.version_and_body(package.version))
}

#[utoipa::path(patch, path = "/api/v1/packages/{package}", tag = "Packages", summary = "Update a package",
    description = "JSON merge patch. What has been held or sold keeps its price. `showtimes` cannot change once the \
        package has holds or season tickets.", request_body = PackageBody,
    responses((status = 200, description = "The package", body = PackageJson)))]
pub(crate) async fn update(
    AxumState(app): AxumState<App>,
    Id(id): Id<PackageId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    app.cluster.linearizable().await?;
    let package =
        app.must_find(|state| state.package(id).filter(|one| one.organization == organization).cloned()).await?;
    let current = PackageBody::new(&app.cluster.state(), &package.details);
    let details = patch::merge(&request, &current)?.into_details(&app.cluster.state())?;
    let if_match = conditional::expected_version(request.headers())?;
    let command = UpdatePackage { id, organization, expected: if_match.unwrap_or(package.version), details };
    let written = app.write(&request, organization, command).await;
    let written = written.map_err(|problem| problem.conflict_unless_conditional(if_match))?;
    let state = app.cluster.state();
    Ok(written.ok(&view(&state, &written.reply, true, app.now_ms()))?.version(written.reply.version))
}

#[utoipa::path(delete, path = "/api/v1/packages/{package}", tag = "Packages", summary = "Delete a package",
    description = "Only while it has neither holds nor season tickets.",
    responses((status = 204, description = "Deleted")))]
pub(crate) async fn delete(
    AxumState(app): AxumState<App>,
    Id(id): Id<PackageId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    request.no_body()?;
    Ok(app.commit(&request, organization, DeletePackage { id, organization }).await?.no_content())
}
