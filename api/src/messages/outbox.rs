//! `/api/v1/mails`: the outbox. Operators can read all messages here, which is the only way to read them without a mail
//! server. Staff can read those of their organization, without the links.

use std::sync::Arc;

use axum::extract::State as AxumState;
use booking::State;
use booking::command::RetryMessage;
use booking::identity::api_keys::Scope;
use booking::ids::{MessageId, OrganizationId};
use booking::limits::MESSAGES_MAX;
use booking::messages::{DeliveryStatus, Message};
use composer::{Links, PlainText};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::{ChannelJson, DeliveryJson, state_name};
use crate::app::App;
use crate::http::caller::Caller;
use crate::http::pagination::{Page, Sort};
use crate::http::problem::Problem;
use crate::http::read_request::{Consistency, Id, ReadRequest};
use crate::http::response::ApiResponse;
use crate::http::scan::{ScanBounds, ScanPage, scan_page};
use crate::http::write_request::WriteRequest;
use crate::json::time::Time;

/// An e-mail, text message or notification.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Mail)]
pub(crate) struct OutboxMessageJson {
    #[schema(value_type = String)]
    id: MessageId,
    #[schema(value_type = String)]
    to: Box<str>,
    way: ChannelJson,
    /// Empty if the message has become obsolete, in which case it is not composed.
    subject: String,
    text: String,
    at: Time,
    #[serde(flatten)]
    delivery: DeliveryJson,
}

pub(crate) fn view(app: &App, state: &State, message: &Message, is_operator: bool) -> OutboxMessageJson {
    // Links grant access. Show them only to operators, and only if the message has not been and will not be delivered.
    let hide_links = !is_operator
        || app.config.sends(state, message.channel())
        || matches!(message.delivery, DeliveryStatus::Sent { .. });
    let links = if hide_links { Links::Hidden } else { Links::Shown };
    let PlainText { subject, text } =
        app.messages.composer.plain_text(state, message, links, app.now_ms()).unwrap_or_default();
    let (to, way, delivery) =
        (message.to.clone(), ChannelJson::from_message(message), DeliveryJson::from_message(state, message));
    OutboxMessageJson { id: message.id, to, way, subject, text, at: Time(message.created_at_ms), delivery }
}

struct OutboxFilter {
    /// `None` matches all organizations and the cluster's own messages.
    organization: Option<OrganizationId>,
    state: Option<&'static str>,
    /// A lower-case substring of the recipient's address.
    to: Option<String>,
}

#[derive(Debug, Deserialize)]
struct OutboxQuery {
    state: Option<String>,
    organization: Option<OrganizationId>,
    to: Option<String>,
    sort: Option<Sort>,
}

impl OutboxFilter {
    fn from_query(caller: &Caller, query: &OutboxQuery) -> Result<Self, Problem> {
        let requested = query.organization;
        let organization = if is_operator(caller) {
            requested
        } else {
            let staff = caller.authorized()?;
            requested.map_or(Ok(()), |requested| staff.must_work_for(requested))?;
            Some(staff.organization)
        };
        let state = match query.state.as_deref() {
            None => None,
            Some("waiting") => Some("waiting"),
            Some("sent") => Some("sent"),
            Some("failed") => Some("failed"),
            Some(_) => return Err(Problem::malformed("query", "state", "expected waiting, sent or failed")),
        };
        Ok(Self { organization, state, to: query.to.as_ref().map(|to| to.trim().to_lowercase()) })
    }

    fn matches(&self, message: &Message) -> bool {
        self.organization.is_none_or(|organization| message.organization == Some(organization))
            && self.state.is_none_or(|state| state == state_name(&message.delivery))
            && self.to.as_ref().is_none_or(|part| message.to.to_lowercase().contains(part))
    }
}

fn is_operator(caller: &Caller) -> bool {
    caller.must_have_scope(&[Scope::Cluster]).is_ok()
}

#[utoipa::path(get, path = "/api/v1/mails", tag = "Messages", summary = "List sent e-mails and messages",
    description = "Those of your organization, or all with the scope `cluster`. Kept for 30 days, up to 100,000. \
        Links are removed for an organization's staff, and whenever a mail server is configured.",
    params(("organization" = Option<String>, Query, description = "Only of this organization"),
        ("state" = Option<String>, Query, description = "Only `waiting`, `sent` or `failed`"),
        ("to" = Option<String>, Query, description = "Only to addresses that contain this"),
        ("sort" = Option<String>, Query, description = "`oldest` (the default) or `newest` first")),
    responses((status = 200, description = "A page of e-mails and messages", body = Page<OutboxMessageJson>)))]
pub(crate) async fn list(AxumState(app): AxumState<App>, request: ReadRequest) -> Result<ApiResponse, Problem> {
    let (query, asked) = request.list()?;
    let filter = OutboxFilter::from_query(&request.caller, &asked)?;
    app.read(query.consistency.unwrap_or(Consistency::Local)).await?;
    let (limit, after) = (query.limit()?, query.after::<MessageId>()?);
    let sort = asked.sort.unwrap_or_default();
    let next = |state: &State, after: Option<MessageId>, count: usize| -> Vec<(MessageId, Arc<Message>)> {
        let with_id = |message: &Arc<Message>| (message.id, message.clone());
        match sort {
            Sort::Oldest => {
                let from = after.map_or(MessageId(0), |after| MessageId(after.0.saturating_add(1)));
                state.messages_from(from).take(count).map(with_id).collect()
            }
            Sort::Newest => state.messages_before(after).take(count).map(with_id).collect(),
        }
    };
    let ScanPage { items: matching, next, index } =
        scan_page(&app, ScanBounds { after, limit, scan_max: MESSAGES_MAX }, next, |message: &Arc<Message>| {
            filter.matches(message)
        })
        .await;
    let is_operator = is_operator(&request.caller);
    let state = app.cluster.state();
    let items = matching.iter().map(|message| view(&app, &state, message, is_operator)).collect();
    Ok(ApiResponse::ok(&Page { items, next_cursor: next.map(|id: MessageId| id.to_string()) })?.at_index(index))
}

#[utoipa::path(post, path = "/api/v1/mails/{mail}/retry", tag = "Messages",
    summary = "Retry a failed e-mail or message", description = "Sends it now, and keeps trying for two days.",
    responses((status = 202, description = "It will be sent shortly")))]
pub(crate) async fn retry(
    AxumState(app): AxumState<App>,
    Id(id): Id<MessageId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    if !is_operator(&request.caller) {
        let organization = request.caller.authorized()?.organization;
        app.must_find(|state| {
            state.message(id).filter(|message| message.organization == Some(organization)).map(|_| ())
        })
        .await?;
    }
    Ok(app.commit(&request, None, RetryMessage { id }).await?.accepted())
}
