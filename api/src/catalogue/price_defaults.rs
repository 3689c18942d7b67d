//! `/api/v1/price-defaults`: the fees and taxes that the staff pages suggest for a new event.

use axum::extract::State as AxumState;
use booking::State;
use booking::catalogue::prices::PriceDefaults;
use booking::command::SetPriceDefaults;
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
}

impl DefaultsJson {
    pub(crate) fn new(state: &State, defaults: &PriceDefaults) -> Self {
        Self { fees: prices::fees(&defaults.fees, defaults.currency), taxes: prices::taxes(state, &defaults.taxes) }
    }
}

#[utoipa::path(get, path = "/api/v1/price-defaults", tag = "Organization", summary = "Get the default fees and taxes",
    responses((status = 200, description = "The defaults", body = DefaultsJson)))]
pub(crate) async fn read(AxumState(app): AxumState<App>, request: ReadRequest) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    let state = app.read(request.consistency(Consistency::Local)?).await?;
    let defaults = state.organization(organization).and_then(|own| own.price_defaults.as_deref());
    let json = DefaultsJson::new(&state, defaults.unwrap_or(&PriceDefaults::default()));
    Ok(state.ok(&json)?.with_body_etag())
}

#[utoipa::path(put, path = "/api/v1/price-defaults", tag = "Organization", summary = "Set the default fees and taxes",
    description = "The staff pages fill them in for new events. Existing showtimes, and those that programs create, \
        are not affected.", request_body = DefaultsJson,
    responses((status = 200, description = "The defaults", body = DefaultsJson)))]
pub(crate) async fn set(AxumState(app): AxumState<App>, request: WriteRequest) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    let DefaultsJson { fees, taxes } = request.json()?;
    let defaults = prices::parse_fees_and_taxes(&app.cluster.state(), fees, taxes)?;
    let json = DefaultsJson::new(&app.cluster.state(), &defaults);
    app.commit(&request, organization, SetPriceDefaults { organization, defaults }).await?.ok(&json)
}
