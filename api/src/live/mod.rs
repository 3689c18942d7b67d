//! `/api/v1/live`: the seat feed over WebSocket. A change's way: feed → `hub` (gathers a tick, writes one frame a
//! showtime) → `frames` (the bytes) → `socket` (a bounded queue each) → browser.
//!
//! Invariant: a showtime's frames form a chain, each beginning where the one before ended; whoever missed one is told
//! to start over. Deliberately not here: the snapshot a viewer begins with (see `seats`).

pub(crate) mod frames;
mod hub;
mod socket;

use axum::body::Body;
use axum::extract::{Request, State as Shared};
use axum::http::{HeaderMap, HeaderValue, Method, StatusCode, header};
use axum::response::Response;
use hyper_util::rt::TokioIo;
use tokio::io::{AsyncRead, AsyncWrite};
use tokio_tungstenite::WebSocketStream;
use tokio_tungstenite::tungstenite::handshake::derive_accept_key;
use tokio_tungstenite::tungstenite::protocol::{Role, WebSocketConfig};

pub(crate) use hub::{Entered, Hub};

use crate::app::App;
use crate::caller::Caller;
use crate::edge::{is_allowed, is_ours};
use crate::problem::{Kind, Problem};
use crate::visit::Visit;
use crate::widget::access;

/// Subprotocol of JSON frames.
const JSON: &str = "usher.live.v1";
/// Subprotocol of packed frames.
const BINARY: &str = "usher.live.v1+binary";
/// Most bytes that a viewer sends in one message.
const MESSAGE_BYTES_MAX: usize = 4 * 1024;

fn has(headers: &HeaderMap, name: &header::HeaderName, token: &str) -> bool {
    headers
        .get_all(name)
        .iter()
        .filter_map(|v| v.to_str().ok())
        .flat_map(|v| v.split(','))
        .any(|t| t.trim().eq_ignore_ascii_case(token))
}

/// The subprotocol to speak: the viewer's first choice that we know.
fn subprotocol(headers: &HeaderMap) -> Option<&'static str> {
    let offered = headers.get_all(header::SEC_WEBSOCKET_PROTOCOL).iter().filter_map(|v| v.to_str().ok());
    offered.flat_map(|v| v.split(',')).map(str::trim).find_map(|name| match name {
        JSON => Some(JSON),
        BINARY => Some(BINARY),
        _ => None,
    })
}

/// Who is at the other end of a socket.
#[derive(Default)]
pub(crate) struct Watcher {
    caller: Caller,
    /// The origin of a page with the widget. It sees only the organizations that have listed it.
    site: Option<Box<str>>,
}

/// Speaks with a viewer until either side ends it.
pub(crate) async fn converse<S>(app: App, watcher: Watcher, stream: S, packed: bool, place: Entered)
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
    socket::run(app, watcher, stream, packed, place).await;
}

#[utoipa::path(get, path = "/api/v1/live", tag = "Availability", summary = "Open the live seat feed (WebSocket)",
    description = "Subprotocol `usher.live.v1` (JSON, the default) or `usher.live.v1+binary`.\n\nSend \
        `{\"subscribe\": {\"showtime\": \"sht_…\", \"from_index\": 17}}` (`from_index` is optional) or \
        `{\"unsubscribe\": {\"showtime\": \"sht_…\"}}`. The reply `{\"subscribed\": {showtime, channel, epoch, \
        index}}` means that you will get every change after `index`.\n\nFrames are `{channel, showtime, epoch, from, \
        to, changes: [[seat, state], …], areas: [[area, free], …]}`. Each has the latest state of the places that \
        changed within 50 ms (longer under load). Seats and areas are numbered as in the geometry's `places` and \
        `areas`. `from` is exclusive and equals `to` of the showtime's previous frame. `{\"heartbeat\": index}` \
        follows every 10 s, after all frames up to that index. `{\"resync\": {showtime}}` and a new `subscribed` mean \
        that frames were skipped: load the seats again. Errors are `{\"error\": {showtime?, code, detail}}`.\n\nAfter \
        `subscribed`, get the seats with `X-Min-Log-Index: index`. Ignore frames with `to` ≤ your index, apply frames \
        with `from` ≤ your index, and otherwise start over.\n\nBinary frames are little-endian: u8 version 1, u8 kind \
        1, u16 0, u32 channel, u64 epoch, u64 from, u64 to, u32 number of seats, u32 number of areas, then u32 seat·4 \
        + state for each seat, then u32 area and u32 free for each area. Everything else is JSON. Reconnect to \
        another node after close code 1012 (this one stops) or 1013 (it has lost the others).",
    responses((status = 101, description = "Switching protocols")))]
pub(crate) async fn upgrade(Shared(app): Shared<App>, request: Request) -> Result<Response, Problem> {
    let (mut parts, body) = request.into_parts();
    let mut watcher = Watcher { caller: Caller::of(&app, &mut parts).await?, site: None };
    let headers = &parts.headers;
    let wrong = |name: &str, detail: &str| Err(Problem::malformed("header", name, detail));
    if parts.method != Method::GET
        || !has(headers, &header::CONNECTION, "upgrade")
        || !has(headers, &header::UPGRADE, "websocket")
    {
        return wrong("Upgrade", "expected an upgrade to a WebSocket");
    }
    if headers.get(header::SEC_WEBSOCKET_VERSION).is_none_or(|v| v != "13") {
        return wrong("Sec-WebSocket-Version", "expected 13");
    }
    let Some(key) = headers.get(header::SEC_WEBSOCKET_KEY) else { return wrong("Sec-WebSocket-Key", "expected a key") };
    if let Some(origin) = headers.get(header::ORIGIN).filter(|origin| !is_ours(&app, origin)) {
        let site = (!is_allowed(&app, origin)).then(|| origin.to_str().unwrap_or_default());
        if site.is_some_and(|site| !access::is_listed(&app.cluster.state(), site)) {
            return Err(Kind::RoleRequired.detail("the page's origin is neither this cluster's nor a listed site"));
        }
        // A browser sends the session's cookie along, whoever made the page.
        watcher = Watcher { caller: Caller::default(), site: site.map(Box::from) };
    }
    if app.is_draining() {
        return Err(Kind::NoLeader.detail("this node is shutting down: use another one"));
    }
    let accept = derive_accept_key(key.as_bytes());
    let protocol = subprotocol(headers);
    let place = app
        .hub
        .enter()
        .ok_or_else(|| Kind::RateLimited.detail("this node has reached its limit of live connections"))?;
    let too_many = || Kind::RateLimited.detail("your address has reached its limit of live connections on this node");
    let share = Visit::of(&parts).and_then(|visit| visit.peer).map(|peer| app.sockets.take(peer).ok_or_else(too_many));
    let share = share.transpose()?;
    let upgraded = hyper::upgrade::on(Request::from_parts(parts, body));
    let packed = protocol == Some(BINARY);
    let hub = app.hub.clone();
    hub.run(async move {
        let Ok(upgraded) = upgraded.await else { return };
        converse(app, watcher, TokioIo::new(upgraded), packed, place).await;
        drop(share);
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
