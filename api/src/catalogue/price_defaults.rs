//! `/api/v1/price-defaults`: the fees, taxes and currency that an organization's new prices start with.

use std::sync::Arc;

use axum::extract::State as AxumState;
use booking::State;
use booking::catalogue::Showtime;
use booking::catalogue::prices::PriceDefaults;
use booking::command::SetPriceDefaults;
use booking::finance::money::Currency;
use booking::ids::{OrganizationId, ShowtimeId};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::app::App;
use crate::http::problem::Problem;
use crate::http::read_request::{Consistency, ReadRequest};
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;
use crate::json::prices::{self, FeeJson, TaxJson};

#[derive(Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = PriceDefaults)]
pub(crate) struct DefaultsJson {
    #[schema(max_items = 10)]
    fees: Vec<FeeJson>,
    #[schema(max_items = 10)]
    taxes: Vec<TaxJson>,
    /// False until the defaults have been set, even to none.
    #[serde(default)]
    #[schema(read_only)]
    chosen: bool,
    /// The house's currency, which is that of its tickets. Absent if nothing has a price yet.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, read_only)]
    currency: Option<Currency>,
}

impl DefaultsJson {
    pub(crate) fn new(state: &State, organization: OrganizationId) -> Self {
        let defaults = state.organization(organization).and_then(|own| own.price_defaults.as_deref());
        let none = PriceDefaults::default();
        let PriceDefaults { fees, taxes, currency } = defaults.unwrap_or(&none);
        Self {
            fees: prices::fees(fees, *currency),
            taxes: prices::taxes(taxes),
            chosen: defaults.is_some(),
            currency: house_currency(state, organization),
        }
    }
}

/// The currency of whatever has no showtime to go by. `None` if nothing has a price yet.
pub(crate) fn house_currency(state: &State, organization: OrganizationId) -> Option<Currency> {
    let is_example = |event| state.example(organization).is_some_and(|example| example.events.contains(&event));
    let tells = |showtime: &&Arc<Showtime>| showtime.details.prices.costs_money() && !is_example(showtime.event);
    let since =
        |from_ms| state.showtimes_by_start(Some(organization), (from_ms, ShowtimeId(0)), u64::MAX).filter(tells);
    let showtime = since(state.now_ms()).next().or_else(|| since(0).last());
    showtime
        .map(|showtime| showtime.details.currency)
        .or_else(|| Some(state.gift_shop(organization)?.currency))
        .or_else(|| Some(state.bank_account(organization)?.currency))
        .or_else(|| state.organization(organization)?.price_defaults.as_ref()?.currency)
}

#[utoipa::path(get, path = "/api/v1/price-defaults", tag = "Organization", summary = "Get the default fees and taxes",
    responses((status = 200, description = "The defaults", body = DefaultsJson)))]
pub(crate) async fn read(AxumState(app): AxumState<App>, request: ReadRequest) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    let state = app.read(request.consistency(Consistency::Local)?).await?;
    Ok(state.ok(&DefaultsJson::new(&state, organization))?.with_body_etag())
}

#[utoipa::path(put, path = "/api/v1/price-defaults", tag = "Organization", summary = "Set the default fees and taxes",
    description = "A new showtime that leaves out `fees` or `taxes` gets these. Existing showtimes are not affected.",
    request_body = DefaultsJson, responses((status = 200, description = "The defaults", body = DefaultsJson)))]
pub(crate) async fn set(AxumState(app): AxumState<App>, request: WriteRequest) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    let DefaultsJson { fees, taxes, .. } = request.json()?;
    let defaults = prices::parse_fees_and_taxes(fees, taxes)?;
    prices::check_tax_kinds(&defaults.taxes)?;
    let written = app.write(&request, organization, SetPriceDefaults { organization, defaults }).await?;
    let json = DefaultsJson::new(&app.cluster.state(), organization);
    written.ok(&json)
}
