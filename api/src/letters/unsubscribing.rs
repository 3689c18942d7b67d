//! `/unsubscribe/{token}` and `/api/v1/subscriptions/{token}`: unsubscribing and resubscribing. Each e-mail that is not
//! about an order has a link that works without signing in. The page behind it asks for a click, because mail scanners
//! follow links. Mail programs with their own button send that click by themselves (RFC 8058). Deliberately not here:
//! which e-mails this is about (`booking::letters::Letter::is_optional`).

use axum::extract::{Request, State as Shared};
use axum::response::Response;
use booking::State;
use booking::command::Subscribe;
use booking::ids::OrganizationId;
use booking::letters::Mail;
use booking::letters::consent::SubscriptionId;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::sheet::Links;
use crate::action::Action;
use crate::app::{App, BEHIND};
use crate::problem::{Kind, Problem};
use crate::programme::base;
use crate::reading::{Consistency, Id, Reading};
use crate::reply::Reply;
use crate::ui;

/// What mail programs send, as a form (RFC 8058 section 3.2).
const ONE_CLICK: &str = "List-Unsubscribe=One-Click";

/// The words at the end of an e-mail.
struct Words {
    why: &'static str,
    unsubscribe: &'static str,
}

const ENGLISH: Words = Words { why: "Don’t want e-mails like this from {name}?", unsubscribe: "Unsubscribe" };
const GERMAN: Words = Words { why: "Sie möchten solche E-Mails von {name} nicht mehr?", unsubscribe: "Abmelden" };
const TURKISH: Words =
    Words { why: "{name} tarafından böyle e-postalar almak istemiyor musunuz?", unsubscribe: "Aboneliği iptal et" };

/// The way out at the end of an e-mail.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Exit {
    /// Why one might.
    pub(super) why: String,
    /// What the link says.
    pub(super) label: &'static str,
    pub(super) link: String,
}

/// The way out of a letter that one can do without; none of others.
pub(super) fn exit(app: &App, state: &State, mail: &Mail, (language, links): (&str, Links)) -> Option<Exit> {
    let organization = mail.organization.filter(|_| mail.letter.is_optional())?;
    let id = SubscriptionId::of(organization, &mail.to)?;
    let words = match language {
        "de" => &GERMAN,
        "tr" => &TURKISH,
        _ => &ENGLISH,
    };
    let token = if links == Links::Shown { app.tokens.subscription(id) } else { "…".to_owned() };
    let name = state.organization(organization).map_or("", |of| &of.name);
    Some(Exit {
        why: super::words::fill(words.why, &[("name", name)]),
        label: words.unsubscribe,
        link: format!("{}/unsubscribe/{token}", base(app)),
    })
}

/// Whether the address gets e-mails that are not about an order.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Subscription)]
pub(crate) struct SubscriptionJson {
    /// The organization that sends them.
    #[schema(value_type = String)]
    organization: OrganizationId,
    #[schema(value_type = String)]
    name: Box<str>,
    subscribed: bool,
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = ChangeSubscription)]
pub(crate) struct SubscriptionBody {
    subscribed: bool,
}

fn opened(app: &App, token: &str) -> Result<SubscriptionId, Problem> {
    app.tokens.read_subscription(token).ok_or_else(|| Kind::NotFound.problem())
}

fn view(state: &State, id: SubscriptionId) -> Option<SubscriptionJson> {
    let organization = state.organization(id.organization)?;
    let subscribed = state.is_subscribed(id);
    Some(SubscriptionJson { organization: id.organization, name: organization.name.clone(), subscribed })
}

async fn change(app: &App, action: &Action, id: SubscriptionId, subscribed: bool) -> Result<Reply, Problem> {
    let answer = app.propose(action, id.organization, Subscribe { id, subscribed }).await?;
    if let Err(rejection) = &answer.outcome {
        return Err(Problem::rejected(rejection, None).answered(&answer));
    }
    app.cluster.wait_applied(answer.index, BEHIND).await?;
    let view = view(&app.cluster.state(), id).ok_or_else(|| Kind::Internal.problem())?;
    Ok(Reply::ok(&view)?.answered(&answer))
}

#[utoipa::path(get, path = "/api/v1/subscriptions/{token}", tag = "Organization",
    summary = "Get an e-mail subscription",
    description = "Whether an organization may send an address e-mails that are not about an order. The token is in \
        the link in such an e-mail.",
    responses((status = 200, description = "The subscription", body = SubscriptionJson)))]
pub(crate) async fn read(Shared(app): Shared<App>, Id(token): Id<String>, reading: Reading) -> Result<Reply, Problem> {
    let id = opened(&app, &token)?;
    reading.fresh(&app, Consistency::Linearizable).await?;
    let state = app.cluster.state();
    let view = view(&state, id).ok_or_else(|| Kind::NotFound.problem())?;
    Ok(Reply::ok(&view)?.at(state.index()))
}

#[utoipa::path(put, path = "/api/v1/subscriptions/{token}", tag = "Organization",
    summary = "Unsubscribe, or subscribe again", request_body = SubscriptionBody,
    responses((status = 200, description = "The subscription", body = SubscriptionJson)))]
pub(crate) async fn update(Shared(app): Shared<App>, Id(token): Id<String>, action: Action) -> Result<Reply, Problem> {
    let id = opened(&app, &token)?;
    let body: SubscriptionBody = action.json()?;
    change(&app, &action, id, body.subscribed).await
}

#[utoipa::path(get, path = "/unsubscribe/{token}", tag = "Organization", summary = "Open the unsubscribe page",
    description = "Changes nothing by itself, because mail scanners open links.",
    responses((status = 200, description = "A page with a button to unsubscribe", content_type = "text/html",
            body = String)))]
pub(crate) async fn page(app: Shared<App>, request: Request) -> Result<Response, Problem> {
    ui::answer(app, request).await
}

#[derive(ToSchema)]
#[expect(dead_code, reason = "it only describes what `is_one_click` looks for")]
struct OneClickForm {
    #[schema(rename = "List-Unsubscribe")]
    list_unsubscribe: String,
}

#[utoipa::path(post, path = "/unsubscribe/{token}", tag = "Organization", summary = "Unsubscribe with one click",
    description = "For mail programs (RFC 8058): the header `List-Unsubscribe` contains this address.",
    request_body(content = inline(OneClickForm), content_type = "application/x-www-form-urlencoded",
        description = "`List-Unsubscribe=One-Click`, also as `multipart/form-data`"),
    responses((status = 200, description = "Unsubscribed", body = SubscriptionJson)))]
pub(crate) async fn one_click(
    Shared(app): Shared<App>,
    Id(token): Id<String>,
    action: Action,
) -> Result<Reply, Problem> {
    let id = opened(&app, &token)?;
    action.must_be(&["application/x-www-form-urlencoded", "multipart/form-data"])?;
    if !is_one_click(&action) {
        return Err(Problem::malformed("body", "", &format!("expected {ONE_CLICK}")));
    }
    change(&app, &action, id, false).await
}

/// Whether the form has the one field with the one value, in either of the two ways that forms are sent.
fn is_one_click(action: &Action) -> bool {
    let body = String::from_utf8_lossy(&action.body);
    if action.media_type().eq_ignore_ascii_case("multipart/form-data") {
        let (name, value) = ONE_CLICK.split_once('=').unwrap_or_default();
        let part = body.split_once(&format!("name=\"{name}\"")).map(|(_, rest)| rest);
        return part.and_then(|rest| rest.split_once("\r\n\r\n")).is_some_and(|(_, said)| said.starts_with(value));
    }
    body.trim().split('&').any(|field| field == ONE_CLICK)
}
