//! A live feed client that follows the documented protocol: subscribe, fetch a snapshot, apply frames, drop old ones,
//! and resync after a gap. The client checks the index range of each frame. It never reconnects automatically, so that
//! tests control when and to which node it reconnects.

use std::collections::BTreeMap;
use std::time::Duration;

use futures_util::{SinkExt, StreamExt};
use serde_json::{Value, json};
use tokio::net::TcpStream;
use tokio::time::timeout;
use tokio_tungstenite::tungstenite::Message;
use tokio_tungstenite::tungstenite::client::IntoClientRequest;
use tokio_tungstenite::{MaybeTlsStream, WebSocketStream, connect_async};

use crate::fixture::text;
use crate::harness::{Cluster, WAIT_TIMEOUT};
use crate::http::Call;
use crate::packed;
use crate::waiting::until;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Encoding {
    Json,
    Packed,
}

/// A batch of changes to one showtime, decoded from either encoding.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Frame {
    pub channel: u64,
    pub from: u64,
    pub to: u64,
    pub seats: Vec<(usize, u8)>,
    pub areas: Vec<(usize, u64)>,
}

/// A client that watches one showtime on one node.
pub struct Viewer {
    pub node: usize,
    pub encoding: Encoding,
    showtime: String,
    socket: WebSocketStream<MaybeTlsStream<TcpStream>>,
    channel: u64,
    /// The seat map: each seat is 0 (free), 1 (held), 2 (sold) or 3 (blocked).
    pub seats: Vec<u8>,
    /// The number of free places in each area that has changed.
    pub areas: BTreeMap<usize, u64>,
    /// The log index that the seat map reflects.
    pub index: u64,
    /// The `to` of the last frame since subscribing.
    last_to: Option<u64>,
    /// How often the viewer had to discard its map and fetch a new snapshot.
    pub resyncs: usize,
    pub frames: usize,
}

/// Why a socket was closed.
#[derive(Debug)]
pub struct Closed {
    pub code: Option<u16>,
    pub reason: String,
}

impl Viewer {
    /// Connects, subscribes and fetches the first snapshot.
    pub async fn open(cluster: &Cluster, node: usize, showtime: &str, encoding: Encoding) -> Self {
        let mut viewer = Self::connect_only(cluster, node, showtime, encoding).await;
        viewer.subscribe(cluster, None).await;
        viewer
    }

    /// Connects and subscribes, expecting the node to close the connection instead of confirming.
    pub async fn expect_rejection(cluster: &Cluster, node: usize, showtime: &str) -> Closed {
        let mut viewer = Self::connect_only(cluster, node, showtime, Encoding::Json).await;
        viewer.send_subscription(None).await;
        // A heartbeat may come first.
        match viewer.process_next(cluster, WAIT_TIMEOUT).await {
            Ok(()) => viewer.process_next(cluster, WAIT_TIMEOUT).await.expect_err("the node closes the connection"),
            Err(closed) => closed,
        }
    }

    async fn connect_only(cluster: &Cluster, node: usize, showtime: &str, encoding: Encoding) -> Self {
        let socket = connect(cluster, node, encoding).await;
        Self {
            node,
            encoding,
            showtime: showtime.to_owned(),
            socket,
            channel: 0,
            seats: Vec::new(),
            areas: BTreeMap::new(),
            index: 0,
            last_to: None,
            resyncs: 0,
            frames: 0,
        }
    }

    /// Reconnects to another node and resumes from the current index.
    pub async fn move_to(&mut self, cluster: &Cluster, node: usize) {
        self.socket = connect(cluster, node, self.encoding).await;
        self.node = node;
        let from = self.index;
        self.subscribe(cluster, Some(from)).await;
    }

    async fn subscribe(&mut self, cluster: &Cluster, from: Option<u64>) {
        self.send_subscription(from).await;
        self.await_subscribed(cluster).await;
    }

    async fn send_subscription(&mut self, from: Option<u64>) {
        let mut subscription = json!({ "showtime": self.showtime });
        if let Some(from) = from {
            subscription["from_index"] = from.into();
        }
        let text = json!({ "subscribe": subscription }).to_string();
        self.socket.send(Message::text(text)).await.expect("the socket takes a subscription");
    }

    /// Waits for the `subscribed` message, and fetches a snapshot if the map is older than the start of the
    /// subscription.
    async fn await_subscribed(&mut self, cluster: &Cluster) {
        let start = loop {
            let message = self.receive(WAIT_TIMEOUT).await.expect("an answer to a subscription");
            let FeedMessage::Json(message) = message else { continue };
            if let Some(subscribed) = message.get("subscribed") {
                self.channel = subscribed["channel"].as_u64().expect("a channel");
                break subscribed["index"].as_u64().expect("an index");
            }
            if message.get("resync").is_some() {
                // The index is too old to resume from, so start again. The `subscribed` message comes next.
                self.resyncs += 1;
                self.seats.clear();
            }
        };
        self.last_to = None;
        if self.seats.is_empty() || start > self.index {
            self.fetch_snapshot(cluster, start).await;
        }
    }

    async fn fetch_snapshot(&mut self, cluster: &Cluster, at_least: u64) {
        let path = format!("/api/v1/showtimes/{}/seats", self.showtime);
        let accept = if self.encoding == Encoding::Json { "application/json" } else { packed::SEATS_MEDIA_TYPE };
        let call = Call::get(&path).header("accept", accept).header("x-min-log-index", at_least);
        let what = format!("node {} shows the map at {at_least}", self.node);
        let response =
            until(&what, WAIT_TIMEOUT, async || cluster.call(self.node, &call).await.ok().filter(|a| a.status == 200))
                .await;
        (self.index, self.seats) = match self.encoding {
            Encoding::Json => {
                let body = response.json();
                (body["index"].as_u64().expect("an index"), text(&body, "states").bytes().map(|b| b - b'0').collect())
            }
            Encoding::Packed => packed::decode_seats(&response.body),
        };
        assert!(self.index >= at_least, "asked for {at_least}, got {}", self.index);
    }

    /// Processes messages until the map reflects `index`. Panics if the socket closes.
    pub async fn follow_to(&mut self, cluster: &Cluster, index: u64) {
        while self.index < index {
            self.process_next(cluster, WAIT_TIMEOUT)
                .await
                .unwrap_or_else(|closed| panic!("closed at {}: {closed:?}", self.index));
        }
    }

    /// Receives and processes one message.
    pub async fn process_next(&mut self, cluster: &Cluster, limit: Duration) -> Result<(), Closed> {
        match self.receive(limit).await? {
            FeedMessage::Frame(frame) => self.apply(cluster, frame).await,
            FeedMessage::Json(message) => {
                if let Some(index) = message["heartbeat"].as_u64() {
                    self.index = self.index.max(index);
                } else if message.get("resync").is_some() {
                    self.resyncs += 1;
                    self.seats.clear();
                    self.await_subscribed(cluster).await;
                } else {
                    panic!("not a message of the feed: {message}");
                }
            }
        }
        Ok(())
    }

    async fn apply(&mut self, cluster: &Cluster, frame: Frame) {
        assert_eq!(frame.channel, self.channel);
        assert!(frame.from < frame.to, "{frame:?}");
        if let Some(last) = self.last_to {
            assert_eq!(frame.from, last, "a frame follows the one before it");
        }
        self.last_to = Some(frame.to);
        self.frames += 1;
        if frame.to <= self.index {
            return;
        }
        if frame.from > self.index {
            self.resyncs += 1;
            self.fetch_snapshot(cluster, frame.to).await;
            return;
        }
        for (seat, state) in frame.seats {
            // These tests make no refunds, so a sold seat must stay sold.
            assert!(self.seats[seat] != 2 || state == 2, "seat {seat} went from sold to {state}");
            self.seats[seat] = state;
        }
        self.areas.extend(frame.areas);
        self.index = frame.to;
    }

    async fn receive(&mut self, limit: Duration) -> Result<FeedMessage, Closed> {
        loop {
            let message = timeout(limit, self.socket.next()).await;
            let message = message.unwrap_or_else(|_| panic!("nothing from node {} for {limit:?}", self.node));
            match message {
                Some(Ok(Message::Text(text))) => {
                    let value: Value = serde_json::from_str(&text).expect("JSON");
                    return Ok(parse_frame(&value).map_or(FeedMessage::Json(value), FeedMessage::Frame));
                }
                Some(Ok(Message::Binary(bytes))) => return Ok(FeedMessage::Frame(packed::decode_frame(&bytes))),
                Some(Ok(Message::Close(frame))) => {
                    let reason = frame.as_ref().map_or_default(|f| f.reason.to_string());
                    return Err(Closed { code: frame.map(|f| f.code.into()), reason });
                }
                Some(Ok(_)) => {}
                Some(Err(error)) => return Err(Closed { code: None, reason: error.to_string() }),
                None => return Err(Closed { code: None, reason: "end".to_owned() }),
            }
        }
    }
}

enum FeedMessage {
    Frame(Frame),
    Json(Value),
}

fn parse_frame(value: &Value) -> Option<Frame> {
    let pairs =
        |name: &str| value[name].as_array().map(|all| all.iter().filter_map(Value::as_array).cloned().collect());
    let changes: Vec<Vec<Value>> = pairs("changes")?;
    let areas: Vec<Vec<Value>> = pairs("areas").unwrap_or_default();
    let number = |v: &Value| v.as_u64().expect("a number");
    Some(Frame {
        channel: number(&value["channel"]),
        from: number(&value["from"]),
        to: number(&value["to"]),
        seats: changes.iter().map(|c| (number(&c[0]) as usize, number(&c[1]) as u8)).collect(),
        areas: areas.iter().map(|a| (number(&a[0]) as usize, number(&a[1]))).collect(),
    })
}

async fn connect(cluster: &Cluster, node: usize, encoding: Encoding) -> WebSocketStream<MaybeTlsStream<TcpStream>> {
    let url = format!("ws://{}/api/v1/live", cluster.nodes[node - 1].http);
    until(&format!("node {node} opens a socket"), WAIT_TIMEOUT, async || {
        let mut request = url.as_str().into_client_request().expect("a request");
        if encoding == Encoding::Packed {
            request.headers_mut().insert("sec-websocket-protocol", "usher.live.v1+binary".parse().expect("a header"));
        }
        let (socket, response) = timeout(Duration::from_secs(5), connect_async(request)).await.ok()?.ok()?;
        let chosen =
            response.headers().get("sec-websocket-protocol").map(|v| v.to_str().unwrap_or_default().to_owned());
        assert_eq!(chosen.as_deref(), (encoding == Encoding::Packed).then_some("usher.live.v1+binary"));
        Some(socket)
    })
    .await
}
