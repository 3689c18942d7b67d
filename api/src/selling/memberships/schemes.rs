//! `/api/v1/membership-schemes`: what customers can join, and what staff can grant.

use std::sync::Arc;

use axum::extract::State as AxumState;
use booking::Added;
use booking::catalogue::prices::Per;
use booking::command::SetScheme;
use booking::finance::money::Money;
use booking::ids::{EventId, OrganizationId, SchemeId};
use booking::selling::memberships::schemes::{Benefits, Scheme, SchemeDetails};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::app::App;
use crate::http::pagination::{self, OrganizationFilter, Page};
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::{Consistency, Id, ReadRequest};
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;
use crate::http::{conditional, patch};
use crate::json::money::MoneyJson;
use crate::json::prices::vat_rate_required;
use crate::json::yes;
use crate::selling::promo_codes::DiscountJson;

const fn twelve_months() -> u16 {
    12
}

const fn two_tickets() -> u32 {
    2
}

#[derive(Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = NewMembershipScheme)]
pub(crate) struct SchemeBody {
    #[schema(value_type = String, max_length = 200)]
    name: Box<str>,
    #[serde(default)]
    #[schema(value_type = String, max_length = 2_000)]
    description: Box<str>,
    /// Including VAT. Without a price, only staff can grant it.
    price: Option<MoneyJson>,
    /// In basis points; 0 for none. Required with a `price`, except to leave a scheme from before 0.7.0 without one.
    #[serde(default, deserialize_with = "patch::given", skip_serializing_if = "Option::is_none")]
    #[schema(value_type = u32, required = false, maximum = 10_000)]
    vat_rate: Option<u32>,
    /// How long a membership lasts; by default 12.
    #[serde(default = "twelve_months")]
    #[schema(minimum = 1, maximum = 1_200)]
    months: u16,
    /// For each ticket.
    discount: Option<DiscountJson>,
    /// The events at which the discount does not count.
    #[serde(default)]
    #[schema(value_type = Vec<String>, max_items = 2_000)]
    excluded_events: Vec<EventId>,
    /// The IDs of hidden ticket types that members can have.
    #[serde(default)]
    #[schema(value_type = Vec<String>, max_items = 50)]
    ticket_types: Vec<Box<str>>,
    /// How many tickets for one showtime can have the discount or a hidden type; by default 2.
    #[serde(default = "two_tickets")]
    #[schema(minimum = 1, maximum = 100)]
    tickets_per_performance: u32,
    /// Makes it a visit card: only this many tickets in all can have the discount or a hidden type. A refunded one
    /// returns. A card keeps the number that it was bought with, and starts at once, beside any earlier card.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 1, maximum = 10_000)]
    tickets_in_all: Option<u32>,
    /// Whether a member's tickets and order have no fees.
    #[serde(default)]
    waives_fees: bool,
    /// Whether the dearest of two or more tickets for a showtime is free.
    #[serde(default)]
    free_companion: bool,
    /// False stops sales to customers. Members keep their benefits, and staff can still sell it.
    #[serde(default = "yes")]
    offered: bool,
}

impl SchemeBody {
    fn new(details: SchemeDetails) -> Self {
        let SchemeDetails {
            name,
            description,
            price,
            vat_rate,
            zero_vat_chosen,
            months,
            benefits,
            is_offered: offered,
        } = details;
        Self {
            name,
            description,
            price: price.map(Into::into),
            vat_rate: (vat_rate > 0 || zero_vat_chosen.is_some()).then_some(vat_rate),
            months,
            discount: benefits.discount.map(|discount| DiscountJson::new(discount, Per::Ticket)),
            excluded_events: benefits.excluded_events,
            ticket_types: benefits.ticket_types,
            tickets_per_performance: benefits.tickets_per_showtime,
            tickets_in_all: *benefits.tickets_in_all,
            waives_fees: benefits.waives_fees,
            free_companion: benefits.has_free_companion,
            offered,
        }
    }

    fn lacks_vat_rate(&self) -> bool {
        self.price.is_some() && self.vat_rate.is_none()
    }

    fn into_details(self, before: Option<&Self>) -> Result<SchemeDetails, Problem> {
        if self.lacks_vat_rate() && !before.is_some_and(Self::lacks_vat_rate) {
            return Err(vat_rate_required());
        }
        let discount = self.discount.map(DiscountJson::parse).transpose()?;
        if discount.is_some_and(|(_, per)| per != Per::Ticket) {
            return Err(Kind::RuleViolated
                .detail("a member's discount is for each ticket")
                .with("pointer", "/discount/per"));
        }
        Ok(SchemeDetails {
            name: self.name.trim().into(),
            description: self.description,
            price: self.price.map(|MoneyJson { amount, currency }| Money { amount, currency }),
            vat_rate: self.vat_rate.unwrap_or(0),
            zero_vat_chosen: Added((self.vat_rate == Some(0)).then_some(())),
            months: self.months,
            benefits: Benefits {
                discount: discount.map(|(discount, _)| discount),
                excluded_events: self.excluded_events,
                ticket_types: self.ticket_types,
                tickets_per_showtime: self.tickets_per_performance,
                waives_fees: self.waives_fees,
                has_free_companion: self.free_companion,
                tickets_in_all: Added(self.tickets_in_all),
            },
            is_offered: self.offered,
        })
    }
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = MembershipScheme)]
pub(crate) struct SchemeJson {
    #[schema(value_type = String)]
    id: SchemeId,
    #[schema(value_type = String)]
    organization: OrganizationId,
    #[serde(flatten)]
    body: SchemeBody,
    /// False if `vat_rate` has never been named.
    vat_rate_chosen: bool,
    version: u64,
}

impl SchemeJson {
    pub(crate) fn new(scheme: &Scheme) -> Self {
        let Scheme { id, organization, details, version } = scheme.clone();
        let body = SchemeBody::new(details);
        let vat_rate_chosen = body.vat_rate.is_some();
        Self {
            id,
            organization,
            body: SchemeBody { vat_rate: body.vat_rate.or(Some(0)), ..body },
            vat_rate_chosen,
            version,
        }
    }
}

#[utoipa::path(post, path = "/api/v1/membership-schemes", tag = "Memberships", summary = "Create a membership scheme",
    request_body = SchemeBody, responses((status = 201, description = "The scheme", body = SchemeJson)))]
pub(crate) async fn create(AxumState(app): AxumState<App>, request: WriteRequest) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    app.must_have_memory()?;
    let details = request.json::<SchemeBody>()?.into_details(None)?;
    let command = SetScheme { id: app.mint(SchemeId::mint), organization, expected: None, details };
    let written = app.write(&request, organization, command).await?;
    super::house_time::update(&app).await;
    Ok(written.created(&SchemeJson::new(&written.reply))?.version(written.reply.version))
}

#[utoipa::path(get, path = "/api/v1/membership-schemes", tag = "Memberships", summary = "List membership schemes",
    description = "Those of an organization that customers can buy, oldest first. Staff who name no `organization` get \
        all of their own.", params(("organization" = Option<String>, Query, description = "Needed unless you are staff")),
    responses((status = 200, description = "A page of schemes", body = Page<SchemeJson>)))]
pub(crate) async fn list(AxumState(app): AxumState<App>, request: ReadRequest) -> Result<ApiResponse, Problem> {
    let (query, filter) = request.list::<OrganizationFilter>()?;
    let (organization, is_own) = filter.public_or_own(&request.caller)?;
    let (limit, after) = (query.limit()?, query.after::<SchemeId>()?);
    let state = app.read(query.consistency.unwrap_or(Consistency::Local)).await?;
    let all = state.schemes_of(organization).filter(|scheme| is_own || scheme.is_sold_online());
    let all = all.filter(|scheme| after.is_none_or(|after| scheme.id > after));
    let page = pagination::page(all, limit, |scheme| scheme.id, |scheme: &Arc<Scheme>| SchemeJson::new(scheme));
    Ok(state.ok(&page)?.with_body_etag())
}

#[utoipa::path(get, path = "/api/v1/membership-schemes/{scheme}", tag = "Memberships", summary = "Get a membership scheme",
    responses((status = 200, description = "The scheme", body = SchemeJson)))]
pub(crate) async fn read(
    AxumState(app): AxumState<App>,
    Id(id): Id<SchemeId>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    let state = app.read(request.consistency(Consistency::Local)?).await?;
    let is_visible =
        |one: &&Arc<Scheme>| one.is_sold_online() || request.caller.organization() == Some(one.organization);
    let scheme = state.scheme(id).filter(is_visible).ok_or_else(|| Kind::NotFound.problem())?;
    Ok(state.ok(&SchemeJson::new(scheme))?.version_and_body(scheme.version))
}

#[utoipa::path(patch, path = "/api/v1/membership-schemes/{scheme}", tag = "Memberships", summary = "Update a membership scheme",
    description = "JSON merge patch. New benefits apply to all members at once; tickets that are held or sold keep \
        their price. A scheme cannot be deleted.", request_body = SchemeBody,
    responses((status = 200, description = "The scheme", body = SchemeJson)))]
pub(crate) async fn update(
    AxumState(app): AxumState<App>,
    Id(id): Id<SchemeId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    app.cluster.linearizable().await?;
    let scheme =
        app.must_find(|state| state.scheme(id).filter(|one| one.organization == organization).cloned()).await?;
    let before = SchemeBody::new(scheme.details.clone());
    let details = patch::merge(&request, &before)?.into_details(Some(&before))?;
    let if_match = conditional::expected_version(request.headers())?;
    let command = SetScheme { id, organization, expected: Some(if_match.unwrap_or(scheme.version)), details };
    let written = app.write(&request, organization, command).await;
    let written = written.map_err(|problem| problem.conflict_unless_conditional(if_match))?;
    Ok(written.ok(&SchemeJson::new(&written.reply))?.version(written.reply.version))
}
