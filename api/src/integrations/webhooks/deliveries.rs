//! `/api/v1/webhooks/{webhook}/deliveries`: a webhook's delivery log, resending and testing. Also builds the HTTP
//! request for a delivery.

use std::cmp::Reverse;

use axum::extract::State as AxumState;
use booking::State;
use booking::command::WebhookChange;
use booking::ids::{ChangeEventId, WebhookId};
use booking::integrations::webhooks::deliveries::{Attempt, DeliveryId, DeliveryState, Outcome};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::target::TargetError;
use super::{WebhookTarget, change, find, organization, secrets};
use crate::app::App;
use crate::http::pagination::{Page, page};
use crate::http::problem::Problem;
use crate::http::read_request::{Consistency, Id, ReadRequest};
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;
use crate::integrations::change_feed::view::{self, ChangeJson};
use crate::json::time::Time;

const STATES: [(DeliveryState, &str); 3] =
    [(DeliveryState::Waiting, "waiting"), (DeliveryState::Delivered, "delivered"), (DeliveryState::Failed, "failed")];

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = DeliveryAttempt)]
struct AttemptJson {
    at: Time,
    duration_ms: u32,
    /// The HTTP status of the response.
    #[serde(skip_serializing_if = "Option::is_none")]
    status: Option<u16>,
    /// Why there was no response.
    #[serde(skip_serializing_if = "Option::is_none")]
    error: Option<String>,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = WebhookDelivery)]
pub(crate) struct DeliveryJson {
    /// ID of the change, which is also its `webhook-id`.
    #[schema(value_type = String)]
    id: ChangeEventId,
    r#type: &'static str,
    /// When the change happened.
    timestamp: Time,
    /// ID of the order, event or waitlist entry that the change concerns.
    subject: String,
    /// `waiting`, `delivered` or `failed`.
    state: &'static str,
    /// The last five attempts, oldest first.
    attempts: Vec<AttemptJson>,
}

fn attempt_json(attempt: &Attempt) -> AttemptJson {
    let (status, error) = match &attempt.outcome {
        Outcome::Status(status) => (Some(*status), None),
        Outcome::Error(why) => (None, Some(why.to_string())),
    };
    AttemptJson { at: Time(attempt.at_ms), duration_ms: attempt.took_ms, status, error }
}

fn delivery_json(state: &State, id: DeliveryId) -> Option<DeliveryJson> {
    let (delivery, change_event) = (state.delivery(id)?, state.change_event(id.change_event)?);
    Some(DeliveryJson {
        id: id.change_event,
        r#type: change_event.kind.name(),
        timestamp: Time(change_event.happened_at_ms(id.change_event)),
        subject: view::ids(&change_event.object).1,
        state: STATES.iter().find(|(candidate, _)| *candidate == delivery.state)?.1,
        attempts: delivery.attempts.iter().map(attempt_json).collect(),
    })
}

#[derive(Debug, Deserialize)]
struct ListFilter {
    state: Option<String>,
}

#[utoipa::path(get, path = "/api/v1/webhooks/{webhook}/deliveries", tag = "Changes and webhooks", summary = "List a webhook's deliveries",
    description = "The newest first. Of those that succeeded the last 1,000 are kept, the others for 31 days.",
    params(("state" = Option<String>, Query, description = "`waiting`, `delivered` or `failed`")),
    responses((status = 200, description = "A page of deliveries", body = Page<DeliveryJson>)))]
pub(crate) async fn list(
    AxumState(app): AxumState<App>,
    Id(id): Id<WebhookId>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    let organization = organization(&request.caller)?;
    let (query, ListFilter { state: wanted_state }) = request.list()?;
    let (limit, before) = (query.limit()?, query.after::<ChangeEventId>()?);
    let wanted = STATES.iter().filter(|(_, name)| wanted_state.as_ref().is_none_or(|state| state == name));
    let wanted: Vec<DeliveryState> = wanted.map(|(state, _)| *state).collect();
    if wanted.is_empty() {
        return Err(Problem::malformed("query", "state", "expected one of waiting, delivered, failed"));
    }
    app.read(query.consistency.unwrap_or(Consistency::Local)).await?;
    find(&app, organization, id).await?;
    let state = app.cluster.state();
    let mut newest: Vec<DeliveryId> =
        wanted.iter().flat_map(|wanted| state.deliveries_to(id, *wanted, before).rev().take(limit + 1)).collect();
    newest.sort_unstable_by_key(|id| Reverse(*id));
    let deliveries = newest.into_iter().filter_map(|id| delivery_json(&state, id));
    Ok(ApiResponse::ok(&page(deliveries, limit, |delivery| delivery.id, |delivery| delivery))?
        .at_index(state.index())
        .with_body_etag())
}

#[utoipa::path(get, path = "/api/v1/webhooks/{webhook}/deliveries/{change}", tag = "Changes and webhooks", summary = "Get the body of a delivery",
    responses((status = 200, description = "The change, as it would be sent now", body = ChangeJson)))]
pub(crate) async fn read(
    AxumState(app): AxumState<App>,
    Id((webhook, change_id)): Id<(WebhookId, ChangeEventId)>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    let organization = organization(&request.caller)?;
    app.read(request.consistency(Consistency::Local)?).await?;
    find(&app, organization, webhook).await?;
    let change_event = app
        .must_find(|state| {
            state.delivery(DeliveryId { change_event: change_id, webhook }).and(state.change_event(change_id)).cloned()
        })
        .await?;
    Ok(ApiResponse::ok(&view::change_json(&app, change_id, &change_event))?
        .at_index(app.cluster.applied())
        .with_body_etag())
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct ResendBody {
    /// ID of the change to send again. Without it, the oldest 10,000 deliveries that failed are sent again.
    #[schema(value_type = Option<String>)]
    change: Option<ChangeEventId>,
}

#[utoipa::path(post, path = "/api/v1/webhooks/{webhook}/resend", tag = "Changes and webhooks", summary = "Send deliveries again",
    request_body = ResendBody, responses((status = 202, description = "They are waiting to be sent")))]
pub(crate) async fn resend(
    AxumState(app): AxumState<App>,
    Id(id): Id<WebhookId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let body: ResendBody = request.json()?;
    Ok(ApiResponse::accepted().with_result(&change(&app, &request, id, WebhookChange::Resend(body.change)).await?))
}

#[utoipa::path(post, path = "/api/v1/webhooks/{webhook}/test", tag = "Changes and webhooks", summary = "Test a webhook",
    description = "Sends it a change of the type `webhook.test`, once. The outcome is among its deliveries.",
    responses((status = 202, description = "The test is waiting to be sent")))]
pub(crate) async fn test(
    AxumState(app): AxumState<App>,
    Id(id): Id<WebhookId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    request.no_body()?;
    Ok(ApiResponse::accepted().with_result(&change(&app, &request, id, WebhookChange::Test).await?))
}

/// A delivery that is ready to be signed and sent.
pub struct WebhookRequest {
    pub target: WebhookTarget,
    /// The signing secrets (`whsec_…`), newest first.
    pub secrets: Vec<String>,
    /// The change event as JSON.
    pub body: Vec<u8>,
}

/// Why a delivery cannot be sent. The text is shown in the webhook's log.
#[derive(Debug, thiserror::Error)]
pub enum WebhookBuildError {
    #[error("it no longer exists")]
    Gone,
    #[error("the secret cannot be decrypted with this cluster's secret: give the webhook a new one")]
    UnreadableSecret,
    #[error("the change cannot be written")]
    Body(#[from] serde_json::Error),
    #[error(transparent)]
    Url(#[from] TargetError),
}

/// Builds the HTTP requests of deliveries for the `node` crate, which sends them. The builder is in this crate because
/// the bodies are the API's own JSON.
#[derive(Clone)]
pub struct WebhookBuilder(pub(crate) App);

impl WebhookBuilder {
    pub fn build(&self, id: DeliveryId) -> Result<WebhookRequest, WebhookBuildError> {
        let app = &self.0;
        let found = {
            let state = app.cluster.state();
            state.webhook(id.webhook).cloned().zip(state.change_event(id.change_event).cloned())
        };
        let (webhook, change_event) = found.ok_or(WebhookBuildError::Gone)?;
        let secrets = secrets::open(app, &webhook);
        if secrets.is_empty() {
            return Err(WebhookBuildError::UnreadableSecret);
        }
        let body = serde_json::to_vec(&view::change_json(app, id.change_event, &change_event))?;
        let target = WebhookTarget::parse(&webhook.settings.url)?;
        Ok(WebhookRequest { target, secrets, body })
    }
}
