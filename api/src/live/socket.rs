//! One viewer's connection: its subscriptions and its outgoing queue. A slow viewer starts again and delays nobody
//! else.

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

use super::hub::{Entered, Viewer};
use super::{Watcher, frames};
use crate::app::{App, BEHIND};
use crate::serve::is_true;
use crate::visibility;
use crate::widget::access;

/// Showtimes that one viewer may watch at a time.
const SUBSCRIPTIONS_MAX: usize = 64;
/// A viewer that takes nothing for so long is let go.
const STALLED: Duration = Duration::from_secs(20);
/// Time for saying goodbye.
const PARTED_WITHIN: Duration = Duration::from_secs(1);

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

/// What a viewer sends.
#[derive(Deserialize)]
#[serde(rename_all = "snake_case")]
enum Asked {
    Subscribe(Subscribe),
    Unsubscribe(Unsubscribe),
}

struct Session {
    app: App,
    watcher: Watcher,
    viewer: Arc<Viewer>,
    showtimes: BTreeSet<ShowtimeId>,
}

/// Serves a socket until either side closes it.
pub(super) async fn run<S: AsyncRead + AsyncWrite + Unpin>(
    app: App,
    watcher: Watcher,
    mut stream: WebSocketStream<S>,
    packed: bool,
    _place: Entered,
) {
    let hub = app.hub.clone();
    let (viewer, mut queue) = hub.viewer(packed);
    let mut closing = hub.closing();
    let mut session = Session { app, watcher, viewer, showtimes: BTreeSet::new() };
    loop {
        tokio::select! {
            biased;
            () = is_true(&mut closing) => {
                part(&mut stream, Some(elsewhere(CloseCode::Restart))).await;
                break;
            }
            message = queue.recv() => {
                let Some(message) = message else { break };
                let sent = send(&mut stream, message).await;
                hub.written();
                if !sent {
                    break;
                }
                if queue.is_empty() {
                    session.start_over();
                }
            }
            asked = stream.next() => match asked {
                Some(Ok(Message::Text(text))) => {
                    if session.ask(&text).await.is_err() {
                        part(&mut stream, Some(elsewhere(CloseCode::Again))).await;
                        break;
                    }
                }
                Some(Ok(Message::Binary(_))) => {
                    let error = frames::error(None, "malformed-request", "expected text");
                    hub.hand(&session.viewer, error);
                }
                Some(Ok(Message::Ping(_) | Message::Pong(_) | Message::Frame(_))) => {}
                Some(Ok(Message::Close(_))) => {
                    part(&mut stream, None).await;
                    break;
                }
                Some(Err(_)) | None => break,
            },
            () = session.viewer.wake.notified() => {
                if queue.is_empty() {
                    session.start_over();
                }
            }
        }
    }
    // What still waits is nobody's any more.
    queue.close();
    while queue.try_recv().is_ok() {
        hub.written();
    }
    hub.leave(&session.viewer, session.showtimes.into_iter());
}

/// Says goodbye, or answers the viewer's, and waits for the end of it: a socket that is dropped before takes the last frame with it.
async fn part<S: AsyncRead + AsyncWrite + Unpin>(stream: &mut WebSocketStream<S>, first: Option<CloseFrame>) {
    let parted = async {
        if let Some(frame) = first {
            drop(stream.close(Some(frame)).await);
        }
        // Whoever reads on answers a goodbye by it.
        while let Some(Ok(_)) = stream.next().await {}
    };
    drop(tokio::time::timeout(PARTED_WITHIN, parted).await);
}

async fn send<S: AsyncRead + AsyncWrite + Unpin>(stream: &mut WebSocketStream<S>, message: Message) -> bool {
    matches!(tokio::time::timeout(STALLED, stream.send(message)).await, Ok(Ok(())))
}

fn elsewhere(code: CloseCode) -> CloseFrame {
    CloseFrame { code, reason: "reconnect to another node".into() }
}

fn missing(showtime: &str) -> Message {
    frames::error(Some(showtime), "not-found", "there is no such showtime")
}

impl Session {
    /// Fails if this node cannot tell whether a showtime exists, because it has lost the others.
    async fn ask(&mut self, text: &Utf8Bytes) -> Result<(), raft::Error> {
        match serde_json::from_str::<Asked>(text) {
            Ok(Asked::Subscribe(asked)) => self.subscribe(&asked).await?,
            Ok(Asked::Unsubscribe(asked)) => {
                if let Ok(showtime) = asked.showtime.parse()
                    && self.showtimes.remove(&showtime)
                {
                    self.app.hub.unsubscribe(&self.viewer, showtime);
                }
            }
            Err(error) => self.say(frames::error(None, "malformed-request", &error.to_string())),
        }
        Ok(())
    }

    fn say(&self, message: Message) {
        self.app.hub.hand(&self.viewer, message);
    }

    fn sees(&self, showtime: ShowtimeId) -> bool {
        let (state, Watcher { caller, site }) = (self.app.cluster.state(), &self.watcher);
        visibility::showtime(&state, caller, showtime)
            .is_some_and(|found| site.as_ref().is_none_or(|site| access::lists(&state, found.organization, site)))
    }

    async fn subscribe(&mut self, asked: &Subscribe) -> Result<(), raft::Error> {
        let missing = || missing(&asked.showtime);
        let Ok(showtime) = asked.showtime.parse::<ShowtimeId>() else {
            self.say(missing());
            return Ok(());
        };
        if self.showtimes.len() >= SUBSCRIPTIONS_MAX && !self.showtimes.contains(&showtime) {
            let error = frames::error(Some(&asked.showtime), "too-many-places", "at most 64 showtimes at a time");
            self.say(error);
            return Ok(());
        }
        // A viewer that comes from another node may know more than this one does yet.
        let mut from_index = asked.from_index;
        let behind = match from_index {
            Some(index) if index > self.app.cluster.applied() => {
                self.app.cluster.wait_applied(index, BEHIND).await.is_err()
            }
            _ => false,
        };
        if !self.sees(showtime) {
            self.app.cluster.linearizable().await?;
            if !self.sees(showtime) {
                self.say(missing());
                return Ok(());
            }
        }
        if behind {
            self.app.hub.resyncs.fetch_add(1, Ordering::Relaxed);
            self.say(frames::resync(showtime));
            from_index = None;
        }
        self.showtimes.insert(showtime);
        self.app.hub.subscribe(&self.viewer, showtime, from_index);
        Ok(())
    }

    /// A viewer that lost frames starts over with each of its showtimes, now that its queue is empty.
    fn start_over(&mut self) {
        if !self.viewer.has_lost() {
            return;
        }
        let hub = &self.app.hub;
        // Out of all channels first: no frame of the old chain may come between.
        for showtime in &self.showtimes {
            hub.unsubscribe(&self.viewer, *showtime);
        }
        self.viewer.starts_over();
        let (there, gone): (BTreeSet<ShowtimeId>, BTreeSet<ShowtimeId>) = {
            let state = self.app.cluster.state();
            self.showtimes.iter().partition(|id| state.showtime(**id).is_some())
        };
        for showtime in gone {
            self.say(missing(&showtime.to_string()));
        }
        self.showtimes = there;
        for showtime in &self.showtimes {
            hub.resyncs.fetch_add(1, Ordering::Relaxed);
            self.say(frames::resync(*showtime));
            hub.subscribe(&self.viewer, *showtime, None);
        }
    }
}
