//! `/api/v1/extras`: drinks, programmes, parking and the like.
//!
//! - `mod`: creating, changing and listing them, and what a showtime offers
//! - `collecting`: the list for the interval, and handing them out

pub(crate) mod collecting;

use std::sync::Arc;

use axum::extract::State as AxumState;
use booking::command::SetExtra;
use booking::identity::api_keys::Scope;
use booking::ids::{EventId, ExtraId, OrganizationId, ShowtimeId};
use booking::selling::extras::{Extra, ExtraDetails, Variant};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::app::App;
use crate::catalogue::visibility;
use crate::http::pagination::{self, NoFilter, Page};
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::{Consistency, Id, ReadRequest};
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;
use crate::http::{conditional, patch};
use crate::json::money::MoneyJson;
use crate::json::prices::vat_rate_required;
use crate::json::time::Time;
use crate::json::yes;

const MINUTE_MS: u64 = 60_000;

#[derive(Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = ExtraVariant)]
struct VariantJson {
    #[schema(value_type = String, max_length = 64)]
    name: Box<str>,
    /// By default the extra's own.
    price: Option<MoneyJson>,
}

#[derive(Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = NewExtra)]
pub(crate) struct ExtraBody {
    #[schema(value_type = String, max_length = 200)]
    name: Box<str>,
    #[serde(default)]
    #[schema(value_type = String, max_length = 500)]
    description: Box<str>,
    /// Including VAT. The extra is only offered with showtimes in this currency.
    price: MoneyJson,
    /// In basis points; 0 for none. Required, except to leave an extra from before 0.7.0 without one.
    #[schema(maximum = 10_000)]
    vat_rate: Option<u32>,
    /// If there are any, buyers must choose one. They share the stock.
    #[serde(default)]
    #[schema(max_items = 50)]
    variants: Vec<VariantJson>,
    /// For each showtime, or with `whole_event` for each event. By default there is no limit.
    #[schema(maximum = 1_000_000)]
    stock: Option<u32>,
    /// It is offered with every showtime of these events.
    #[schema(value_type = Vec<String>, max_items = 2_000)]
    events: Vec<EventId>,
    /// Sales to buyers end this many minutes before the showtime starts. Staff can sell until it is over.
    #[serde(default)]
    #[schema(maximum = 525_600)]
    closes_minutes_before: u32,
    /// Allows no more of it than tickets. This is checked only when the extra is bought, and when its hold shrinks.
    #[serde(default)]
    one_per_ticket: bool,
    /// It is bought once for all showtimes of an event, such as camping. It is sold with one of them, any of the
    /// order's tickets for the event collects it, and it is refunded with the last of those.
    #[serde(default)]
    whole_event: bool,
    /// False takes it off sale. An extra cannot be deleted.
    #[serde(default = "yes")]
    offered: bool,
}

impl ExtraBody {
    fn new(details: &ExtraDetails) -> Self {
        let money = |amount| MoneyJson::new(amount, details.price.currency);
        let variant = |one: &Variant| VariantJson { name: one.name.clone(), price: one.price.map(money) };
        Self {
            name: details.name.clone(),
            description: details.description.clone(),
            price: details.price.into(),
            vat_rate: details.vat_rate,
            variants: details.variants.iter().map(variant).collect(),
            stock: details.stock,
            events: details.events.clone(),
            closes_minutes_before: u32::try_from(details.closes_before_start_ms / MINUTE_MS).unwrap_or(u32::MAX),
            one_per_ticket: details.is_one_per_ticket,
            whole_event: details.is_for_event.is_some(),
            offered: details.is_offered,
        }
    }

    fn into_details(self, before: Option<&ExtraDetails>) -> Result<ExtraDetails, Problem> {
        if self.vat_rate.is_none() && before.is_none_or(|before| before.vat_rate.is_some()) {
            return Err(vat_rate_required());
        }
        let MoneyJson { amount, currency } = self.price;
        if self.variants.iter().filter_map(|one| one.price.as_ref()).any(|price| price.currency != currency) {
            return Err(Kind::RuleViolated
                .detail("all prices must have the same currency")
                .with("pointer", "/variants"));
        }
        let variant =
            |one: VariantJson| Variant { name: one.name.trim().into(), price: one.price.map(|own| own.amount) };
        Ok(ExtraDetails {
            name: self.name.trim().into(),
            description: self.description,
            price: booking::finance::money::Money { amount, currency },
            vat_rate: self.vat_rate,
            variants: self.variants.into_iter().map(variant).collect(),
            stock: self.stock,
            events: self.events,
            closes_before_start_ms: u64::from(self.closes_minutes_before) * MINUTE_MS,
            is_one_per_ticket: self.one_per_ticket,
            is_offered: self.offered,
            is_for_event: booking::Added(self.whole_event.then_some(())),
        })
    }
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Extra)]
pub(crate) struct ExtraJson {
    #[schema(value_type = String)]
    id: ExtraId,
    #[schema(value_type = String)]
    organization: OrganizationId,
    #[schema(value_type = String)]
    name: Box<str>,
    #[schema(value_type = String)]
    description: Box<str>,
    price: MoneyJson,
    vat_rate: Option<u32>,
    variants: Vec<VariantJson>,
    stock: Option<u32>,
    #[schema(value_type = Vec<String>)]
    events: Vec<EventId>,
    closes_minutes_before: u32,
    one_per_ticket: bool,
    whole_event: bool,
    offered: bool,
    version: u64,
}

impl ExtraJson {
    pub(crate) fn new(extra: &Extra) -> Self {
        let body = ExtraBody::new(&extra.details);
        Self {
            id: extra.id,
            organization: extra.organization,
            name: body.name,
            description: body.description,
            price: body.price,
            vat_rate: body.vat_rate,
            variants: body.variants,
            stock: body.stock,
            events: body.events,
            closes_minutes_before: body.closes_minutes_before,
            one_per_ticket: body.one_per_ticket,
            whole_event: body.whole_event,
            offered: body.offered,
            version: extra.version,
        }
    }
}

async fn own_extra(app: &App, organization: OrganizationId, id: ExtraId) -> Result<Arc<Extra>, Problem> {
    app.must_find(|state| state.extra(id).filter(|extra| extra.organization == organization).cloned()).await
}

#[utoipa::path(post, path = "/api/v1/extras", tag = "Holds and orders", summary = "Create an extra",
    request_body = ExtraBody, responses((status = 201, description = "The extra", body = ExtraJson)))]
pub(crate) async fn create(AxumState(app): AxumState<App>, request: WriteRequest) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    app.must_have_memory()?;
    let details = request.json::<ExtraBody>()?.into_details(None)?;
    let command = SetExtra { id: app.mint(ExtraId::mint), organization, expected: None, details };
    let written = app.write(&request, organization, command).await?;
    Ok(written.created(&ExtraJson::new(&written.reply))?.version(written.reply.version))
}

#[utoipa::path(get, path = "/api/v1/extras", tag = "Holds and orders", summary = "List extras",
    description = "Your organization's, oldest first.",
    responses((status = 200, description = "A page of extras", body = Page<ExtraJson>)))]
pub(crate) async fn list(AxumState(app): AxumState<App>, request: ReadRequest) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    let (query, NoFilter {}) = request.list()?;
    let (limit, after) = (query.limit()?, query.after::<ExtraId>()?);
    let state = app.read(query.consistency.unwrap_or(Consistency::Linearizable)).await?;
    let all = state.extras_of(organization).filter(|extra| after.is_none_or(|after| extra.id > after));
    let page = pagination::page(all, limit, |extra| extra.id, |extra: &Arc<Extra>| ExtraJson::new(extra));
    Ok(state.ok(&page)?.with_body_etag())
}

#[utoipa::path(get, path = "/api/v1/extras/{extra}", tag = "Holds and orders", summary = "Get an extra",
    responses((status = 200, description = "The extra", body = ExtraJson)))]
pub(crate) async fn read(
    AxumState(app): AxumState<App>,
    Id(id): Id<ExtraId>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    let state = app.read(request.consistency(Consistency::Linearizable)?).await?;
    let extra =
        state.extra(id).filter(|one| one.organization == organization).ok_or_else(|| Kind::NotFound.problem())?;
    Ok(state.ok(&ExtraJson::new(extra))?.version_and_body(extra.version))
}

#[utoipa::path(patch, path = "/api/v1/extras/{extra}", tag = "Holds and orders", summary = "Update an extra",
    description = "JSON merge patch. What has been held or sold keeps its name, price and VAT, and stays sold even if \
        `stock` is lowered.", request_body = ExtraBody,
    responses((status = 200, description = "The extra", body = ExtraJson)))]
pub(crate) async fn update(
    AxumState(app): AxumState<App>,
    Id(id): Id<ExtraId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    app.cluster.linearizable().await?;
    let extra = own_extra(&app, organization, id).await?;
    let details = patch::merge(&request, &ExtraBody::new(&extra.details))?.into_details(Some(&extra.details))?;
    let if_match = conditional::expected_version(request.headers())?;
    let command = SetExtra { id, organization, expected: Some(if_match.unwrap_or(extra.version)), details };
    let written = app.write(&request, organization, command).await;
    let written = written.map_err(|problem| problem.conflict_unless_conditional(if_match))?;
    Ok(written.ok(&ExtraJson::new(&written.reply))?.version(written.reply.version))
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = OfferedExtra)]
struct OfferedJson {
    #[schema(value_type = String)]
    id: ExtraId,
    #[schema(value_type = String)]
    name: Box<str>,
    #[schema(value_type = String)]
    description: Box<str>,
    price: MoneyJson,
    variants: Vec<VariantJson>,
    /// Neither held nor sold; null if there is no limit.
    left: Option<u32>,
    one_per_ticket: bool,
    /// Offer it only once to somebody with tickets for several showtimes of the event.
    whole_event: bool,
    /// This and `closes_at` are for the caller, so they differ for staff with the scope `sell`.
    on_sale: bool,
    closes_at: Time,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = OfferedExtras)]
pub(crate) struct OfferJson {
    items: Vec<OfferedJson>,
}

#[utoipa::path(get, path = "/api/v1/showtimes/{showtime}/extras", tag = "Holds and orders",
    summary = "List a showtime's extras", responses((status = 200, description = "The extras", body = OfferJson)))]
pub(crate) async fn offered(
    AxumState(app): AxumState<App>,
    Id(id): Id<ShowtimeId>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    let now_ms = app.now_ms();
    let state = app.read(request.consistency(Consistency::Local)?).await?;
    let showtime = visibility::showtime(&state, &request.caller, id).ok_or_else(|| Kind::NotFound.problem())?;
    let is_staff = request.caller.organization_with(&[Scope::Sell]) == Some(showtime.organization);
    let json = |extra: &Arc<Extra>| {
        let ExtraBody { name, description, price, variants, one_per_ticket, whole_event, .. } =
            ExtraBody::new(&extra.details);
        let (left, on_sale) = (state.extra_left(extra, id), extra.is_on_sale(showtime, now_ms, is_staff));
        let closes_at = Time(extra.closes_at_ms(showtime, is_staff));
        OfferedJson {
            id: extra.id,
            name,
            description,
            price,
            variants,
            left,
            one_per_ticket,
            whole_event,
            on_sale,
            closes_at,
        }
    };
    Ok(state.ok(&OfferJson { items: state.extras_at(showtime).map(json).collect() })?.with_body_etag())
}
