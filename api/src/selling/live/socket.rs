//! One viewer's connection: its subscriptions and its outgoing queue. A viewer that is too slow loses frames and has to
//! resync, so it never delays other viewers.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use booking::ids::ShowtimeId;
use futures_util::{SinkExt, StreamExt};
use serde::Deserialize;
use tokio::io::{AsyncRead, AsyncWrite};
use tokio_tungstenite::WebSocketStream;
use tokio_tungstenite::tungstenite::protocol::CloseFrame;
use tokio_tungstenite::tungstenite::protocol::frame::coding::CloseCode;
use tokio_tungstenite::tungstenite::{Message, Utf8Bytes};

use super::hub::{SocketPermit, Viewer};
use super::{ViewerIdentity, frames};
use crate::app::{App, CATCH_UP_TIMEOUT};
use crate::catalogue::visibility;
use crate::http::server::wait_until_true;
use crate::selling::widget::access;

/// Showtimes that one viewer may watch at a time.
const SUBSCRIPTIONS_MAX: usize = 64;
/// A viewer is disconnected if sending one message takes longer than this.
const SEND_TIMEOUT: Duration = Duration::from_secs(20);
/// The time allowed for the closing handshake.
const CLOSE_TIMEOUT: Duration = Duration::from_secs(1);

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Subscribe {
    showtime: String,
    from_index: Option<u64>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Unsubscribe {
    showtime: String,
}

#[derive(Deserialize)]
#[serde(rename_all = "snake_case")]
enum ClientMessage {
    Subscribe(Subscribe),
    Unsubscribe(Unsubscribe),
}

struct Session {
    app: App,
    identity: ViewerIdentity,
    viewer: Arc<Viewer>,
    showtimes: BTreeSet<ShowtimeId>,
}

/// Serves a socket until either side closes it.
pub(super) async fn run<S: AsyncRead + AsyncWrite + Unpin>(
    app: App,
    identity: ViewerIdentity,
    mut stream: WebSocketStream<S>,
    packed: bool,
    _permit: SocketPermit,
) {
    let hub = app.selling.hub.clone();
    let (viewer, mut queue) = hub.add_viewer(packed);
    let mut closing = hub.closing();
    let mut session = Session { app, identity, viewer, showtimes: BTreeSet::new() };
    loop {
        tokio::select! {
            biased;
            () = wait_until_true(&mut closing) => {
                close_gracefully(&mut stream, Some(reconnect_frame(CloseCode::Restart))).await;
                break;
            }
            message = queue.recv() => {
                let Some(message) = message else { break };
                if !send(&mut stream, message).await {
                    break;
                }
                if queue.is_empty() {
                    session.resync_if_needed();
                }
            }
            request = stream.next() => match request {
                Some(Ok(Message::Text(text))) => {
                    if session.handle_message(&text).await.is_err() {
                        close_gracefully(&mut stream, Some(reconnect_frame(CloseCode::Again))).await;
                        break;
                    }
                }
                Some(Ok(Message::Binary(_))) => {
                    session.viewer.enqueue(frames::error(None, "malformed-request", "expected text"));
                }
                Some(Ok(Message::Ping(_) | Message::Pong(_) | Message::Frame(_))) => {}
                Some(Ok(Message::Close(_))) => {
                    close_gracefully(&mut stream, None).await;
                    break;
                }
                Some(Err(_)) | None => break,
            },
            () = session.viewer.wake.notified() => {
                if queue.is_empty() {
                    session.resync_if_needed();
                }
            }
        }
    }
    hub.remove_viewer(&session.viewer, session.showtimes.into_iter());
}

/// Starts or answers the closing handshake and waits for it to finish. Dropping the socket earlier would lose the last
/// frame.
async fn close_gracefully<S: AsyncRead + AsyncWrite + Unpin>(
    stream: &mut WebSocketStream<S>,
    first: Option<CloseFrame>,
) {
    let handshake = async {
        if let Some(frame) = first {
            drop(stream.close(Some(frame)).await);
        }
        // The WebSocket library only replies to a close frame while the stream is being read.
        while let Some(Ok(_)) = stream.next().await {}
    };
    drop(tokio::time::timeout(CLOSE_TIMEOUT, handshake).await);
}

async fn send<S: AsyncRead + AsyncWrite + Unpin>(stream: &mut WebSocketStream<S>, message: Message) -> bool {
    matches!(tokio::time::timeout(SEND_TIMEOUT, stream.send(message)).await, Ok(Ok(())))
}

fn reconnect_frame(code: CloseCode) -> CloseFrame {
    CloseFrame { code, reason: "reconnect to another node".into() }
}

fn not_found(showtime: &str) -> Message {
    frames::error(Some(showtime), "not-found", "there is no such showtime")
}

impl Session {
    /// Handles a message from the viewer. Fails if this node cannot tell whether a showtime exists, because it is cut
    /// off from the cluster.
    async fn handle_message(&mut self, text: &Utf8Bytes) -> Result<(), raft::Error> {
        match serde_json::from_str::<ClientMessage>(text) {
            Ok(ClientMessage::Subscribe(request)) => self.subscribe(&request).await?,
            Ok(ClientMessage::Unsubscribe(request)) => {
                if let Ok(showtime) = request.showtime.parse()
                    && self.showtimes.remove(&showtime)
                {
                    self.app.selling.hub.unsubscribe(&self.viewer, showtime);
                }
            }
            Err(error) => self.viewer.enqueue(frames::error(None, "malformed-request", &error.to_string())),
        }
        Ok(())
    }

    fn can_see(&self, showtime: ShowtimeId) -> bool {
        let (state, ViewerIdentity { caller, site }) = (self.app.cluster.state(), &self.identity);
        visibility::showtime(&state, caller, showtime).is_some_and(|found| {
            site.as_ref().is_none_or(|site| access::is_listed_by(&state, found.organization, site))
        })
    }

    async fn subscribe(&mut self, request: &Subscribe) -> Result<(), raft::Error> {
        let not_found = || not_found(&request.showtime);
        let Ok(showtime) = request.showtime.parse::<ShowtimeId>() else {
            self.viewer.enqueue(not_found());
            return Ok(());
        };
        if self.showtimes.len() >= SUBSCRIPTIONS_MAX && !self.showtimes.contains(&showtime) {
            let error = frames::error(Some(&request.showtime), "too-many-places", "at most 64 showtimes at a time");
            self.viewer.enqueue(error);
            return Ok(());
        }
        // A viewer that comes from another node may be ahead of this one.
        let mut from_index = request.from_index;
        let behind = match from_index {
            Some(index) if index > self.app.cluster.applied() => {
                self.app.cluster.wait_applied(index, CATCH_UP_TIMEOUT).await.is_err()
            }
            _ => false,
        };
        if !self.can_see(showtime) {
            self.app.cluster.linearizable().await?;
            if !self.can_see(showtime) {
                self.viewer.enqueue(not_found());
                return Ok(());
            }
        }
        if behind {
            self.app.selling.hub.resyncs.fetch_add(1, Ordering::Relaxed);
            self.viewer.enqueue(frames::resync(showtime));
            from_index = None;
        }
        self.showtimes.insert(showtime);
        self.app.selling.hub.subscribe(&self.viewer, showtime, from_index);
        Ok(())
    }

    /// Resyncs all showtimes if the viewer has lost frames. Called when its queue is empty.
    fn resync_if_needed(&mut self) {
        if !self.viewer.is_lagging() {
            return;
        }
        let hub = &self.app.selling.hub;
        // Leave all channels first, so that no frame from before the resync is queued between the messages below.
        for showtime in &self.showtimes {
            hub.unsubscribe(&self.viewer, *showtime);
        }
        self.viewer.begin_resync();
        let (existing, deleted): (BTreeSet<ShowtimeId>, BTreeSet<ShowtimeId>) = {
            let state = self.app.cluster.state();
            self.showtimes.iter().partition(|id| state.showtime(**id).is_some())
        };
        for showtime in deleted {
            self.viewer.enqueue(not_found(&showtime.to_string()));
        }
        self.showtimes = existing;
        for showtime in &self.showtimes {
            hub.resyncs.fetch_add(1, Ordering::Relaxed);
            self.viewer.enqueue(frames::resync(*showtime));
            hub.subscribe(&self.viewer, *showtime, None);
        }
    }
}
