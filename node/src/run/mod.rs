//! The start-up and shutdown sequence of a node. What a running node does is in the crates `raft` and `api`.
//!
//! Start-up: set up logging, check `sync_file_range`, raise the open-file limit, read the secrets, wait for the
//! machine's addresses, lock the data folder, start Raft on the stored data, and serve HTTP.
//!
//! Shutdown, on a signal: refuse new connections and fail `readyz`, tell live viewers to reconnect elsewhere, finish
//! the requests in flight, transfer leadership, and flush the state. A second signal stops the node at once; nothing
//! that was acknowledged is lost.

mod addresses;
pub(crate) mod backups;
mod batched_writer;
mod joining;
mod lagging_clock;
mod logging;
mod memory;
mod messages;
mod node_urls;
mod visitors;

use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context, bail};
use api::{Api, WallClock};
use client::StopSignals;
use raft::{Clock, Cluster, Dependencies, Options, Secret, SystemClock, Tasks, TcpNetwork, ThreadExecutor, Timings};
use rustix::fs::Mode;
use storage::OsDisk;
use tokio::net::TcpListener;
use tokio::runtime::{Builder, Runtime};
use tokio::sync::oneshot;

use crate::alerts::HealthWatch;
use crate::cli::NodeArgs;
use crate::config::{self, Config, Secrets, read_secrets};
pub(crate) use joining::audit;
use lagging_clock::LaggingClock;
pub(crate) use logging::start as start_logging;
use memory::{Level, Limit};
use messages::MessageTransports;
#[cfg(test)]
pub(crate) use messages::send_mails;
use node_urls::NodeUrlsFile;
pub(crate) use node_urls::read_node_urls;

/// The exit code after a fatal error: the disk is full, broken or read-only, or the log is damaged.
const FATAL_EXIT_CODE: i32 = 6;
/// How long a node that stops may take to hand over leadership and save its state. With a `drain_seconds` of up to 30,
/// it then ends before systemd kills it.
const RAFT_SHUTDOWN_TIMEOUT: Duration = Duration::from_secs(10);
/// At shutdown, threads that are still blocked in the kernel are abandoned after this time.
const RUNTIME_SHUTDOWN_TIMEOUT: Duration = Duration::from_millis(500);
/// How often a starting node checks whether it is ready.
const READY_CHECK_INTERVAL: Duration = Duration::from_millis(100);

/// Runs a node until it is asked to stop.
pub(crate) fn run(config: &Config, args: &NodeArgs) -> anyhow::Result<()> {
    start_logging(&config.log)?;
    if !platform::is_sync_file_range_disabled() {
        bail!("sync_file_range is not disabled: run the executable as built, without LD_PRELOAD");
    }
    client::raise_open_files();
    // Nodes on one machine wake each other constantly. If a wake-up does not preempt the running thread, more requests
    // share a log entry. This comes before other threads are started, which inherit it.
    if config.node.batch_scheduling
        && let Err(error) = platform::set_scheduling(platform::Scheduling::Batch)
    {
        tracing::debug!(%error, "batch scheduling is refused");
    }
    // Owner-only permissions: the data files contain personal data.
    rustix::process::umask(Mode::RWXG | Mode::RWXO);
    let secrets = read_secrets(&config.cluster)?;
    let runtime = runtime(config.worker_threads())?;
    let ended = runtime.block_on(serve(config, &secrets, args));
    runtime.shutdown_timeout(RUNTIME_SHUTDOWN_TIMEOUT);
    logging::flush();
    ended
}

fn runtime(threads: usize) -> std::io::Result<Runtime> {
    // The current-thread scheduler runs tasks in the order in which they became ready. The multi-thread one runs a task
    // that was just woken first, which breaks up batches and gains nothing with one thread.
    if threads == 1 {
        return Builder::new_current_thread().enable_all().build();
    }
    Builder::new_multi_thread().worker_threads(threads).thread_name("serve").enable_all().build()
}

async fn start_raft(
    config: &Config,
    secrets: &Secrets,
    clock: Arc<dyn Clock>,
    trust_cut_tail: bool,
) -> anyhow::Result<Cluster> {
    let data = &config.node.data_dir;
    let disk = OsDisk::open(data).with_context(|| format!("node.data_dir = {}", data.display()))?;
    remove_temporary_backups(data);
    let parts = Dependencies {
        disk: Arc::new(disk),
        use_cache: true,
        clock,
        network: Arc::new(TcpNetwork),
        executor: Arc::new(ThreadExecutor),
    };
    let mut options = raft_options(config, secrets)?;
    options.trust_cut_tail = trust_cut_tail;
    let cluster = Cluster::start(options, parts).await.context("consensus")?;
    let status = cluster.status();
    tracing::info!(node = status.id, role = status.role.name(), applied = status.applied, "Raft has started");
    Ok(cluster)
}

async fn serve(config: &Config, secrets: &Secrets, args: &NodeArgs) -> anyhow::Result<()> {
    let mut signals = StopSignals::listen(args.until_stdin_closes)?;
    tokio::select! {
        waited = addresses::wait_until_assigned(config) => waited?,
        _ = signals.recv() => return Ok(()),
    }
    let clock: Arc<dyn Clock> = match &args.clock_lag_file {
        Some(file) => Arc::new(LaggingClock::new(file.clone())),
        None => Arc::new(SystemClock),
    };
    let cluster = start_raft(config, secrets, Arc::clone(&clock), args.trust_cut_tail).await?;
    let (provider, payments) = crate::payments::set_up(&config.payments, &config.home_url())?.unzip();
    let accounts = crate::payments::own_accounts(&config.payments, &config.home_url())?;
    let stripe = accounts.clone().map(|accounts| -> Arc<dyn api::payments::Gateway> { accounts });
    let transports = MessageTransports::set_up(config)?;
    let collector = crate::traces::set_up(&config.traces)?;
    let wallets = crate::wallets::Wallets::set_up(&config.wallets)?;
    let google_wallet = Some(wallets.google());
    let backups = backups::Backups::set_up(config);
    let backup = backups.clone().map(|backups| -> Arc<dyn api::BackupService> { Arc::new(backups) });
    let clock = WallClock(clock);
    let api_config = api::Config { payments, stripe, google_wallet, backup, clock, ..api_config(config, secrets) };
    let api = Api::new(api_config, cluster.clone())?;
    let listen = config.http.listen;
    let listener = TcpListener::bind(listen).await.with_context(|| format!("http.listen = {listen}"))?;
    tracing::info!(http = %listen, peers = %config.peers.listen, "the node is listening");
    let tasks = Tasks::default();
    let health = HealthWatch::new(config, api.health_source(), backups.clone());
    // This comes first, because it holds the other tasks back until it has looked for a successor.
    if let Some(backups) = backups {
        tasks.spawn(backups.shipper(config, secrets, cluster.clone(), api.tokens()).run());
    }
    tasks.spawn(log_when_ready(api.clone()));
    spawn_https(&tasks, config, &cluster, &api)?;
    if let Some(provider) = provider {
        tasks.spawn(provider.run(cluster.clone()));
    }
    if let Some(accounts) = accounts {
        tasks.spawn(accounts.run(cluster.clone(), api.tokens()));
    }
    messages::spawn_mail(&config.mail, &tasks, &cluster, &api, health)?;
    transports.spawn(&tasks, &cluster, &api.composer(), api.tokens());
    if let Some(collector) = collector {
        tasks.spawn(collector.export(api.span_source()));
    }
    if config.webhooks.send {
        tasks.spawn(crate::webhooks::send_all(cluster.clone(), api.webhook_builder(), config.webhooks.networks()));
    }
    if config.wallets.send {
        tasks.spawn(wallets.run(cluster.clone(), api.tokens()));
    }
    joining::spawn(&tasks, &cluster, config, secrets);
    let (stop, stopping) = oneshot::channel::<()>();
    let mut serving = std::pin::pin!(api.serve(listener, async { drop(stopping.await) }));
    let why = tokio::select! {
        ended = &mut serving => return ended.context("http"),
        why = monitor_until_signal(config, &cluster, &api, &mut signals) => why,
    };
    tracing::info!(why, "stopping");
    // The next leader takes over the pending outbox tasks.
    tasks.abort_all();
    api.drain();
    drop(stop);
    let stopped = async {
        let served = serving.await;
        stop_raft(&cluster).await;
        served
    };
    tokio::select! {
        stopped = stopped => stopped.inspect(|()| tracing::info!("stopped")).context("http"),
        why = signals.recv() => {
            tracing::warn!(why, "stopping immediately");
            Ok(())
        }
    }
}

/// The sled cache is written at the lowest priority, so a busy machine may starve its thread. Giving up is safe,
/// because every acknowledged write is in the log.
async fn stop_raft(cluster: &Cluster) {
    if tokio::time::timeout(RAFT_SHUTDOWN_TIMEOUT, cluster.shutdown()).await.is_err() {
        tracing::warn!("stopping without saving the state, because that took too long; no data is lost");
    }
}

/// Starts the tasks for `https.domain`, if there is one.
fn spawn_https(tasks: &Tasks, config: &Config, cluster: &Cluster, api: &Api) -> anyhow::Result<()> {
    if let Some(store) = api.certificate_store() {
        tasks.spawn(crate::acme::set_up(&config.https, cluster.clone(), store)?);
        tasks.spawn(visitors::refuse_while_unready(api.clone(), config.https.clone()));
    }
    Ok(())
}

/// Logs when `readyz` first returns 200. On a damaged node that never happens.
async fn log_when_ready(api: Api) {
    while !api.is_ready() {
        tokio::time::sleep(READY_CHECK_INTERVAL).await;
    }
    tracing::info!("the node is ready");
}

/// Deletes temporary backup files that a crash left behind. Each may be as large as the whole state.
fn remove_temporary_backups(data: &Path) {
    for entry in std::fs::read_dir(data).into_iter().flatten().flatten() {
        if entry.file_name().to_string_lossy().starts_with("usher-backup-")
            && let Err(error) = std::fs::remove_file(entry.path())
        {
            tracing::warn!(%error, file = %entry.path().display(), "cannot delete an old temporary backup");
        }
    }
}

/// Monitors memory and records the members' URLs until a stop signal arrives. Returns the signal's name.
async fn monitor_until_signal(
    config: &Config,
    cluster: &Cluster,
    api: &Api,
    signals: &mut StopSignals,
) -> &'static str {
    let limit = Limit::from_config(&config.memory);
    let mut node_urls = NodeUrlsFile::default();
    let mut ticker = tokio::time::interval(memory::CHECK_INTERVAL);
    let mut previous_level = Level::Enough;
    loop {
        tokio::select! {
            why = signals.recv() => return why,
            _ = ticker.tick() => {}
        }
        let urls = cluster.status().members.into_iter().map(|member| member.public_url).collect();
        node_urls.save(&config.node.data_dir, urls);
        let Some(used) = memory::used_bytes() else { continue };
        let level = limit.level(used);
        if level != previous_level {
            let (used_mib, limit_mib) = (used >> 20, limit.bytes >> 20);
            match level {
                Level::Enough => tracing::info!(used_mib, limit_mib, "there is enough memory again"),
                Level::Scarce => tracing::warn!(used_mib, limit_mib, "memory is running low"),
                Level::Full => tracing::error!(used_mib, limit_mib, "memory is nearly full: new showtimes are refused"),
            }
        }
        api.refuse_growth(level == Level::Full);
        previous_level = level;
    }
}

fn raft_options(config: &Config, secrets: &Secrets) -> anyhow::Result<Options> {
    let peers = &config.peers;
    let mut options = Options::new(
        peers.listen,
        &config.peer_address(),
        &config.node_url(),
        config.node.data_dir.clone(),
        Secret::new(secrets.newest.as_bytes())?,
    );
    options.former_secrets.clone_from(&secrets.former);
    options.tls = config.peer_tls();
    options.timings = Timings {
        heartbeat_ms: config.cluster.heartbeat_ms,
        election_min_ms: config.cluster.election_min_ms,
        election_max_ms: config.cluster.election_max_ms,
    };
    options.snapshot_log_bytes = config.storage.snapshot_log_bytes;
    options.keep_log_bytes = config.storage.keep_log_bytes;
    options.cache_bytes_max = config.storage.copy_bytes_max;
    options.writes_per_s = config.limits.writes_per_second;
    options.request_deadline = Duration::from_millis(config.cluster.request_deadline_ms);
    // Twice the time that an ordinary election takes, but no more than the request deadline.
    options.leaderless_max = Duration::from_millis(4 * config.cluster.election_max_ms).min(options.request_deadline);
    // After a fatal error, the node can acknowledge no more writes, so exiting loses nothing. It exits instead of
    // aborting, because a core dump would add no information.
    options.on_fatal = Arc::new(|why| {
        let cause =
            if raft::is_disk_full(why) { " because its disk is full: free some space and start it again" } else { "" };
        tracing::error!(why, "the node must stop{cause}; nothing that was acknowledged is lost");
        std::process::exit(FATAL_EXIT_CODE);
    });
    Ok(options)
}

/// Information about this process for the metrics.
fn process_info(config: &Config) -> api::ProcessInfo {
    let files = [("peers", &config.peers.tls_cert), ("peers_ca", &config.peers.tls_ca)];
    let certificates = files.into_iter().filter_map(|(name, file)| Some((name, api::certificates_expire_at_s(file)?)));
    api::ProcessInfo {
        version: crate::cli::version(),
        data_folder: Some(config.node.data_dir.clone()),
        memory_limit_bytes: Some(Limit::from_config(&config.memory).bytes).filter(|bytes| *bytes < u64::MAX),
        certificates: certificates.collect(),
    }
}

fn api_config(config: &Config, secrets: &Secrets) -> api::Config {
    let mut api = api::Config::new(config.public_urls(), secrets.newest.as_bytes());
    api.web_ui = api::WebUi(pages::FILES);
    api.former_secrets.clone_from(&secrets.former);
    api.scratch_dir.clone_from(&config.node.data_dir);
    api.search_folder = Some(config.node.data_dir.join("search"));
    api.allowed_origins.clone_from(&config.http.allowed_origins);
    // Validation has already rejected invalid entries.
    api.trusted_proxies = config.http.trusted_proxies.iter().filter_map(|proxies| proxies.parse().ok()).collect();
    api.proxy_header.clone_from(&config.http.proxy_header);
    api.tls = config.tls();
    api.https = config.public_listeners();
    api.quotas = config.rates.quotas();
    api.connections_max = config.limits.connections_max;
    api.connections_per_address = config.limits.connections_per_address;
    api.sockets_max = config.limits.live_sockets_max;
    api.sockets_per_address = config.limits.live_sockets_per_address;
    api.live_threads = (config.worker_threads() / 2).max(1);
    api.drain_timeout = Duration::from_secs(config.limits.drain_seconds);
    api.signing_key_age = Duration::from_hours(24 * config.tokens.signing_key_days);
    api.operators_need_second_factor = config.accounts.operators_need_second_factor;
    api.audit_retention = Duration::from_hours(24 * config.accounts.audit_days);
    let fonts = &config.tickets.fonts_dir;
    api.ticket_fonts = (!fonts.as_os_str().is_empty()).then(|| fonts.clone());
    api.sends_email = config.mail.has_server();
    api.mail = crate::mail::service(&config.mail);
    api.alert_addresses.clone_from(&config.alerts.to);
    api.accepts_single_node = config.alerts.accept_single_node;
    api.sms_countries.clone_from(&config.sms.countries);
    api.sends_sms = !config.sms.url.is_empty();
    api.sms_without_links_to.clone_from(&config.sms.without_links_to);
    api.process = process_info(config);
    let config::Push { contact, services } = config.push.clone();
    api.push = api::PushConfig { services, contact };
    api.webhook_networks = config.webhooks.networks();
    api.trace_one_in = (!config.traces.url.is_empty()).then_some(config.traces.one_in);
    api
}
