//! `/api/v1/live`: the seat feed over WebSocket. A change goes from the node's feed through `hub` (one frame per
//! showtime and tick), `frames` (encoding) and `socket` (a bounded queue per viewer) to the browser.
//!
//! Invariant: a showtime's frames form a chain, each starting where the previous one ended. A viewer that misses a
//! frame is told to resync. The initial snapshot is served by `selling::seats`.

pub(crate) mod frames;
mod hub;
pub(crate) mod pacing;
mod socket;

use axum::body::Body;
use axum::extract::{Request, State as AxumState};
use axum::http::{HeaderMap, HeaderValue, Method, StatusCode, header};
use axum::response::Response;
use hyper_util::rt::TokioIo;
use tokio::io::{AsyncRead, AsyncWrite};
use tokio_tungstenite::WebSocketStream;
use tokio_tungstenite::tungstenite::handshake::derive_accept_key;
use tokio_tungstenite::tungstenite::protocol::{Role, WebSocketConfig};

pub(crate) use hub::{Hub, SocketPermit};

use crate::app::App;
use crate::http::caller::Caller;
use crate::http::middleware::cors::{is_allowed_origin, is_own_origin};
use crate::http::problem::{Kind, Problem};
use crate::http::request_context::RequestContext;
use crate::selling::widget::access;

/// Subprotocol of JSON frames.
const JSON: &str = "usher.live.v1";
/// Subprotocol of binary frames, which the code calls packed.
const BINARY: &str = "usher.live.v1+binary";
/// The largest message that a viewer may send.
const MESSAGE_BYTES_MAX: usize = 4 * 1024;

fn has_token(headers: &HeaderMap, name: &header::HeaderName, token: &str) -> bool {
    headers
        .get_all(name)
        .iter()
        .filter_map(|v| v.to_str().ok())
        .flat_map(|v| v.split(','))
        .any(|t| t.trim().eq_ignore_ascii_case(token))
}

/// The first subprotocol offered by the viewer that we support.
fn subprotocol(headers: &HeaderMap) -> Option<&'static str> {
    let offered = headers.get_all(header::SEC_WEBSOCKET_PROTOCOL).iter().filter_map(|v| v.to_str().ok());
    offered.flat_map(|v| v.split(',')).map(str::trim).find_map(|name| match name {
        JSON => Some(JSON),
        BINARY => Some(BINARY),
        _ => None,
    })
}

/// The identity of a socket's client, which decides the showtimes that it can see.
#[derive(Default)]
pub(crate) struct ViewerIdentity {
    caller: Caller,
    /// The origin of a page that embeds the widget. Such a client sees only the showtimes of organizations that have
    /// listed this origin.
    site: Option<Box<str>>,
}

/// Runs the WebSocket protocol on an upgraded connection until either side closes it.
pub(crate) async fn serve_socket<S>(app: App, identity: ViewerIdentity, stream: S, packed: bool, permit: SocketPermit)
where
    S: AsyncRead + AsyncWrite + Unpin,
{
    let config = WebSocketConfig::default()
        .read_buffer_size(MESSAGE_BYTES_MAX)
        .write_buffer_size(0)
        .max_write_buffer_size(4 * 1024 * 1024)
        .max_message_size(Some(MESSAGE_BYTES_MAX))
        .max_frame_size(Some(MESSAGE_BYTES_MAX));
    let stream = WebSocketStream::from_raw_socket(stream, Role::Server, Some(config)).await;
    socket::run(app, identity, stream, packed, permit).await;
}

#[utoipa::path(get, path = "/api/v1/live", tag = "Availability", summary = "Open the live seat feed (WebSocket)",
    description = "Subprotocol `usher.live.v1` (JSON, the default) or `usher.live.v1+binary`.\n\nSend \
        `{\"subscribe\": {\"showtime\": \"sht_…\", \"from_index\": 17}}` (`from_index` is optional) or \
        `{\"unsubscribe\": {\"showtime\": \"sht_…\"}}`. The reply `{\"subscribed\": {showtime, channel, epoch, \
        index}}` means that you will get every change after `index`.\n\nFrames are `{channel, showtime, epoch, from, \
        to, changes: [[seat, state], …], areas: [[area, free], …]}`. Each has the latest state of the places that \
        changed within 50 ms, or up to 2 s with many viewers. Seats and areas are numbered as in the geometry's \
        `places` and `areas`. `from` is exclusive and equals `to` of the showtime's previous frame. \
        `{\"heartbeat\": index}` follows every 10 s, after all frames up to that index. \
        `{\"resync\": {showtime}}` and a new `subscribed` mean that frames were skipped: load the seats again. \
        Errors are `{\"error\": {showtime?, code, detail}}`.\n\nAfter \
        `subscribed`, get the seats with `X-Min-Log-Index: index`. Ignore frames with `to` ≤ your index, apply frames \
        with `from` ≤ your index, and otherwise start over.\n\nBinary frames are little-endian: u8 version 1, u8 kind \
        1, u16 0, u32 channel, u64 epoch, u64 from, u64 to, u32 number of seats, u32 number of areas, then u32 seat·4 \
        + state for each seat, then u32 area and u32 free for each area. Everything else is JSON. Reconnect to \
        another node after close code 1012 (this one stops) or 1013 (it has lost the others).",
    responses((status = 101, description = "Switching protocols")))]
pub(crate) async fn upgrade(AxumState(app): AxumState<App>, request: Request) -> Result<Response, Problem> {
    let (mut parts, body) = request.into_parts();
    let mut identity = ViewerIdentity { caller: Caller::identify(&app, &mut parts).await?, site: None };
    let headers = &parts.headers;
    let bad_header = |name: &str, detail: &str| Err(Problem::malformed("header", name, detail));
    if parts.method != Method::GET
        || !has_token(headers, &header::CONNECTION, "upgrade")
        || !has_token(headers, &header::UPGRADE, "websocket")
    {
        return bad_header("Upgrade", "expected an upgrade to a WebSocket");
    }
    if headers.get(header::SEC_WEBSOCKET_VERSION).is_none_or(|v| v != "13") {
        return bad_header("Sec-WebSocket-Version", "expected 13");
    }
    let Some(key) = headers.get(header::SEC_WEBSOCKET_KEY) else {
        return bad_header("Sec-WebSocket-Key", "expected a key");
    };
    if let Some(origin) = headers.get(header::ORIGIN).filter(|origin| !is_own_origin(&app, origin)) {
        let site = (!is_allowed_origin(&app, origin)).then(|| origin.to_str().unwrap_or_default());
        if site.is_some_and(|site| !access::is_listed(&app.cluster.state(), site)) {
            return Err(Kind::RoleRequired.detail("the page's origin is neither this cluster's nor a listed site"));
        }
        // Browsers send the session cookie from any origin, so treat a cross-origin client as anonymous.
        identity = ViewerIdentity { caller: Caller::default(), site: site.map(Box::from) };
    }
    if app.is_draining() {
        return Err(Kind::NoLeader.detail("this node is shutting down: use another one"));
    }
    let accept = derive_accept_key(key.as_bytes());
    let protocol = subprotocol(headers);
    let permit = app
        .selling
        .hub
        .try_acquire_socket()
        .ok_or_else(|| Kind::RateLimited.detail("this node has reached its limit of live connections"))?;
    let too_many = || Kind::RateLimited.detail("your address has reached its limit of live connections on this node");
    let address_permit = RequestContext::from_parts(&parts)
        .and_then(|context| context.client)
        .map(|peer| app.selling.sockets.try_acquire(peer).ok_or_else(too_many));
    let address_permit = address_permit.transpose()?;
    let upgraded = hyper::upgrade::on(Request::from_parts(parts, body));
    let packed = protocol == Some(BINARY);
    let hub = app.selling.hub.clone();
    hub.spawn(async move {
        let Ok(upgraded) = upgraded.await else { return };
        serve_socket(app, identity, TokioIo::new(upgraded), packed, permit).await;
        drop(address_permit);
    });
    let mut response = Response::new(Body::empty());
    *response.status_mut() = StatusCode::SWITCHING_PROTOCOLS;
    let headers = response.headers_mut();
    headers.insert(header::CONNECTION, HeaderValue::from_static("upgrade"));
    headers.insert(header::UPGRADE, HeaderValue::from_static("websocket"));
    if let Ok(accept) = HeaderValue::try_from(accept) {
        headers.insert(header::SEC_WEBSOCKET_ACCEPT, accept);
    }
    if let Some(protocol) = protocol {
        headers.insert(header::SEC_WEBSOCKET_PROTOCOL, HeaderValue::from_static(protocol));
    }
    Ok(response)
}
