//! `/api/v1/customer-settings`: how the checkout asks for consent, and the saved segments.

use std::collections::BTreeMap;

use axum::extract::State as AxumState;
use booking::command::SetCustomerSettings;
use booking::customers::settings::CustomerSettings;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::filter::Filter;
use crate::app::App;
use crate::http::problem::Problem;
use crate::http::read_request::{Consistency, ReadRequest};
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;
use crate::http::{conditional, patch};

#[derive(Debug, Default, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields, default)]
#[schema(as = CustomerSettings)]
pub(crate) struct SettingsJson {
    /// Whether the checkout has an unticked box for marketing e-mails.
    asks_for_consent: bool,
    /// Whether a tick there counts only once a link in an e-mail has been followed.
    double_opt_in: bool,
    /// Up to 100 filters by name, each as the query string of `GET /api/v1/customers`. Null removes one.
    #[schema(value_type = BTreeMap<String, Option<String>>)]
    segments: BTreeMap<Box<str>, Box<str>>,
}

impl SettingsJson {
    pub(crate) fn new(settings: &CustomerSettings) -> Self {
        let CustomerSettings { hides_consent_box, double_opt_in, saved_filters, .. } = settings.clone();
        Self { asks_for_consent: !hides_consent_box, double_opt_in, segments: saved_filters }
    }
}

#[utoipa::path(get, path = "/api/v1/customer-settings", tag = "Customers", summary = "Get the settings for consent, and the segments",
    responses((status = 200, description = "The settings", body = SettingsJson)))]
pub(crate) async fn read(AxumState(app): AxumState<App>, request: ReadRequest) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    let state = app.read(request.consistency(Consistency::Local)?).await?;
    let settings = state.customer_settings(organization);
    Ok(state.ok(&SettingsJson::new(&settings))?.version(settings.version))
}

#[utoipa::path(patch, path = "/api/v1/customer-settings", tag = "Customers", summary = "Update the settings for consent, or the segments",
    description = "JSON merge patch.", request_body = SettingsJson,
    responses((status = 200, description = "The settings", body = SettingsJson)))]
pub(crate) async fn update(AxumState(app): AxumState<App>, request: WriteRequest) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    app.cluster.linearizable().await?;
    let before = app.cluster.state().customer_settings(organization);
    let json = patch::merge(&request, &SettingsJson::new(&before))?;
    for filter in json.segments.values() {
        Filter::parse(filter, &[]).map_err(|problem| Problem::malformed("body", "/segments", problem.message()))?;
    }
    let if_match = conditional::expected_version(request.headers())?;
    let settings = CustomerSettings {
        hides_consent_box: !json.asks_for_consent,
        double_opt_in: json.double_opt_in,
        saved_filters: json.segments.clone(),
        version: if_match.unwrap_or(before.version),
    };
    let written = app.commit(&request, organization, SetCustomerSettings { organization, settings }).await;
    let written = written.map_err(|problem| problem.conflict_unless_conditional(if_match))?;
    Ok(written.ok(&json)?.version(written.index))
}
