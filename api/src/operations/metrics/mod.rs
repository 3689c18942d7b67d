//! Metrics and the Prometheus page. Every metric name is in this file, with its help text. The dashboard and the alerts
//! that use them are in `deploy/monitoring/`.

mod cached;
pub(crate) mod figures;
mod scrape;
mod traffic;

use std::path::PathBuf;

use booking::integrations::webhooks::OffReason;
use booking::integrations::webhooks::deliveries::DeliveryState;
use booking::messages::contacts::Channel;
use prometheus_client::metrics::MetricType;
use raft::Member;

use crate::app::App;
use crate::http::metrics::{BOUNDS_US, Class, load};
use crate::http::tls::{Certificate, Validity};
use crate::messages::mail_server::status::MailSource;
use crate::messages::pauses;
use crate::operations::certificate::{self, CertificateState};
use crate::operations::conditions::kinds::ConditionKind;
use crate::operations::conditions::source::published;
use crate::operations::continuous_backup::status::{self as backup_status, BackupCondition, StatusJson};
use crate::operations::{cluster, health};
use cached::Cached;
pub(crate) use figures::{Figures, failing_payment_tasks};
use scrape::{Labels, Scrape, Value, seconds};
pub(crate) use traffic::Traffic;

/// Facts about the process that the API cannot find out itself. A metric whose value is missing here is left out.
#[derive(Debug, Clone, Default)]
pub struct ProcessInfo {
    /// The binary's version, as `usher --version` prints it.
    pub version: Option<String>,
    /// The data folder, for the size and free space of its disk.
    pub data_folder: Option<PathBuf>,
    /// The memory that the node may use.
    pub memory_limit_bytes: Option<u64>,
    /// The certificates loaded at start-up: the purpose of each, and its expiry in Unix seconds.
    pub certificates: Vec<(&'static str, u64)>,
}

pub(crate) struct DiskSpace {
    pub(crate) free_bytes: u64,
    pub(crate) size_bytes: u64,
}

impl ProcessInfo {
    /// The space on the disk of the data folder.
    pub(crate) fn disk(&self) -> Option<DiskSpace> {
        let disk = rustix::fs::statvfs(self.data_folder.as_ref()?).ok()?;
        let bytes = |blocks: u64| blocks.saturating_mul(disk.f_frsize);
        Some(DiskSpace { free_bytes: bytes(disk.f_bavail), size_bytes: bytes(disk.f_blocks) })
    }
}

/// Values that are too expensive to compute for every scrape.
#[derive(Default)]
pub(crate) struct MetricsCache {
    figures: Cached<Figures>,
    /// The other cluster members, and whether each is reachable.
    peers: Cached<Vec<(Member, bool)>>,
    backup: Cached<StatusJson>,
}

/// The totals over all organizations, cached briefly.
pub(crate) async fn figures(app: &App) -> Figures {
    app.operations.metrics_cache.figures.get(Figures::count(app)).await
}

/// Renders the Prometheus page. Takes up to a second if a peer does not respond.
pub(crate) async fn render(app: &App) -> String {
    let cache = &app.operations.metrics_cache;
    let (peers, backup) =
        tokio::join!(cache.peers.get(cluster::probe_peers(app)), cache.backup.get(backup_status::current(app)));
    let figures = figures(app).await;
    let mut page = Scrape::default();
    write_requests(&mut page, app);
    write_http(&mut page, app);
    write_live(&mut page, app);
    write_search(&mut page, app);
    write_raft(&mut page, app);
    write_state(&mut page, app);
    write_figures(&mut page, &figures);
    write_pauses(&mut page, app);
    write_webhooks(&mut page, app);
    write_peers(&mut page, &peers);
    write_backup(&mut page, &backup);
    write_conditions(&mut page, app);
    write_machine(&mut page, app);
    page.encode()
}

fn write_requests(page: &mut Scrape, app: &App) {
    let classes = || Class::ALL.iter().filter_map(|(class, name)| Some((*name, app.metrics.requests(*class)?)));
    let counts = classes().flat_map(|(route, requests)| {
        let labels = move |status: u16| vec![("route", route.to_owned()), ("status", status.to_string())];
        requests.statuses().map(move |(status, count)| (labels(status), Value::Counter(count)))
    });
    page.add("usher_http_requests_total", MetricType::Counter, "Requests by class and status.", counts);
    let times = classes().map(|(route, requests)| {
        let buckets = BOUNDS_US.into_iter().chain([u64::MAX]).zip(requests.buckets());
        (vec![("route", route.to_owned())], Value::histogram(requests.total_time_us(), buckets))
    });
    let help = "Time from a request's head to its response, by class.";
    page.add("usher_http_request_seconds", MetricType::Histogram, help, times);
}

fn write_http(page: &mut Scrape, app: &App) {
    let metrics = &app.metrics;
    page.gauge("usher_http_connections", "Connections currently open.", load(&metrics.connections));
    let refused = "Connections closed at once because their address had reached its limit.";
    page.counter("usher_http_connections_refused_total", refused, load(&metrics.connections_refused));
    page.counter("usher_http_panics_total", "Requests whose handler panicked.", load(&metrics.panics));
    let shortcuts = "Requests for a position in a queue that were answered by the fast path.";
    page.counter("usher_queue_shortcuts_total", shortcuts, load(&metrics.queue_shortcuts));
    let limited = "Requests refused by the limits in [rates].";
    page.counters("usher_rate_limited_total", limited, "limit", app.http.rate_limiter.throttled_counts());
    let problems_help = "Requests that ended in a problem, by the problem's code.";
    page.counters("usher_refusals_total", problems_help, "reason", metrics.problem_counts());
}

fn write_live(page: &mut Scrape, app: &App) {
    let live = app.selling.hub.counts();
    page.gauge("usher_live_sockets", "Live connections currently open.", live.sockets);
    page.gauge("usher_live_subscriptions", "Showtimes watched, summed over all connections.", live.subscriptions);
    page.counter("usher_live_frames_total", "Frames passed to live connections.", live.frames);
    page.counter("usher_live_resyncs_total", "Times a viewer was told to reload the seats.", live.resyncs);
    page.gauge("usher_live_index", "Log index that the live feed has reached.", live.index);
}

fn write_search(page: &mut Scrape, app: &App) {
    let m = app.catalogue.search.metrics();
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
        page.gauge(name, help, value);
    }
    for (name, help, value) in [
        ("usher_search_cache_hits_total", "Searches answered from the cache.", m.cache_hits),
        ("usher_search_cache_misses_total", "Searches not answered from the cache.", m.cache_misses),
        ("usher_search_compared_total", "Times the whole search index was compared with the state.", m.resyncs),
        ("usher_search_rebuilt_total", "Times the search index was rebuilt.", m.rebuilds),
    ] {
        page.counter(name, help, value);
    }
}

fn write_raft(page: &mut Scrape, app: &App) {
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
        page.counter(name, help, value);
    }
    page.gauge("usher_proposals_waiting", "Requests waiting at the leader.", m.waiting);
    page.gauge("usher_feed_lag", "Entries that the slowest reader of the feed still has to read.", m.feed_lag);
    page.gauge(
        "usher_archive_missing_files",
        "Files of the archive that this node lacks and cannot fetch.",
        m.segments_missing,
    );
    page.gauge(
        "usher_copied_index",
        "Index that the copy of the state on disk reflects; 0 if there is none.",
        m.copied,
    );
    let sync_times = Value::histogram(m.sync_us_sum, m.sync_us.iter().copied());
    let help = "Time until a log entry is synced to disk.";
    page.add("usher_log_sync_seconds", MetricType::Histogram, help, [(Labels::new(), sync_times)]);
}

fn write_state(page: &mut Scrape, app: &App) {
    let status = app.cluster.status();
    page.gauge("usher_raft_term", "Raft term.", status.term);
    page.gauge("usher_raft_leads", "1 on the leader.", u64::from(app.cluster.is_leader()));
    page.gauge(
        "usher_raft_has_leader",
        "1 if this node knows a leader that can commit a write.",
        u64::from(status.leader.is_some()),
    );
    page.gauge("usher_log_applied_index", "Index that the state reflects.", status.applied);
    page.gauge("usher_log_committed_index", "Last index known to be committed.", status.committed);
    page.gauge("usher_log_last_index", "Last index of the log.", status.last_log);
    page.gauge("usher_log_bytes", "Size of the log in bytes.", status.log_bytes);
    page.gauge("usher_snapshot_index", "Index of the latest snapshot.", status.snapshot);
    page.gauge("usher_state_disk_bytes", "Size of the copy of the state on disk in bytes.", status.state_bytes);
    let (holds, orders, idempotency_records) = {
        let state = app.cluster.state();
        (state.holds_len() as u64, state.orders_len() as u64, state.idempotency_records_len() as u64)
    };
    page.gauge("usher_archive_bytes", "Size of the archive in bytes.", app.cluster.state().archive_bytes());
    page.gauge("usher_archive_orders", "Orders in the archive.", app.cluster.state().archived_orders_len() as u64);
    page.gauge("usher_state_holds", "Holds in memory, including ended ones.", holds);
    page.gauge("usher_state_orders", "Orders.", orders);
    page.gauge("usher_state_answers", "Responses recorded for repeated requests.", idempotency_records);
    page.gauge("usher_memory_bytes", "Resident memory of the process in bytes.", resident_bytes());
    page.gauge("usher_draining", "1 while the node is shutting down or out of service.", u64::from(app.is_draining()));
    let ready = health::why_not_ready(app, &status).is_empty();
    page.gauge("usher_ready", "1 if the node is ready for traffic, as /readyz says.", u64::from(ready));
    let time_changes = app.cluster.state().time_changes().map_or(0, |changes| changes.count);
    page.counter("usher_time_changes_total", "Times that cluster time was set forward or back.", time_changes.into());
    // A node learns the cluster's time from the leader, so without a leader the offset is meaningless.
    if status.leader.is_some() {
        let (wall_ms, cluster_ms) = (app.wall_ms(), app.now_ms());
        let offset = seconds(wall_ms.abs_diff(cluster_ms).saturating_mul(1_000));
        let offset = Value::Seconds(if wall_ms < cluster_ms { -offset } else { offset });
        let help = "How far this machine's clock is ahead of cluster time.";
        page.add("usher_clock_offset_seconds", MetricType::Gauge, help, [(Labels::new(), offset)]);
    }
}

fn write_figures(page: &mut Scrape, figures: &Figures) {
    let Figures { holds, seats, queues, payments, letters: messages, .. } = figures;
    page.gauge("usher_holds_active", "Active holds, including reservations.", *holds);
    let states = [("free", seats.free), ("held", seats.held), ("sold", seats.sold), ("blocked", seats.blocked)];
    page.gauges("usher_seats", "Seats and places in areas, summed over all showtimes.", "state", states);
    page.gauge("usher_queues_open", "Queues that people can join.", queues.open);
    let states = [("waiting", queues.waiting), ("inside", queues.inside)];
    page.gauges("usher_queue_people", "People who wait in open queues, or whose turn it is.", "state", states);
    let help = "Open tasks for the payment provider: pending, failing and retried, or stuck until staff decide.";
    let states = [("pending", payments.pending), ("failing", payments.failing), ("stuck", payments.stuck)];
    page.gauges("usher_payment_tasks", help, "state", states);
    let help = "Payments that the provider has refused to start, since it last started one for the same organization.";
    page.gauge("usher_payment_refusals", help, payments.refusals);
    page.gauge("usher_payment_accounts_disabled", "Organizations whose account cannot charge.", payments.cannot_charge);
    let help = "Refunds that the provider holds back until the account's balance covers them.";
    page.gauge("usher_refunds_awaiting_balance", help, payments.refunds_awaiting_balance);
    let help = "E-mails, text messages and notifications that wait to be sent, or have failed for good.";
    page.gauges("usher_letters", help, "state", [("waiting", messages.waiting), ("failed", messages.failed)]);
    let help = "Longest wait among the unsent messages that somebody expects now, such as tickets.";
    page.gauge("usher_letters_delay_seconds", help, messages.delay_seconds);
}

fn write_pauses(page: &mut Scrape, app: &App) {
    let state = app.cluster.state();
    let current = pauses::current(app, &state);
    let is_paused = |way| u64::from(current.iter().any(|pause| pause.way == way));
    let channels = [Channel::Email, Channel::Sms];
    let help = "Whether sending is paused, because the mail server or gateway accepts no messages.";
    page.gauges("usher_letters_paused", help, "way", channels.map(|c| (c.name(), is_paused(c.name()))));
    let counts = channels.map(|channel| (channel.name(), state.pause_count(channel)));
    page.counters("usher_letter_pauses_total", "Times that the cluster has paused sending.", "way", counts);
    let sources = MailSource::NAMES.map(|(source, name)| (name, u64::from(source == MailSource::of(app, &state))));
    page.gauges("usher_mail_server", "Where this node has its mail server from.", "source", sources);
}

fn write_webhooks(page: &mut Scrape, app: &App) {
    let (mut waiting, mut broken) = (0, 0);
    let state = app.cluster.state();
    for webhook in state.webhooks() {
        match webhook.off {
            None => waiting += u64::from(state.deliveries_count(webhook.id, DeliveryState::Waiting)),
            Some(OffReason::Gone | OffReason::Failing | OffReason::Backlogged) => broken += 1,
            Some(OffReason::ByStaff) => {}
        }
    }
    page.gauge("usher_webhook_deliveries_waiting", "Changes that wait for webhooks that are on.", waiting);
    page.gauge("usher_webhooks_broken", "Webhooks that Usher has switched off by itself.", broken);
}

fn write_conditions(page: &mut Scrape, app: &App) {
    let health = published(app);
    let counts = ConditionKind::ALL.iter().map(|kind| {
        let (row, count) = (kind.describe(), health.conditions.iter().filter(|found| found.kind == *kind).count());
        (vec![("kind", row.name.to_owned()), ("urgent", row.is_urgent.to_string())], Value::Gauge(count as u64))
    });
    page.add("usher_health_condition", MetricType::Gauge, "Health conditions that this node sees, by kind.", counts);
}

fn write_backup(page: &mut Scrape, status: &StatusJson) {
    let conditions = BackupCondition::NAMES.map(|(condition, name)| (name, u64::from(condition == status.condition)));
    page.gauges("usher_backup_condition", "1 for the condition of the continuous backup.", "condition", conditions);
    let is_closed = status.restore.as_ref().is_some_and(|restore| restore.sales_closed);
    page.gauge("usher_sales_closed", "1 while sales are closed after a restore.", is_closed.into());
    page.gauge(
        "usher_cluster_replaced",
        "1 if a restored cluster has replaced this one.",
        status.replaced.is_some().into(),
    );
    page.gauge("usher_lost_sales", "Sales that a restore has lost, and that wait for a decision.", status.lost_sales);
    let verification = status.verification.as_ref();
    for (name, help, value) in [
        ("usher_backup_behind_seconds", "Everything older than this can be restored.", status.behind_seconds),
        (
            "usher_backup_snapshot_timestamp_seconds",
            "Time of the newest snapshot in the backup.",
            status.snapshot_at.map(|at| at.0 / 1_000),
        ),
        (
            "usher_backup_verified_timestamp_seconds",
            "When the cluster last verified its backup.",
            verification.map(|last| last.at.0 / 1_000),
        ),
        (
            "usher_backup_verification_failed",
            "1 if that verification found a problem.",
            verification.map(|last| last.problem.is_some().into()),
        ),
    ] {
        page.add(name, MetricType::Gauge, help, value.map(|value| (Labels::new(), Value::Gauge(value))));
    }
}

fn write_peers(page: &mut Scrape, peers: &[(Member, bool)]) {
    let values = peers.iter().map(|(peer, is_up)| {
        (vec![("peer", peer.address.clone()), ("peer_id", peer.id.to_string())], Value::Gauge(u64::from(*is_up)))
    });
    let help = "1 if another member of the cluster answers this node within a second.";
    page.add("usher_peer_up", MetricType::Gauge, help, values);
}

fn write_machine(page: &mut Scrape, app: &App) {
    let process = &app.config.process;
    if let Some(version) = &process.version {
        page.gauges("usher_build_info", "Always 1; the label says which program runs.", "version", [(&**version, 1)]);
    }
    if let Some(bytes) = process.memory_limit_bytes {
        page.gauge("usher_memory_limit_bytes", "Memory that the node may use in bytes.", bytes);
    }
    if let Some(disk) = process.disk() {
        let help = "Space left to the node on the disk of its data folder in bytes.";
        page.gauge("usher_disk_free_bytes", help, disk.free_bytes);
        page.gauge("usher_disk_size_bytes", "Size of that disk in bytes.", disk.size_bytes);
    }
    let help = "When a certificate in use expires, in seconds since 1970; of a chain, the first to expire.";
    let expiries = certificates(app).map(|used| (used.purpose, used.expires_at_s));
    page.gauges("usher_certificate_expiry_timestamp_seconds", help, "certificate", expiries);
    let help = "How long a certificate for clients is valid in all, in seconds.";
    let lifetimes = certificates(app).filter_map(|used| Some((used.purpose, used.lifetime_s?)));
    page.gauges("usher_certificate_lifetime_seconds", help, "certificate", lifetimes);
    let help = "1 if the cluster has no valid certificate for its domain, or its latest order has failed.";
    let is_failing = app.config.https.as_ref().map(|_| certificate::status(app).state != CertificateState::Valid);
    let sample = is_failing.map(|is_failing| (Labels::new(), Value::Gauge(u64::from(is_failing))));
    page.add("usher_certificate_failing", MetricType::Gauge, help, sample);
}

pub(crate) struct CertificateInUse {
    pub(crate) purpose: &'static str,
    /// In Unix seconds.
    pub(crate) expires_at_s: u64,
    /// Known for the certificates that clients see.
    pub(crate) lifetime_s: Option<u64>,
}

pub(crate) fn certificates(app: &App) -> impl Iterator<Item = CertificateInUse> {
    let from_files = app.http.certificate.as_ref().and_then(Certificate::validity);
    let for_clients = [("http", from_files), ("https", app.http.acme_certificate.validity())];
    let for_clients = for_clients.into_iter().filter_map(|(purpose, validity)| {
        let Validity { expires_at_s, lifetime_s } = validity?;
        Some(CertificateInUse { purpose, expires_at_s, lifetime_s: Some(lifetime_s) })
    });
    let others = app.config.process.certificates.iter();
    for_clients.chain(others.map(|&(purpose, expires_at_s)| CertificateInUse {
        purpose,
        expires_at_s,
        lifetime_s: None,
    }))
}

/// The resident memory of the process. 0 on systems other than Linux.
fn resident_bytes() -> u64 {
    const PAGE_BYTES: u64 = 4_096;
    let text = std::fs::read_to_string("/proc/self/statm").unwrap_or_default();
    text.split(' ').nth(1).and_then(|pages| pages.parse::<u64>().ok()).unwrap_or_default() * PAGE_BYTES
}
