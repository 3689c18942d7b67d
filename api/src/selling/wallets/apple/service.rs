//! `/api/v1/wallets/apple/…`: downloading a pass, and the web service that Wallet calls for updates. Apple defines the
//! paths after `v1`, their bodies and their status codes. A pass's token is valid only for its own serial number.

use axum::extract::{FromRequest, Request, State as AxumState};
use axum::http::{HeaderMap, HeaderValue, StatusCode, Uri, header};
use axum::response::{IntoResponse, Response};
use booking::command::PassChange;
use booking::ids::OrganizationId;
use booking::limits;
use booking::selling::wallets::{PassId, Platform, Serial, WalletId};
use documents::pass::{parse_serial, serial_text};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::Signer;
use crate::app::App;
use crate::catalogue::programme::base_url;
use crate::http::idempotency::hash_parts;
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::{Consistency, Id, query};
use crate::http::response::ApiResponse;
use crate::http::tokens::constant_time_eq;
use crate::http::write_request::WriteRequest;
use crate::selling::wallets::{change_pass, credentials, pass_content};

const PKPASS: &str = "application/vnd.apple.pkpass";
const LINK_TTL_MS: u64 = 10 * 60_000;
/// The most messages to log from one request.
const LOGGED_MESSAGES_MAX: usize = 5;
/// The most characters to log of each message.
const LOGGED_CHARS_MAX: usize = 400;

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
    format!("{}/api/v1/wallets/apple", base_url(app))
}

/// A download link for a pass. The token is in the URL, because browsers hand a pass to Wallet only on navigation,
/// which cannot carry custom headers.
pub(in crate::selling::wallets) fn link(app: &App, signer: &Signer, serial: Serial) -> String {
    let (serial, until) = (serial_text(serial), app.now_ms() + LINK_TTL_MS);
    let token = signer.token(&format!("{serial} {until}"));
    format!("{}/downloads/{serial}?until={until}&token={token}", service_url(app))
}

/// A pass for which the request has a valid token.
struct AuthorizedPass {
    serial: Serial,
    organization: OrganizationId,
    signer: Signer,
}

impl AuthorizedPass {
    /// Verifies that `token` is the HMAC of `text` under the key of the pass's organization.
    async fn verify(app: &App, serial: &str, text: &str, token: &str) -> Result<Self, Problem> {
        let serial = parse_serial(serial).ok_or_else(|| Kind::TokenInvalid.problem())?;
        app.cluster.linearizable().await?;
        let organization = app.cluster.state().pass_subject(serial).map(|subject| subject.order.organization);
        let authorized = organization.and_then(|organization| {
            let signer = credentials::open(app, WalletId { organization, platform: Platform::Apple })?;
            Some(Self { serial, organization, signer })
        });
        let is_right = |authorized: &Self| constant_time_eq(authorized.signer.token(text).as_bytes(), token.as_bytes());
        authorized.filter(is_right).ok_or_else(|| Kind::TokenInvalid.problem())
    }

    async fn from_device_request(
        app: &App,
        pass_type: &str,
        serial: &str,
        headers: &HeaderMap,
    ) -> Result<Self, Problem> {
        let token =
            headers.get(header::AUTHORIZATION).and_then(|value| value.to_str().ok()?.strip_prefix("ApplePass "));
        let authorized = Self::verify(app, serial, serial, token.ok_or_else(|| Kind::TokenMissing.problem())?).await?;
        if authorized.signer.pass_type == pass_type { Ok(authorized) } else { Err(Kind::TokenInvalid.problem()) }
    }

    fn pass_id(&self, pass_type: &str, device: &str) -> PassId {
        PassId { serial: self.serial, platform: Platform::Apple, device: device_key(pass_type, device) }
    }

    async fn into_pkpass_response(self, app: &App) -> Result<Response, Problem> {
        let now_ms = app.wall_ms();
        if self.signer.expires_at_ms <= now_ms {
            return Err(Kind::Conflict
                .detail("the organizer's certificate for Apple Wallet has expired")
                .with_reason("wallet-unavailable"));
        }
        let content =
            pass_content(&app.cluster.state(), &app.tokens, self.serial).ok_or_else(|| Kind::NotFound.problem())?;
        // Wallet rejects a pass whose service URL does not use TLS. Loopback URLs are kept, since only a simulator or a
        // test can use them.
        let allowed_prefixes = ["https://", "http://127.0.0.1:", "http://localhost:"];
        let service =
            Some(service_url(app)).filter(|url| allowed_prefixes.iter().any(|prefix| url.starts_with(prefix)));
        let file = app.selling.print_pool.run(move || self.signer.build_pass(&content, service, now_ms)).await?;
        let file = file.map_err(|error| {
            tracing::error!(%error, "cannot build a pass for Apple Wallet");
            Kind::Internal.problem()
        })?;
        let mut response = ApiResponse::bytes(PKPASS, file.into()).into_response();
        // Wallet reports an error if `Last-Modified` is missing. `If-Modified-Since` is ignored and the pass is always
        // sent in full, because two versions can be made within the same second.
        let now = jiff::Timestamp::from_millisecond(now_ms.cast_signed()).unwrap_or_default();
        let modified = HeaderValue::try_from(now.strftime("%a, %d %b %Y %H:%M:%S GMT").to_string());
        response.headers_mut().extend(modified.ok().map(|value| (header::LAST_MODIFIED, value)));
        let name = HeaderValue::from_static("inline; filename=\"ticket.pkpass\"");
        response.headers_mut().insert(header::CONTENT_DISPOSITION, name);
        Ok(response)
    }
}

/// A device's identifier is also the secret that lets it list its passes, so only a hash is stored.
fn device_key(pass_type: &str, device: &str) -> u128 {
    hash_parts(&[pass_type.as_bytes(), device.as_bytes()])
}

#[utoipa::path(get, path = "/api/v1/wallets/apple/downloads/{serial}", tag = "Holds and orders",
    summary = "Download a pass for Apple Wallet",
    description = "`POST /api/v1/tickets/{ticket}/passes` makes the link.",
    params(("until" = u64, Query, description = "Part of the link"), ("token" = String, Query, description = "Part of the link")),
    responses((status = 200, description = "The pass", body = String, content_type = "application/vnd.apple.pkpass")))]
pub(crate) async fn download(
    AxumState(app): AxumState<App>,
    Id(serial): Id<String>,
    uri: Uri,
) -> Result<Response, Problem> {
    let LinkQuery { until, token } = query(&uri)?;
    let authorized = AuthorizedPass::verify(&app, &serial, &format!("{serial} {until}"), &token).await?;
    if until <= app.now_ms() {
        return Err(Kind::TokenExpired.detail("the link has expired: add the ticket from its page again"));
    }
    authorized.into_pkpass_response(&app).await
}

#[utoipa::path(get, path = "/api/v1/wallets/apple/v1/passes/{pass_type}/{serial}", tag = "Holds and orders",
    summary = "Send Apple Wallet the latest version of a pass",
    description = "With `Authorization: ApplePass` and the pass's token. The pass is void and has no code if its ticket \
        was refunded, transferred or reissued.",
    responses((status = 200, description = "The pass", body = String, content_type = "application/vnd.apple.pkpass")))]
pub(crate) async fn latest(
    AxumState(app): AxumState<App>,
    Id((pass_type, serial)): Id<(String, String)>,
    headers: HeaderMap,
) -> Result<Response, Problem> {
    AuthorizedPass::from_device_request(&app, &pass_type, &serial, &headers).await?.into_pkpass_response(&app).await
}

#[utoipa::path(post, path = "/api/v1/wallets/apple/v1/devices/{device}/registrations/{pass_type}/{serial}",
    tag = "Holds and orders", summary = "Register an Apple device for updates to a pass",
    description = "With `Authorization: ApplePass` and the pass's token.", request_body = RegistrationBody,
    responses((status = 200, description = "Already registered", body = Object),
        (status = 201, description = "Registered", body = Object)))]
pub(crate) async fn register(
    AxumState(app): AxumState<App>,
    Id((device, pass_type, serial)): Id<(String, String, String)>,
    mut request: Request,
) -> Result<ApiResponse, Problem> {
    let headers = request.headers().clone();
    // The header holds a pass token, which must not be mistaken for a caller's credentials.
    request.headers_mut().remove(header::AUTHORIZATION);
    let write_request = WriteRequest::from_request(request, &app).await?;
    let authorized = AuthorizedPass::from_device_request(&app, &pass_type, &serial, &headers).await?;
    let RegistrationBody { push_token } = write_request.json()?;
    let has_valid_length = (1..=limits::PUSH_TOKEN_CHARS_MAX).contains(&push_token.len());
    if !has_valid_length || !push_token.bytes().all(|byte| byte.is_ascii_hexdigit()) {
        return Err(Problem::malformed("body", "/pushToken", "expected hexadecimal digits"));
    }
    let id = authorized.pass_id(&pass_type, &device);
    let existing = app.cluster.state().pass(id).cloned();
    if existing.as_ref().is_none_or(|pass| *pass.push_token != push_token) {
        change_pass(&app, authorized.organization, id, PassChange::Add { push_token: push_token.into() }).await?;
    }
    ApiResponse::json(if existing.is_some() { StatusCode::OK } else { StatusCode::CREATED }, &serde_json::Map::new())
}

#[utoipa::path(delete, path = "/api/v1/wallets/apple/v1/devices/{device}/registrations/{pass_type}/{serial}",
    tag = "Holds and orders", summary = "Stop updating a pass on an Apple device",
    description = "With `Authorization: ApplePass` and the pass's token.",
    responses((status = 200, description = "Unregistered", body = Object)))]
pub(crate) async fn unregister(
    AxumState(app): AxumState<App>,
    Id((device, pass_type, serial)): Id<(String, String, String)>,
    headers: HeaderMap,
) -> Result<ApiResponse, Problem> {
    let authorized = AuthorizedPass::from_device_request(&app, &pass_type, &serial, &headers).await?;
    let id = authorized.pass_id(&pass_type, &device);
    if app.cluster.state().pass(id).is_some() {
        change_pass(&app, authorized.organization, id, PassChange::Remove).await?;
    }
    ApiResponse::ok(&serde_json::Map::new())
}

#[utoipa::path(get, path = "/api/v1/wallets/apple/v1/devices/{device}/registrations/{pass_type}",
    tag = "Holds and orders", summary = "List an Apple device's updated passes",
    params(("passesUpdatedSince" = Option<String>, Query, description = "The `lastUpdated` of an earlier response")),
    responses((status = 200, description = "Their serial numbers", body = SerialsJson),
        (status = 204, description = "There are none")))]
pub(crate) async fn updated(
    AxumState(app): AxumState<App>,
    Id((device, pass_type)): Id<(String, String)>,
    uri: Uri,
) -> Result<ApiResponse, Problem> {
    let since_ms: u64 = query::<SinceQuery>(&uri)?.since.and_then(|tag| tag.parse().ok()).unwrap_or_default();
    let state = app.read(Consistency::Linearizable).await?;
    // A tag from before cluster time was set back says nothing about what the device has seen.
    let since_ms = if since_ms > state.now_ms() && since_ms <= state.time_set_back_from_ms() { 0 } else { since_ms };
    // A pass counts as updated if its push notification is still due or was sent after `since_ms`, because the device
    // may ask before or after the sending has been recorded.
    let is_updated = |id: &PassId| {
        state.outdated_pass(*id).is_some() || state.pass(*id).is_some_and(|pass| pass.pushed_at_ms > since_ms)
    };
    let updated = state.passes_on(device_key(&pass_type, &device)).filter(is_updated);
    let serial_numbers: Vec<String> = updated.map(|id| serial_text(id.serial)).collect();
    if serial_numbers.is_empty() {
        return Ok(ApiResponse::no_content());
    }
    ApiResponse::ok(&SerialsJson { serial_numbers, last_updated: state.now_ms().to_string() })
}

#[utoipa::path(post, path = "/api/v1/wallets/apple/v1/log", tag = "Holds and orders",
    summary = "Receive error messages from Apple Wallet",
    description = "Anybody can send them, so they are logged at the level `debug` only.", request_body = LogBody,
    responses((status = 200, description = "Received", body = Object)))]
pub(crate) async fn log(request: WriteRequest) -> Result<ApiResponse, Problem> {
    for message in request.json::<LogBody>()?.logs.iter().take(LOGGED_MESSAGES_MAX) {
        let logged: String = message.chars().take(LOGGED_CHARS_MAX).collect();
        tracing::debug!(?logged, "Apple Wallet reports a problem");
    }
    ApiResponse::ok(&serde_json::Map::new())
}
