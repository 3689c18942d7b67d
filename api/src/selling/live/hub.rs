//! Collects changes from the node's feed, and on each tick sends one frame per showtime to all its viewers. Each node
//! runs one hub task. Individual connections are handled in `socket`.
//!
//! The hub and its sockets run on their own threads. A frame wakes thousands of viewer tasks at once, and on a shared
//! runtime, requests and log entries would queue behind all of them several times over.

use std::collections::{BTreeMap, VecDeque};
use std::io;
use std::sync::atomic::{AtomicBool, AtomicU64, AtomicUsize, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use booking::Change;
use booking::ids::ShowtimeId;
use futures_util::FutureExt;
use raft::{Cluster, FeedItem, FeedReceiver, Lagged};
use tokio::runtime::{Builder, Runtime};
use tokio::sync::{Notify, mpsc, watch};
use tokio::task::JoinSet;
use tokio::time::Instant;
use tokio_tungstenite::tungstenite::Message;

use super::frames::{self, Frame, FrameHeader};
use super::pacing::{FramePacer, TICK};

const HEARTBEAT_INTERVAL: Duration = Duration::from_secs(10);
/// The capacity of a viewer's queue; a viewer that falls further behind must resync. It holds 9 s of one showtime's
/// frames, or the messages that resync all the showtimes that a viewer may watch.
const QUEUE_LEN: usize = 192;
/// The most frames kept per showtime for viewers that reconnect. They cover at least 12 s, unless `HISTORY_BYTES` is
/// reached first.
const HISTORY_LEN: usize = 256;
/// The memory limit for a showtime's history. Beyond it, the oldest frames are dropped.
const HISTORY_BYTES: usize = 512 * 1024;
/// How long a channel without viewers is kept, for viewers that reconnect.
const IDLE_CHANNEL_TTL: Duration = Duration::from_mins(1);

/// The hub's handle to one connection.
#[derive(Debug)]
pub(super) struct Viewer {
    pub(super) id: u64,
    queue: mpsc::Sender<Message>,
    packed: bool,
    /// Set when the viewer has lost frames and must resync.
    needs_resync: AtomicBool,
    /// Notified when `needs_resync` is set.
    pub(super) wake: Notify,
}

/// The pending changes, viewers and recent frames of one showtime.
#[derive(Debug)]
struct Channel {
    number: u32,
    /// The log index at which the last frame ended.
    to: u64,
    seats: BTreeMap<u32, u8>,
    areas: BTreeMap<u16, u32>,
    viewers: BTreeMap<u64, Arc<Viewer>>,
    history: VecDeque<Arc<Frame>>,
    history_bytes: usize,
    /// When a viewer last left. Only meaningful while `viewers` is empty.
    idle_since: Instant,
}

struct State {
    feed: FeedReceiver,
    /// All changes up to this log index have been added to the channels.
    index: u64,
    /// The hub has seen only the changes after this log index.
    known_from: u64,
    channels: BTreeMap<ShowtimeId, Channel>,
    viewers: BTreeMap<u64, Arc<Viewer>>,
    next_channel: u32,
    next_viewer: u64,
}

/// Counts for the metrics page.
#[derive(Debug, Default)]
pub(crate) struct Counts {
    pub(crate) sockets: u64,
    pub(crate) subscriptions: u64,
    pub(crate) frames: u64,
    pub(crate) resyncs: u64,
    pub(crate) index: u64,
}

/// Distributes seat changes to the live-feed WebSockets of this node.
pub(crate) struct Hub {
    cluster: Cluster,
    threads: SocketRuntime,
    state: Mutex<State>,
    tasks: Mutex<JoinSet<()>>,
    sockets: AtomicUsize,
    sockets_max: usize,
    frames: AtomicU64,
    pub(super) resyncs: AtomicU64,
    closing: watch::Sender<bool>,
}

/// The sockets' runtime. Dropping it shuts it down without blocking.
struct SocketRuntime(Option<Runtime>);

impl Drop for SocketRuntime {
    fn drop(&mut self) {
        if let Some(runtime) = self.0.take() {
            runtime.shutdown_background();
        }
    }
}

/// Counts one socket towards the node's limit until dropped.
pub(crate) struct SocketPermit(Arc<Hub>);

impl Drop for SocketPermit {
    fn drop(&mut self) {
        self.0.sockets.fetch_sub(1, Ordering::Relaxed);
    }
}

impl Hub {
    /// Starts following the cluster's feed on `threads` new threads. Fails if they cannot be created.
    pub(crate) fn new(cluster: &Cluster, sockets_max: usize, threads: usize) -> io::Result<Arc<Self>> {
        let runtime = Builder::new_multi_thread().worker_threads(threads).thread_name("live").enable_all().build()?;
        // Subscribe before reading the index, so that no change is missed.
        let feed = cluster.subscribe();
        let index = cluster.applied();
        let hub = Arc::new(Self {
            cluster: cluster.clone(),
            threads: SocketRuntime(Some(runtime)),
            state: Mutex::new(State {
                feed,
                index,
                known_from: index,
                channels: BTreeMap::new(),
                viewers: BTreeMap::new(),
                next_channel: 1,
                next_viewer: 1,
            }),
            tasks: Mutex::new(JoinSet::new()),
            sockets: AtomicUsize::new(0),
            sockets_max,
            frames: AtomicU64::new(0),
            resyncs: AtomicU64::new(0),
            closing: watch::Sender::new(false),
        });
        let weak = Arc::downgrade(&hub);
        hub.spawn(async move {
            let (mut pacer, mut next_heartbeat) = (FramePacer::new(threads), Instant::now() + HEARTBEAT_INTERVAL);
            loop {
                tokio::time::sleep(TICK).await;
                let Some(hub) = weak.upgrade() else { return };
                hub.tick(&mut pacer, &mut next_heartbeat);
            }
        });
        Ok(hub)
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Spawns a task on the hub's runtime. The task ends when the hub is dropped.
    pub(crate) fn spawn(&self, task: impl Future<Output = ()> + Send + 'static) {
        let mut tasks = self.tasks.lock().unwrap_or_else(PoisonError::into_inner);
        while tasks.try_join_next().is_some() {}
        if let Some(runtime) = &self.threads.0 {
            tasks.spawn_on(task, runtime.handle());
        }
    }

    /// Takes a permit for a new socket. `None` if the node's limit is reached.
    pub(crate) fn try_acquire_socket(self: &Arc<Self>) -> Option<SocketPermit> {
        let before = self.sockets.fetch_add(1, Ordering::Relaxed);
        let permit = SocketPermit(self.clone());
        (before < self.sockets_max).then_some(permit)
    }

    /// Tells all sockets to close, with a hint to reconnect elsewhere.
    pub(crate) fn close(&self) {
        self.closing.send_replace(true);
    }

    /// Becomes true when sockets are to close.
    pub(super) fn closing(&self) -> watch::Receiver<bool> {
        self.closing.subscribe()
    }

    /// The number of open sockets.
    pub(crate) fn sockets(&self) -> usize {
        self.sockets.load(Ordering::Relaxed)
    }

    pub(crate) fn counts(&self) -> Counts {
        let state = self.state();
        Counts {
            sockets: self.sockets() as u64,
            subscriptions: state.channels.values().map(|c| c.viewers.len() as u64).sum(),
            frames: self.frames.load(Ordering::Relaxed),
            resyncs: self.resyncs.load(Ordering::Relaxed),
            index: state.index,
        }
    }

    /// Registers a new viewer and returns it with the receiving end of its queue.
    pub(super) fn add_viewer(&self, packed: bool) -> (Arc<Viewer>, mpsc::Receiver<Message>) {
        let (queue, messages) = mpsc::channel(QUEUE_LEN);
        let mut state = self.state();
        let id = state.next_viewer;
        state.next_viewer += 1;
        let viewer = Arc::new(Viewer { id, queue, packed, needs_resync: AtomicBool::new(false), wake: Notify::new() });
        state.viewers.insert(id, viewer.clone());
        (viewer, messages)
    }

    /// Unsubscribes a viewer from its showtimes and removes it.
    pub(super) fn remove_viewer(&self, viewer: &Viewer, showtimes: impl Iterator<Item = ShowtimeId>) {
        for showtime in showtimes {
            self.unsubscribe(viewer, showtime);
        }
        self.state().viewers.remove(&viewer.id);
    }

    pub(super) fn unsubscribe(&self, viewer: &Viewer, showtime: ShowtimeId) {
        if let Some(channel) = self.state().channels.get_mut(&showtime) {
            channel.viewers.remove(&viewer.id);
            channel.idle_since = Instant::now();
        }
    }

    /// Subscribes a viewer to a showtime. Queues `subscribed` and then the frames missed since `from_index`. If those
    /// are no longer available, queues `resync` followed by `subscribed`.
    pub(super) fn subscribe(&self, viewer: &Arc<Viewer>, showtime: ShowtimeId, from_index: Option<u64>) {
        let mut state = self.state();
        state.drain(&self.cluster);
        let (epoch, changed_at) = {
            let cluster = self.cluster.state();
            (cluster.meta().epoch, cluster.inventory(showtime).map_or(0, |i| i.changed_at()))
        };
        let (index, known_from, next) = (state.index, state.known_from, state.next_channel);
        let channel = state.channels.entry(showtime).or_insert_with(|| Channel {
            number: next,
            to: index,
            seats: BTreeMap::new(),
            areas: BTreeMap::new(),
            viewers: BTreeMap::new(),
            history: VecDeque::new(),
            history_bytes: 0,
            idle_since: Instant::now(),
        });
        let number = channel.number;
        let is_new = number == next;
        channel.viewers.insert(viewer.id, viewer.clone());
        let send = |message| viewer.enqueue(message);
        match from_index.filter(|from| *from < channel.to) {
            None => send(frames::subscribed(showtime, number, epoch, from_index.unwrap_or(index).min(index))),
            Some(from) => {
                let missed: Vec<&Arc<Frame>> = channel.history.iter().filter(|f| f.to > from).collect();
                if missed.first().is_some_and(|f| f.from <= from) {
                    send(frames::subscribed(showtime, number, epoch, from));
                    for frame in missed {
                        send(frame.message(viewer.packed));
                    }
                } else if from >= known_from && changed_at <= from {
                    // Nothing has changed since `from`. An empty frame covers the gap up to the channel's last frame,
                    // so that the next frame starts at the viewer's index.
                    send(frames::subscribed(showtime, number, epoch, from));
                    let header = FrameHeader { showtime, channel: number, epoch, from, to: channel.to };
                    send(Frame::new(header, BTreeMap::new(), BTreeMap::new()).message(viewer.packed));
                } else {
                    self.resyncs.fetch_add(1, Ordering::Relaxed);
                    send(frames::resync(showtime));
                    send(frames::subscribed(showtime, number, epoch, index));
                }
            }
        }
        if is_new {
            state.next_channel += 1;
        }
    }

    fn tick(&self, pacer: &mut FramePacer, next_heartbeat: &mut Instant) {
        let now = Instant::now();
        let mut state = self.state();
        state.drain(&self.cluster);
        let is_heartbeat_due = now >= *next_heartbeat;
        if is_heartbeat_due {
            // A heartbeat tells viewers that they have seen everything up to its index, so no change may wait.
            pacer.end_pauses();
        }
        let (epoch, index) = (self.cluster.state().meta().epoch, state.index);
        let changed = state.channels.iter().filter(|(_, channel)| channel.has_changes());
        for showtime in pacer.select(now, changed.map(|(showtime, channel)| (*showtime, channel.viewers.len()))) {
            let Some(channel) = state.channels.get_mut(&showtime) else { continue };
            let frame = channel.build_frame(showtime, epoch, index);
            for viewer in channel.viewers.values() {
                viewer.enqueue(frame.message(viewer.packed));
            }
            self.frames.fetch_add(channel.viewers.len() as u64, Ordering::Relaxed);
        }
        state.channels.retain(|_, c| !c.viewers.is_empty() || now < c.idle_since + IDLE_CHANNEL_TTL);
        if is_heartbeat_due {
            *next_heartbeat = now + HEARTBEAT_INTERVAL;
            let message = frames::heartbeat(index);
            for viewer in state.viewers.values() {
                viewer.enqueue(message.clone());
            }
        }
    }
}

impl Viewer {
    /// Queues a message. If the queue is full, the viewer resyncs once it has drained the queue.
    pub(super) fn enqueue(&self, message: Message) {
        if !self.is_lagging() && self.queue.try_send(message).is_err() {
            self.request_resync();
        }
    }

    /// Whether the viewer has lost frames and has not resynced yet.
    pub(super) fn is_lagging(&self) -> bool {
        self.needs_resync.load(Ordering::Acquire)
    }

    /// Lets the viewer receive messages again, at the start of a resync.
    pub(super) fn begin_resync(&self) {
        self.needs_resync.store(false, Ordering::Release);
    }

    fn request_resync(&self) {
        self.needs_resync.store(true, Ordering::Release);
        self.wake.notify_one();
    }
}

impl Channel {
    fn has_changes(&self) -> bool {
        !self.seats.is_empty() || !self.areas.is_empty()
    }

    /// Builds a frame from the pending changes and adds it to the history.
    fn build_frame(&mut self, showtime: ShowtimeId, epoch: u64, to: u64) -> Arc<Frame> {
        let header = FrameHeader { showtime, channel: self.number, epoch, from: self.to, to };
        let frame = Arc::new(Frame::new(header, std::mem::take(&mut self.seats), std::mem::take(&mut self.areas)));
        self.to = to;
        self.history_bytes += frame.size_bytes();
        self.history.push_back(frame.clone());
        while self.history.len() > HISTORY_LEN || self.history_bytes > HISTORY_BYTES {
            let Some(old) = self.history.pop_front() else { break };
            self.history_bytes -= old.size_bytes();
        }
        frame
    }
}

impl State {
    /// Applies all pending feed items. After a gap in the feed, all viewers must resync.
    fn drain(&mut self, cluster: &Cluster) {
        while let Some(item) = self.feed.recv().now_or_never() {
            match item {
                Ok(item) => self.apply(&item),
                Err(Lagged) => self.reset_after_gap(cluster),
            }
        }
    }

    fn apply(&mut self, item: &FeedItem) {
        self.index = self.index.max(item.index);
        for change in &item.changes {
            match change {
                Change::SeatsChanged { showtime, seats } => {
                    if let Some(channel) = self.channels.get_mut(showtime) {
                        channel.seats.extend(seats.iter().map(|(seat, state)| (*seat, *state as u8)));
                    }
                }
                Change::AreaChanged { showtime, area, free } => {
                    if let Some(channel) = self.channels.get_mut(showtime) {
                        channel.areas.insert(*area, *free);
                    }
                }
                Change::HoldPlaced(_)
                | Change::HoldChanged(_)
                | Change::HoldExtended(_)
                | Change::HoldReleased(_)
                | Change::HoldExpired(_)
                | Change::OrderPaid(_)
                | Change::OrderChanged(_)
                | Change::AttendanceChanged(_)
                | Change::TaskAdded(_)
                | Change::TaskChanged(_)
                | Change::TaskEnded(_)
                | Change::VenueChanged(_)
                | Change::PlanImported(_)
                | Change::EventChanged(_)
                | Change::ShowtimeChanged(_)
                | Change::ApiKeyChanged(_)
                | Change::UserChanged(_)
                | Change::SessionChanged(_)
                | Change::MessageQueued(_)
                | Change::MessageChanged(_)
                | Change::SigningKeysChanged
                | Change::ClientChanged(_)
                | Change::GrantChanged(_)
                | Change::EntryChanged(_)
                | Change::OrganizationChanged(_)
                | Change::ImageAdded(_)
                | Change::ImagePurged(_)
                | Change::VoucherChanged(_)
                | Change::ShowtimeCancelled(_)
                | Change::ShowtimePostponed(_)
                | Change::ShowtimeMoved { .. }
                | Change::PlanDeleted(_)
                | Change::WebhookChanged(_)
                | Change::DeliveryDue(_)
                | Change::PassesChanged(_)
                | Change::PassDue(_) => {}
                // Viewers of a deleted showtime get an error when they resync.
                Change::PlanChanged(showtime) | Change::ShowtimeDeleted(showtime) => self.reset_channel(*showtime),
            }
        }
    }

    /// Makes a showtime's viewers resync and reload its plan, because the seat numbers have changed.
    fn reset_channel(&mut self, showtime: ShowtimeId) {
        // Drop the channel, since its history uses the old seat numbers.
        for viewer in self.channels.remove(&showtime).into_iter().flat_map(|c| c.viewers.into_values()) {
            viewer.request_resync();
        }
    }

    fn reset_after_gap(&mut self, cluster: &Cluster) {
        let index = cluster.applied();
        (self.index, self.known_from) = (index, index);
        // Each viewer subscribes again. Until then it must receive no frames, because they would skip the changes in
        // the gap.
        for channel in std::mem::take(&mut self.channels).into_values() {
            for viewer in channel.viewers.into_values() {
                viewer.request_resync();
            }
        }
    }
}
