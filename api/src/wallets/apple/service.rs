//! `/api/v1/wallets/apple/…`: downloading a pass, and the web service that Wallet calls for updates. Apple defines the
//! paths after `v1`, their bodies and their statuses. A pass's token opens its serial and no other.

use axum::extract::{FromRequest, Request, State as Shared};
use axum::http::{HeaderMap, HeaderValue, StatusCode, Uri, header};
use axum::response::{IntoResponse, Response};
use booking::command::PassChange;
use booking::ids::OrganizationId;
use booking::limits;
use booking::wallets::{PassId, Platform, Serial, WalletId};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::{Signer, package};
use crate::action::Action;
use crate::app::App;
use crate::idempotency::hash_of;
use crate::problem::{Kind, Problem};
use crate::programme::base;
use crate::reading::{Id, query};
use crate::reply::Reply;
use crate::tokens::same;
use crate::wallets::face::Face;
use crate::wallets::{change_pass, credentials, read_serial, serial_text};

const PKPASS: &str = "application/vnd.apple.pkpass";
/// How long a link to a pass works, in ms.
const LINK_MS: u64 = 10 * 60_000;
/// Messages of one request that are logged, and characters of each.
const LOGGED_MAX: (usize, usize) = (5, 400);

#[derive(Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(as = ApplePushToken)]
pub(crate) struct RegistrationBody {
    push_token: String,
}

#[derive(Debug, Deserialize, ToSchema)]
#[schema(as = AppleLogEntries)]
pub(crate) struct LogBody {
    logs: Vec<String>,
}

#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(as = AppleSerialNumbers)]
pub(crate) struct SerialsJson {
    serial_numbers: Vec<String>,
    last_updated: String,
}

#[derive(Debug, Deserialize)]
struct SinceQuery {
    #[serde(rename = "passesUpdatedSince")]
    since: Option<String>,
}

#[derive(Deserialize)]
struct LinkQuery {
    until: u64,
    token: String,
}

fn service_url(app: &App) -> String {
    format!("{}/api/v1/wallets/apple", base(app))
}

/// A link that downloads a pass. Browsers hand a pass to Wallet only if they navigate to it, which sends no headers.
pub(in crate::wallets) fn link(app: &App, signer: &Signer, serial: Serial) -> String {
    let (serial, until) = (serial_text(serial), app.now_ms() + LINK_MS);
    let token = signer.token(&format!("{serial} {until}"));
    format!("{}/downloads/{serial}?until={until}&token={token}", service_url(app))
}

/// A pass that a request names.
struct Named {
    serial: Serial,
    organization: OrganizationId,
    signer: Signer,
}

impl Named {
    /// `text` is what the token must stand for.
    async fn opened(app: &App, serial: &str, text: &str, token: &str) -> Result<Self, Problem> {
        let serial = read_serial(serial).ok_or_else(|| Kind::TokenInvalid.problem())?;
        app.cluster.linearizable().await?;
        let organization = app.cluster.state().order_of_ticket(serial.ticket).map(|order| order.organization);
        let named = organization.and_then(|organization| {
            let signer = credentials::open(app, WalletId { organization, platform: Platform::Apple })?;
            Some(Self { serial, organization, signer })
        });
        let is_right = |named: &Self| same(named.signer.token(text).as_bytes(), token.as_bytes());
        named.filter(is_right).ok_or_else(|| Kind::TokenInvalid.problem())
    }

    async fn by_device(app: &App, pass_type: &str, serial: &str, headers: &HeaderMap) -> Result<Self, Problem> {
        let token =
            headers.get(header::AUTHORIZATION).and_then(|value| value.to_str().ok()?.strip_prefix("ApplePass "));
        let named = Self::opened(app, serial, serial, token.ok_or_else(|| Kind::TokenMissing.problem())?).await?;
        if named.signer.pass_type == pass_type { Ok(named) } else { Err(Kind::TokenInvalid.problem()) }
    }

    fn on(&self, pass_type: &str, device: &str) -> PassId {
        PassId { serial: self.serial, platform: Platform::Apple, device: device_key(pass_type, device) }
    }

    async fn file(self, app: &App) -> Result<Response, Problem> {
        let now_ms = app.wall_ms();
        if self.signer.expires_at_ms <= now_ms {
            return Err(Kind::Conflict.detail("the organizer's certificate for Apple Wallet has expired"));
        }
        let face = Face::of(app, self.serial).ok_or_else(|| Kind::NotFound.problem())?;
        // Wallet refuses a pass whose service has no TLS. On the same machine it can only be a simulator or a test.
        let starts = ["https://", "http://127.0.0.1:", "http://localhost:"];
        let service = Some(service_url(app)).filter(|url| starts.iter().any(|start| url.starts_with(start)));
        let file = app.printers.read(move || package::write(&self.signer, &face, service.as_deref(), now_ms)).await?;
        let mut response = Reply::bytes(PKPASS, file.ok_or_else(|| Kind::Internal.problem())?.into()).into_response();
        // Wallet complains without it. Whole seconds cannot tell two versions apart, so the pass is always sent.
        let now = jiff::Timestamp::from_millisecond(now_ms.cast_signed()).unwrap_or_default();
        let modified = HeaderValue::try_from(now.strftime("%a, %d %b %Y %H:%M:%S GMT").to_string());
        response.headers_mut().extend(modified.ok().map(|value| (header::LAST_MODIFIED, value)));
        let name = HeaderValue::from_static("inline; filename=\"ticket.pkpass\"");
        response.headers_mut().insert(header::CONTENT_DISPOSITION, name);
        Ok(response)
    }
}

/// A device's identifier is the secret with which it lists its passes, so only a hash is stored.
fn device_key(pass_type: &str, device: &str) -> u128 {
    hash_of(&[pass_type.as_bytes(), device.as_bytes()])
}

#[utoipa::path(get, path = "/api/v1/wallets/apple/downloads/{serial}", tag = "Holds and orders",
    summary = "Download a pass for Apple Wallet",
    description = "`POST /api/v1/tickets/{ticket}/passes` makes the link.",
    params(("until" = u64, Query, description = "Part of the link"), ("token" = String, Query, description = "Part of the link")),
    responses((status = 200, description = "The pass", body = String, content_type = "application/vnd.apple.pkpass")))]
pub(crate) async fn download(Shared(app): Shared<App>, Id(serial): Id<String>, uri: Uri) -> Result<Response, Problem> {
    let LinkQuery { until, token } = query(&uri)?;
    let named = Named::opened(&app, &serial, &format!("{serial} {until}"), &token).await?;
    if until <= app.now_ms() {
        return Err(Kind::TokenExpired.detail("the link has expired: add the ticket from its page again"));
    }
    named.file(&app).await
}

#[utoipa::path(get, path = "/api/v1/wallets/apple/v1/passes/{pass_type}/{serial}", tag = "Holds and orders",
    summary = "Send Apple Wallet the latest version of a pass",
    description = "With `Authorization: ApplePass` and the pass's token. The pass is void and has no code if its ticket \
        was refunded, transferred or reissued.",
    responses((status = 200, description = "The pass", body = String, content_type = "application/vnd.apple.pkpass")))]
pub(crate) async fn latest(
    Shared(app): Shared<App>,
    Id((pass_type, serial)): Id<(String, String)>,
    headers: HeaderMap,
) -> Result<Response, Problem> {
    Named::by_device(&app, &pass_type, &serial, &headers).await?.file(&app).await
}

#[utoipa::path(post, path = "/api/v1/wallets/apple/v1/devices/{device}/registrations/{pass_type}/{serial}",
    tag = "Holds and orders", summary = "Register an Apple device for updates to a pass",
    description = "With `Authorization: ApplePass` and the pass's token.", request_body = RegistrationBody,
    responses((status = 200, description = "Already registered", body = Object),
        (status = 201, description = "Registered", body = Object)))]
pub(crate) async fn register(
    Shared(app): Shared<App>,
    Id((device, pass_type, serial)): Id<(String, String, String)>,
    mut request: Request,
) -> Result<Reply, Problem> {
    let headers = request.headers().clone();
    // It is no caller's token.
    request.headers_mut().remove(header::AUTHORIZATION);
    let action = Action::from_request(request, &app).await?;
    let named = Named::by_device(&app, &pass_type, &serial, &headers).await?;
    let RegistrationBody { push_token } = action.json()?;
    let fits = (1..=limits::PUSH_TOKEN_CHARS_MAX).contains(&push_token.len());
    if !fits || !push_token.bytes().all(|byte| byte.is_ascii_hexdigit()) {
        return Err(Problem::malformed("body", "/pushToken", "expected hexadecimal digits"));
    }
    let id = named.on(&pass_type, &device);
    let known = app.cluster.state().pass(id).cloned();
    if known.as_ref().is_none_or(|pass| *pass.push_token != push_token) {
        change_pass(&app, named.organization, id, PassChange::Add { push_token: push_token.into() }).await?;
    }
    Reply::json(if known.is_some() { StatusCode::OK } else { StatusCode::CREATED }, &serde_json::Map::new())
}

#[utoipa::path(delete, path = "/api/v1/wallets/apple/v1/devices/{device}/registrations/{pass_type}/{serial}",
    tag = "Holds and orders", summary = "Stop updating a pass on an Apple device",
    description = "With `Authorization: ApplePass` and the pass's token.",
    responses((status = 200, description = "Unregistered", body = Object)))]
pub(crate) async fn unregister(
    Shared(app): Shared<App>,
    Id((device, pass_type, serial)): Id<(String, String, String)>,
    headers: HeaderMap,
) -> Result<Reply, Problem> {
    let named = Named::by_device(&app, &pass_type, &serial, &headers).await?;
    let id = named.on(&pass_type, &device);
    if app.cluster.state().pass(id).is_some() {
        change_pass(&app, named.organization, id, PassChange::Remove).await?;
    }
    Reply::ok(&serde_json::Map::new())
}

#[utoipa::path(get, path = "/api/v1/wallets/apple/v1/devices/{device}/registrations/{pass_type}",
    tag = "Holds and orders", summary = "List an Apple device's updated passes",
    params(("passesUpdatedSince" = Option<String>, Query, description = "The `lastUpdated` of an earlier response")),
    responses((status = 200, description = "Their serial numbers", body = SerialsJson),
        (status = 204, description = "There are none")))]
pub(crate) async fn updated(
    Shared(app): Shared<App>,
    Id((device, pass_type)): Id<(String, String)>,
    uri: Uri,
) -> Result<Reply, Problem> {
    let since_ms: u64 = query::<SinceQuery>(&uri)?.since.and_then(|tag| tag.parse().ok()).unwrap_or_default();
    app.cluster.linearizable().await?;
    let state = app.cluster.state();
    // The device may ask before its notification is recorded, or after.
    let is_updated = |id: &PassId| {
        state.outdated_pass(*id).is_some() || state.pass(*id).is_some_and(|pass| pass.told_at_ms > since_ms)
    };
    let updated = state.passes_on(device_key(&pass_type, &device)).filter(is_updated);
    let serial_numbers: Vec<String> = updated.map(|id| serial_text(id.serial)).collect();
    if serial_numbers.is_empty() {
        return Ok(Reply::none());
    }
    Reply::ok(&SerialsJson { serial_numbers, last_updated: state.now_ms().to_string() })
}

#[utoipa::path(post, path = "/api/v1/wallets/apple/v1/log", tag = "Holds and orders",
    summary = "Receive error messages from Apple Wallet",
    description = "Anybody can send them, so they are logged at the level `debug` only.", request_body = LogBody,
    responses((status = 200, description = "Received", body = Object)))]
pub(crate) async fn log(action: Action) -> Result<Reply, Problem> {
    for message in action.json::<LogBody>()?.logs.iter().take(LOGGED_MAX.0) {
        let said: String = message.chars().take(LOGGED_MAX.1).collect();
        tracing::debug!(?said, "Apple Wallet reports a problem");
    }
    Reply::ok(&serde_json::Map::new())
}
