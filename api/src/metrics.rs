//! Metrics and the page for Prometheus. Every name is in this file, with a sentence about it. The dashboard and the
//! alerts that use them are in `deploy/monitoring/`.

mod figures;
mod recent;
mod traffic;

use std::fmt::Write;
use std::path::PathBuf;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use booking::webhooks::Off;
use booking::webhooks::deliveries::DeliveryState;
use raft::Member;
use tokio::time::Instant;

use crate::app::App;
use crate::certificate::Certificate;
use crate::problem::Kind;
use crate::{cluster, operation};
pub(crate) use figures::Figures;
use recent::Recent;
pub(crate) use traffic::Traffic;

/// What only the process around the API knows. A metric whose value is missing here is left out.
#[derive(Debug, Clone, Default)]
pub struct Process {
    /// The program's version, as `usher --version` prints it.
    pub version: Option<String>,
    /// The data folder, whose disk is measured.
    pub data_folder: Option<PathBuf>,
    /// The memory that the node may use.
    pub memory_limit_bytes: Option<u64>,
    /// Certificates that were read at the start: what each is for, and when it expires, in seconds since 1970.
    pub certificates: Vec<(&'static str, u64)>,
}

/// Upper bounds of the request-time histogram, in µs.
const BOUNDS_US: [u64; 12] =
    [500, 1_000, 2_000, 5_000, 10_000, 25_000, 50_000, 100_000, 250_000, 500_000, 1_000_000, 5_000_000];

macro_rules! classes {
    ($($class:ident $name:literal,)*) => {
        /// A class of requests: what the label `route` tells apart, and limits bound. The route table has each route's.
        #[expect(clippy::doc_markdown, reason = "the label is the best description")]
        #[derive(Debug, Clone, Copy, PartialEq, Eq)]
        pub enum Class { $(#[doc = $name] $class,)* }
        impl Class {
            const ALL: &[(Self, &'static str)] = &[$((Self::$class, $name),)*];
        }
    };
}
classes! {
    PlaceHold "place_hold", ChangeHold "change_hold", PlaceOrder "place_order", Read "read", Change "change",
    Seats "seats", Search "search", Live "live", Cluster "cluster", Operation "operation", Other "other",
    SignIn "sign_in", LookUp "look_up", Queue "queue", Feed "feed",
}

const CLASSES: usize = 15;
/// Statuses counted apart; the last slot is for all others.
const STATUSES: [u16; 24] = [
    101, 200, 201, 204, 304, 400, 401, 403, 404, 405, 406, 408, 409, 410, 412, 413, 415, 422, 429, 500, 503, 504, 426,
    0,
];

/// The requests of one class.
#[derive(Default)]
struct Requests {
    by_status: [AtomicU64; STATUSES.len()],
    by_time: [AtomicU64; BOUNDS_US.len() + 1],
    time_us: AtomicU64,
}

impl Requests {
    fn with_status(&self, status: u16) -> u64 {
        STATUSES.iter().zip(&self.by_status).find(|(known, _)| **known == status).map_or(0, |(_, count)| get(count))
    }
}

/// Counters of the edge. Those of the cluster are asked of it.
pub(crate) struct Metrics {
    started: Instant,
    requests: [Requests; CLASSES],
    /// In the order of [`Kind::ALL`].
    refusals: [AtomicU64; Kind::ALL.len()],
    figures: Recent<Figures>,
    /// The other members, and whether each answers.
    peers: Recent<Vec<(Member, bool)>>,
    /// Connections open now.
    pub(crate) connections: AtomicU64,
    /// Connections closed because their address had as many as it may.
    pub(crate) connections_refused: AtomicU64,
    /// Requests that panicked.
    pub(crate) panics: AtomicU64,
    /// Requests for a place in a queue that were answered without their handler.
    pub(crate) queue_shortcuts: AtomicU64,
}

impl Metrics {
    pub(crate) fn new() -> Self {
        Self {
            started: Instant::now(),
            requests: Default::default(),
            refusals: std::array::from_fn(|_| AtomicU64::new(0)),
            figures: Recent::default(),
            peers: Recent::default(),
            connections: AtomicU64::new(0),
            connections_refused: AtomicU64::new(0),
            panics: AtomicU64::new(0),
            queue_shortcuts: AtomicU64::new(0),
        }
    }

    /// Counts a request that ended in a problem.
    pub(crate) fn refusal(&self, kind: Kind) {
        if let Some(count) = self.refusals.get(kind as usize) {
            count.fetch_add(1, Ordering::Relaxed);
        }
    }

    /// Every problem's code, and how often it was answered.
    fn refusals(&self) -> impl Iterator<Item = (&'static str, u64)> {
        Kind::ALL.iter().map(|kind| kind.row().code).zip(self.refusals.iter().map(get))
    }

    /// The box office in numbers.
    pub(crate) async fn figures(&self, app: &App) -> Figures {
        self.figures.get(Figures::count(app)).await
    }

    /// Counts a request.
    pub(crate) fn request(&self, class: Class, status: u16, took: Duration) {
        let Some(requests) = self.requests.get(class as usize) else { return };
        let us = took.as_micros() as u64;
        let status = STATUSES.iter().position(|s| *s == status).unwrap_or(STATUSES.len() - 1);
        let time = BOUNDS_US.iter().position(|bound| us <= *bound).unwrap_or(BOUNDS_US.len());
        for counter in [requests.by_status.get(status), requests.by_time.get(time)].into_iter().flatten() {
            counter.fetch_add(1, Ordering::Relaxed);
        }
        requests.time_us.fetch_add(us, Ordering::Relaxed);
    }

    /// Requests answered since the node started.
    pub(crate) fn answered(&self) -> u64 {
        self.requests.iter().flat_map(|requests| &requests.by_status).map(get).sum()
    }

    /// Writes the page. Takes up to a second while a peer does not answer.
    pub(crate) async fn write(&self, app: &App) -> String {
        let peers = self.peers.get(cluster::peers(app)).await;
        let figures = self.figures(app).await;
        let mut page = Page(String::with_capacity(32 * 1024));
        self.write_requests(&mut page);
        page.one("usher_http_connections", "gauge", "Connections currently open.", get(&self.connections));
        let refused = "Connections closed at once because their address had reached its limit.";
        page.one("usher_http_connections_refused_total", "counter", refused, get(&self.connections_refused));
        page.one("usher_http_panics_total", "counter", "Requests whose handler panicked.", get(&self.panics));
        let shortcuts = "Requests for a position in a queue that were answered by the fast path.";
        page.one("usher_queue_shortcuts_total", "counter", shortcuts, get(&self.queue_shortcuts));
        let limited = "Requests refused by the limits in [rates].";
        page.by("usher_rate_limited_total", "counter", limited, "limit", app.rates.refused());
        let refusals = "Requests that ended in a problem, by the problem's code.";
        page.by("usher_refusals_total", "counter", refusals, "reason", self.refusals());
        write_live(&mut page, app);
        write_search(&mut page, app);
        write_raft(&mut page, app);
        write_state(&mut page, app);
        write_figures(&mut page, &figures);
        write_webhooks(&mut page, app);
        write_peers(&mut page, &peers);
        write_machine(&mut page, app);
        page.0
    }

    fn write_requests(&self, page: &mut Page) {
        page.head("usher_http_requests_total", "counter", "Requests by class and status.");
        for ((_, class), requests) in Class::ALL.iter().zip(&self.requests) {
            for (status, count) in STATUSES.iter().zip(&requests.by_status).filter(|(_, c)| get(c) > 0) {
                let labels = format!("{{route=\"{class}\",status=\"{status}\"}}");
                page.line("usher_http_requests_total", &labels, get(count));
            }
        }
        let name = "usher_http_request_seconds";
        page.head(name, "histogram", "Time from a request's head to its response, by class.");
        for ((_, class), requests) in Class::ALL.iter().zip(&self.requests) {
            let mut sum = 0;
            let bounds = BOUNDS_US.iter().map(|us| seconds(*us)).chain(std::iter::once("+Inf".to_owned()));
            for (bound, count) in bounds.zip(&requests.by_time) {
                sum += get(count);
                page.line(&format!("{name}_bucket"), &format!("{{route=\"{class}\",le=\"{bound}\"}}"), sum);
            }
            let labels = format!("{{route=\"{class}\"}}");
            page.text(&format!("{name}_sum"), &labels, &seconds(get(&requests.time_us)));
            page.line(&format!("{name}_count"), &labels, sum);
        }
    }
}

fn get(counter: &AtomicU64) -> u64 {
    counter.load(Ordering::Relaxed)
}

fn seconds(us: u64) -> String {
    format!("{}.{:06}", us / 1_000_000, us % 1_000_000)
}

/// The page as it grows.
struct Page(String);

impl Page {
    fn head(&mut self, name: &str, kind: &str, help: &str) {
        // Writing to a text cannot fail.
        let _ = writeln!(self.0, "# HELP {name} {help}\n# TYPE {name} {kind}");
    }
    fn line(&mut self, name: &str, labels: &str, value: u64) {
        let _ = writeln!(self.0, "{name}{labels} {value}");
    }
    fn text(&mut self, name: &str, labels: &str, value: &str) {
        let _ = writeln!(self.0, "{name}{labels} {value}");
    }
    fn one(&mut self, name: &str, kind: &str, help: &str, value: u64) {
        self.head(name, kind, help);
        self.line(name, "", value);
    }
    /// A metric with one label, whose values are fixed in the program.
    fn by(
        &mut self,
        name: &str,
        kind: &str,
        help: &str,
        label: &str,
        values: impl IntoIterator<Item = (&'static str, u64)>,
    ) {
        self.head(name, kind, help);
        for (of, value) in values {
            self.line(name, &format!("{{{label}=\"{of}\"}}"), value);
        }
    }
}

/// Any text as the value of a label.
fn escaped(text: &str) -> String {
    text.replace('\\', "\\\\").replace('"', "\\\"").replace('\n', "\\n")
}

fn write_live(page: &mut Page, app: &App) {
    let live = app.hub.counts();
    page.one("usher_live_sockets", "gauge", "Live connections currently open.", live.sockets);
    page.one(
        "usher_live_subscriptions",
        "gauge",
        "Showtimes watched, summed over all connections.",
        live.subscriptions,
    );
    page.one("usher_live_frames_total", "counter", "Frames passed to live connections.", live.frames);
    page.one("usher_live_resyncs_total", "counter", "Times a viewer was told to reload the seats.", live.resyncs);
    page.one("usher_live_index", "gauge", "Log index that the live feed has reached.", live.index);
}

fn write_search(page: &mut Page, app: &App) {
    let m = app.search.metrics();
    for (name, help, value) in [
        ("usher_search_index", "Log index that search results reflect.", m.index),
        ("usher_search_lag", "Log entries that the search index still has to catch up with.", m.lag),
        ("usher_search_ready", "1 if text search works.", u64::from(m.ready)),
        ("usher_search_documents", "Events in the search index.", m.documents),
        ("usher_search_queue", "Changed records that are not in the search index yet.", m.queue),
        ("usher_search_disk_bytes", "Size of the search index on disk in bytes.", m.bytes),
        ("usher_search_cache_entries", "Cached search results.", m.cache_entries),
        ("usher_search_cache_bytes", "Approximate size of the cached search results in bytes.", m.cache_bytes),
    ] {
        page.one(name, "gauge", help, value);
    }
    for (name, help, value) in [
        ("usher_search_cache_hits_total", "Searches answered from the cache.", m.cache_hits),
        ("usher_search_cache_misses_total", "Searches not answered from the cache.", m.cache_misses),
        ("usher_search_compared_total", "Times the whole search index was compared with the state.", m.compared),
        ("usher_search_rebuilt_total", "Times the search index was rebuilt.", m.rebuilt),
    ] {
        page.one(name, "counter", help, value);
    }
}

fn write_raft(page: &mut Page, app: &App) {
    let m = app.cluster.metrics();
    for (name, help, value) in [
        ("usher_proposals_total", "Requests to the cluster that this node received.", m.proposals),
        (
            "usher_proposals_busy_total",
            "Requests refused because the node was overloaded or their organization's queue was full.",
            m.busy,
        ),
        ("usher_proposals_forwarded_total", "Requests forwarded to the leader.", m.forwarded),
        ("usher_proposals_retried_total", "Requests that this node repeated.", m.retried),
        ("usher_proposals_unknown_total", "Requests whose outcome remained unknown.", m.unknown),
        ("usher_log_entries_total", "Log entries proposed by this node as leader.", m.entries),
        ("usher_log_packed_total", "Requests in those log entries.", m.packed),
        ("usher_applied_entries_total", "Log entries applied.", m.applied_entries),
        ("usher_applied_requests_total", "Requests applied.", m.applied_requests),
        ("usher_linearizable_reads_total", "Linearizable reads on this node.", m.reads),
        (
            "usher_linearizable_rounds_total",
            "Leadership checks for those reads, each shared by several.",
            m.read_rounds,
        ),
        ("usher_leader_changes_total", "Changes of leader that this node has seen.", m.leader_changes),
        ("usher_snapshots_made_total", "Snapshots made.", m.snapshots_made),
        ("usher_snapshots_received_total", "Snapshots received.", m.snapshots_received),
        ("usher_peer_callers_refused_total", "Connections refused on the peer port.", m.callers_refused),
    ] {
        page.one(name, "counter", help, value);
    }
    page.one("usher_proposals_waiting", "gauge", "Requests waiting at the leader.", m.waiting);
    page.one("usher_feed_lag", "gauge", "Entries that the slowest reader of the feed still has to read.", m.feed_lag);
    page.one("usher_copied_index", "gauge", "Index that the copy of the state on disk reflects.", m.copied);
    let name = "usher_log_sync_seconds";
    page.head(name, "histogram", "Time until a log entry is synced to disk.");
    let mut sum = 0;
    for (bound, count) in &m.sync_us {
        sum += count;
        let le = if *bound == u64::MAX { "+Inf".to_owned() } else { seconds(*bound) };
        page.line(&format!("{name}_bucket"), &format!("{{le=\"{le}\"}}"), sum);
    }
    if m.sync_us.last().is_none_or(|(bound, _)| *bound != u64::MAX) {
        page.line(&format!("{name}_bucket"), "{le=\"+Inf\"}", sum);
    }
    page.text(&format!("{name}_sum"), "", &seconds(m.sync_us_sum));
    page.line(&format!("{name}_count"), "", sum);
}

fn write_state(page: &mut Page, app: &App) {
    let status = app.cluster.status();
    page.one("usher_raft_term", "gauge", "Raft term.", status.term);
    page.one("usher_raft_leads", "gauge", "1 on the leader.", u64::from(app.cluster.leads()));
    page.one("usher_raft_has_leader", "gauge", "1 if this node knows a leader.", u64::from(status.leader.is_some()));
    page.one("usher_log_applied_index", "gauge", "Index that the state reflects.", status.applied);
    page.one("usher_log_committed_index", "gauge", "Last index known to be committed.", status.committed);
    page.one("usher_log_last_index", "gauge", "Last index of the log.", status.last_log);
    page.one("usher_log_bytes", "gauge", "Size of the log in bytes.", status.log_bytes);
    page.one("usher_snapshot_index", "gauge", "Index of the latest snapshot.", status.snapshot);
    page.one("usher_state_disk_bytes", "gauge", "Size of the copy of the state on disk in bytes.", status.state_bytes);
    let (holds, orders, answers) = {
        let state = app.cluster.state();
        (state.holds_len() as u64, state.orders_len() as u64, state.answers_len() as u64)
    };
    page.one("usher_state_holds", "gauge", "Holds in memory, including ended ones.", holds);
    page.one("usher_state_orders", "gauge", "Orders.", orders);
    page.one("usher_state_answers", "gauge", "Responses recorded for repeated requests.", answers);
    page.one("usher_memory_bytes", "gauge", "Resident memory of the process in bytes.", resident_bytes());
    page.one(
        "usher_draining",
        "gauge",
        "1 while the node is shutting down or out of service.",
        u64::from(app.is_draining()),
    );
    let ready = operation::why_not_ready(app, &status).is_empty();
    page.one("usher_ready", "gauge", "1 if the node is ready for traffic, as /readyz says.", u64::from(ready));
    // A node learns the cluster's time from the leader.
    if status.leader.is_some() {
        let (wall_ms, cluster_ms) = (app.wall_ms(), app.now_ms());
        let sign = if wall_ms < cluster_ms { "-" } else { "" };
        let name = "usher_clock_offset_seconds";
        page.head(name, "gauge", "How far this machine's clock is ahead of cluster time.");
        page.text(name, "", &format!("{sign}{}", seconds(wall_ms.abs_diff(cluster_ms).saturating_mul(1_000))));
    }
}

fn write_figures(page: &mut Page, figures: &Figures) {
    let Figures { holds, seats, queues, payments, letters, .. } = figures;
    page.one("usher_holds_active", "gauge", "Active holds, including reservations.", *holds);
    let states = [("free", seats.free), ("held", seats.held), ("sold", seats.sold), ("blocked", seats.blocked)];
    page.by("usher_seats", "gauge", "Seats and places in areas, summed over all showtimes.", "state", states);
    page.one("usher_queues_open", "gauge", "Queues that people can join.", queues.open);
    let states = [("waiting", queues.waiting), ("inside", queues.inside)];
    page.by("usher_queue_people", "gauge", "People who wait in open queues, or whose turn it is.", "state", states);
    let help = "Open tasks for the payment provider: pending, failing and retried, or stuck until staff decide.";
    let states = [("pending", payments.pending), ("failing", payments.failing), ("stuck", payments.stuck)];
    page.by("usher_payment_tasks", "gauge", help, "state", states);
    let help = "E-mails, text messages and notifications that wait to be sent, or have failed for good.";
    page.by("usher_letters", "gauge", help, "state", [("waiting", letters.waiting), ("failed", letters.failed)]);
    let help = "Longest wait among the unsent messages that somebody expects now, such as tickets.";
    page.one("usher_letters_delay_seconds", "gauge", help, letters.delay_seconds);
}

fn write_webhooks(page: &mut Page, app: &App) {
    let (mut waiting, mut broken) = (0, 0);
    let state = app.cluster.state();
    for webhook in state.webhooks() {
        match webhook.off {
            None => waiting += u64::from(state.deliveries_count(webhook.id, DeliveryState::Waiting)),
            Some(Off::Gone | Off::Failing | Off::Behind) => broken += 1,
            Some(Off::ByStaff) => {}
        }
    }
    page.one("usher_webhook_deliveries_waiting", "gauge", "Changes that wait for webhooks that are on.", waiting);
    page.one("usher_webhooks_broken", "gauge", "Webhooks that Usher has switched off by itself.", broken);
}

fn write_peers(page: &mut Page, peers: &[(Member, bool)]) {
    let name = "usher_peer_up";
    page.head(name, "gauge", "1 if another member of the cluster answers this node within a second.");
    for (peer, is_up) in peers {
        let labels = format!("{{peer=\"{}\",peer_id=\"{}\"}}", escaped(&peer.address), peer.id);
        page.line(name, &labels, u64::from(*is_up));
    }
}

fn write_machine(page: &mut Page, app: &App) {
    let process = &app.config.process;
    if let Some(version) = &process.version {
        page.head("usher_build_info", "gauge", "Always 1; the label says which program runs.");
        page.line("usher_build_info", &format!("{{version=\"{}\"}}", escaped(version)), 1);
    }
    if let Some(bytes) = process.memory_limit_bytes {
        page.one("usher_memory_limit_bytes", "gauge", "Memory that the node may use in bytes.", bytes);
    }
    if let Some(disk) = process.data_folder.as_ref().and_then(|folder| rustix::fs::statvfs(folder).ok()) {
        let bytes = |blocks: u64| blocks.saturating_mul(disk.f_frsize);
        let help = "Space left to the node on the disk of its data folder in bytes.";
        page.one("usher_disk_free_bytes", "gauge", help, bytes(disk.f_bavail));
        page.one("usher_disk_size_bytes", "gauge", "Size of that disk in bytes.", bytes(disk.f_blocks));
    }
    let for_clients = app.certificate.as_ref().and_then(Certificate::expires_at_s).map(|at_s| ("http", at_s));
    let all = for_clients.into_iter().chain(process.certificates.iter().copied());
    let help = "When a certificate in use expires, in seconds since 1970; of a chain, the first to expire.";
    page.by("usher_certificate_expiry_timestamp_seconds", "gauge", help, "certificate", all);
}

/// Resident memory, by what Linux says; 0 elsewhere.
fn resident_bytes() -> u64 {
    const PAGE_BYTES: u64 = 4_096;
    let text = std::fs::read_to_string("/proc/self/statm").unwrap_or_default();
    text.split(' ').nth(1).and_then(|pages| pages.parse::<u64>().ok()).unwrap_or_default() * PAGE_BYTES
}
