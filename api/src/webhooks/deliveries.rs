//! `/api/v1/webhooks/{webhook}/deliveries`: a webhook's log, sending again and testing; and a delivery as a request.

use std::cmp::Reverse;

use axum::extract::State as Shared;
use booking::State;
use booking::command::WebhookChange;
use booking::ids::{NoticeId, WebhookId};
use booking::webhooks::deliveries::{Attempt, DeliveryId, DeliveryState, Outcome};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::{Target, change, find, organization, secrets};
use crate::action::Action;
use crate::app::App;
use crate::changes::view::{self, ChangeJson};
use crate::lists::{ListQuery, Page, page};
use crate::problem::Problem;
use crate::reading::{Consistency, Id, Reading, fresh};
use crate::reply::Reply;
use crate::time::Time;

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
    id: NoticeId,
    r#type: &'static str,
    /// When the change happened.
    timestamp: Time,
    /// ID of the order, event or waitlist entry that it is about.
    subject: String,
    /// `waiting`, `delivered` or `failed`.
    state: &'static str,
    /// The last five, the oldest first.
    attempts: Vec<AttemptJson>,
}

fn attempt(attempt: &Attempt) -> AttemptJson {
    let (status, error) = match &attempt.outcome {
        Outcome::Status(status) => (Some(*status), None),
        Outcome::Error(why) => (None, Some(why.to_string())),
    };
    AttemptJson { at: Time(attempt.at_ms), duration_ms: attempt.took_ms, status, error }
}

fn line(state: &State, id: DeliveryId) -> Option<DeliveryJson> {
    let (delivery, notice) = (state.delivery(id)?, state.notice(id.notice)?);
    Some(DeliveryJson {
        id: id.notice,
        r#type: notice.kind.name(),
        timestamp: Time(id.notice.at_ms()),
        subject: view::ids(&notice.object).1,
        state: STATES.iter().find(|(one, _)| *one == delivery.state)?.1,
        attempts: delivery.attempts.iter().map(attempt).collect(),
    })
}

#[utoipa::path(get, path = "/api/v1/webhooks/{webhook}/deliveries", tag = "Changes and webhooks", summary = "List a webhook's deliveries",
    description = "The newest first. Of those that succeeded the last 1,000 are kept, the others for 31 days.",
    params(("state" = Option<String>, Query, description = "`waiting`, `delivered` or `failed`")),
    responses((status = 200, description = "A page of deliveries", body = Page<DeliveryJson>)))]
pub(crate) async fn list(Shared(app): Shared<App>, Id(id): Id<WebhookId>, reading: Reading) -> Result<Reply, Problem> {
    let organization = organization(&reading.caller)?;
    let query: ListQuery = reading.query()?;
    query.only(&["state"])?;
    let (limit, before) = (query.limit()?, query.after::<NoticeId>()?);
    let wanted = STATES.iter().filter(|(_, name)| query.state.as_ref().is_none_or(|state| state == name));
    let wanted: Vec<DeliveryState> = wanted.map(|(state, _)| *state).collect();
    if wanted.is_empty() {
        return Err(Problem::malformed("query", "state", "expected one of waiting, delivered, failed"));
    }
    fresh(&app, query.consistency.unwrap_or(Consistency::Local)).await?;
    find(&app, organization, id).await?;
    let state = app.cluster.state();
    let mut newest: Vec<DeliveryId> =
        wanted.iter().flat_map(|wanted| state.deliveries_to(id, *wanted, before).rev().take(limit + 1)).collect();
    newest.sort_unstable_by_key(|id| Reverse(*id));
    let lines = newest.into_iter().filter_map(|id| line(&state, id));
    Ok(Reply::ok(&page(lines, limit, |line| line.id, |line| line))?.at(state.index()).hashed())
}

#[utoipa::path(get, path = "/api/v1/webhooks/{webhook}/deliveries/{change}", tag = "Changes and webhooks", summary = "Get the body of a delivery",
    responses((status = 200, description = "The change, as it would be sent now", body = ChangeJson)))]
pub(crate) async fn read(
    Shared(app): Shared<App>,
    Id((webhook, notice)): Id<(WebhookId, NoticeId)>,
    reading: Reading,
) -> Result<Reply, Problem> {
    let organization = organization(&reading.caller)?;
    reading.fresh(&app, Consistency::Local).await?;
    find(&app, organization, webhook).await?;
    let found = app
        .must_find(|state| state.delivery(DeliveryId { notice, webhook }).and(state.notice(notice)).cloned())
        .await?;
    Ok(Reply::ok(&view::change(&app, notice, &found))?.at(app.cluster.applied()).hashed())
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct ResendBody {
    /// ID of the change to send again. Without it, the oldest 10,000 deliveries that failed are sent again.
    #[schema(value_type = Option<String>)]
    change: Option<NoticeId>,
}

#[utoipa::path(post, path = "/api/v1/webhooks/{webhook}/resend", tag = "Changes and webhooks", summary = "Send deliveries again",
    request_body = ResendBody, responses((status = 202, description = "They are waiting to be sent")))]
pub(crate) async fn resend(Shared(app): Shared<App>, Id(id): Id<WebhookId>, action: Action) -> Result<Reply, Problem> {
    let body: ResendBody = action.json()?;
    Ok(Reply::accepted().answered(&change(&app, &action, id, WebhookChange::Resend(body.change)).await?))
}

#[utoipa::path(post, path = "/api/v1/webhooks/{webhook}/test", tag = "Changes and webhooks", summary = "Test a webhook",
    description = "Sends it a change of the type `webhook.test`, once. The outcome is among its deliveries.",
    responses((status = 202, description = "The test is waiting to be sent")))]
pub(crate) async fn test(Shared(app): Shared<App>, Id(id): Id<WebhookId>, action: Action) -> Result<Reply, Problem> {
    action.no_body()?;
    Ok(Reply::accepted().answered(&change(&app, &action, id, WebhookChange::Test).await?))
}

/// A delivery that is ready to be signed and sent.
pub struct Parcel {
    /// Where it goes.
    pub target: Target,
    /// What it is signed with: `whsec_…`.
    pub secrets: Vec<String>,
    /// JSON.
    pub body: Vec<u8>,
}

/// Writes a delivery, or says why it cannot be sent.
pub(crate) fn parcel(app: &App, id: DeliveryId) -> Result<Parcel, &'static str> {
    let found = {
        let state = app.cluster.state();
        state.webhook(id.webhook).cloned().zip(state.notice(id.notice).cloned())
    };
    let (webhook, notice) = found.ok_or("it no longer exists")?;
    let secrets = secrets::open(app, &webhook);
    if secrets.is_empty() {
        return Err("the secret cannot be decrypted with this cluster's secret: give the webhook a new one");
    }
    let body =
        serde_json::to_vec(&view::change(app, id.notice, &notice)).map_err(|_| "the change cannot be written")?;
    Ok(Parcel { target: Target::of(&webhook.settings.url)?, secrets, body })
}
