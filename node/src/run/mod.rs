//! One node, from start to stop: the order of things, and nothing else. What a node does is in `raft` and `api`.
//!
//! Start: configuration, log lines, `sync_file_range`, open files, secret, data folder and its lock, consensus on what
//! is stored, HTTP. Stop, when asked: refuse new connections and say so at `readyz`, tell viewers to move on, answer
//! what is in flight, hand leadership over, write the state down. Asked twice: at once; nothing acknowledged is lost.

mod batched;
mod joining;
mod logging;
mod memory;
mod messages;
mod neighbours;

use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context, bail};
use api::Api;
use client::StopSignals;
use raft::{Cluster, Options, Parts, Secret, SystemClock, Tasks, TcpNetwork, Threads, Timings, TlsFiles};
use rustix::fs::Mode;
use storage::OsDisk;
use tokio::net::TcpListener;
use tokio::runtime::{Builder, Runtime};
use tokio::sync::oneshot;

use crate::cli::NodeArgs;
use crate::config::{self, Config, Secrets, read_secrets};
use crate::sync_file_range;
pub(crate) use logging::start as start_logging;
use memory::{Level, Limit};
use messages::Takers;
#[cfg(test)]
pub(crate) use messages::send_mails;
use neighbours::Neighbours;
pub(crate) use neighbours::neighbours;

/// Exit code of a node that cannot go on: its disk is full, broken or read-only, or its log is damaged.
const CANNOT_GO_ON: i32 = 6;
/// Threads that block in the kernel are left behind after this.
const THREADS_END_WITHIN: Duration = Duration::from_millis(500);
/// How often a node that has not been ready yet checks whether it is.
const READY_CHECK_EVERY: Duration = Duration::from_millis(100);

/// Runs a node until it is asked to stop.
pub(crate) fn run(config: &Config, how: NodeArgs) -> anyhow::Result<()> {
    start_logging(&config.log)?;
    if !sync_file_range::is_refused() {
        bail!("sync_file_range is not disabled: run the executable as built, without LD_PRELOAD");
    }
    client::raise_open_files();
    if config.node.batch_scheduling {
        crate::batch_scheduling::ask();
    }
    // Buyers' names are in these files: nobody else's business.
    rustix::process::umask(Mode::RWXG | Mode::RWXO);
    let secrets = read_secrets(&config.cluster)?;
    let runtime = runtime(config.worker_threads())?;
    let ended = runtime.block_on(live(config, &secrets, how));
    runtime.shutdown_timeout(THREADS_END_WITHIN);
    logging::flush();
    ended
}

fn runtime(threads: usize) -> std::io::Result<Runtime> {
    // This scheduler runs tasks in the order in which they became ready. The other one runs a task that was just woken
    // first, which breaks batches up, and with one thread it has nothing to offer in return.
    if threads == 1 {
        return Builder::new_current_thread().enable_all().build();
    }
    Builder::new_multi_thread().worker_threads(threads).thread_name("serve").enable_all().build()
}

async fn live(config: &Config, secrets: &Secrets, how: NodeArgs) -> anyhow::Result<()> {
    let mut signals = StopSignals::listen(how.until_stdin_closes)?;
    let data = &config.node.data_dir;
    let disk = OsDisk::open(data).with_context(|| format!("node.data_dir = {}", data.display()))?;
    remove_leftovers(data);
    let parts = Parts {
        disk: Arc::new(disk),
        copy: true,
        clock: Arc::new(SystemClock),
        network: Arc::new(TcpNetwork),
        work: Arc::new(Threads),
    };
    let mut options = options(config, secrets)?;
    options.trust_cut_tail = how.trust_cut_tail;
    let cluster = Cluster::start(options, parts).await.context("consensus")?;
    let status = cluster.status();
    tracing::info!(node = status.id, role = status.role.name(), applied = status.applied, "Raft has started");
    let (provider, payments) = crate::payments::set_up(&config.payments, &config.home_url())?.unzip();
    let accounts = crate::payments::own_accounts(&config.payments, &config.home_url())?;
    let stripe = accounts.clone().map(|accounts| -> Arc<dyn api::payments::Gateway> { accounts });
    let takers = Takers::set_up(config)?;
    let collector = crate::traces::set_up(&config.traces)?;
    let wallets = crate::wallets::Wallets::set_up(&config.wallets)?;
    let google_wallet = Some(wallets.google());
    let api =
        Api::new(api::Config { payments, stripe, google_wallet, ..api_config(config, secrets) }, cluster.clone())?;
    let listen = config.http.listen;
    let listener = TcpListener::bind(listen).await.with_context(|| format!("http.listen = {listen}"))?;
    tracing::info!(http = %listen, peers = %config.peers.listen, "the node is listening");
    let duties = Tasks::default();
    duties.spawn(say_when_ready(api.clone()));
    if let Some(provider) = provider {
        duties.spawn(provider.work(cluster.clone()));
    }
    if let Some(accounts) = accounts {
        duties.spawn(accounts.work(cluster.clone(), api.clone()));
    }
    takers.work(&duties, &cluster, &api);
    if let Some(collector) = collector {
        duties.spawn(collector.export(api.clone()));
    }
    if config.webhooks.send {
        duties.spawn(crate::webhooks::send_all(cluster.clone(), api.clone(), config.webhooks.networks()));
    }
    if config.wallets.send {
        duties.spawn(wallets.work(cluster.clone(), api.clone()));
    }
    if !config.cluster.nodes.is_empty() {
        duties.spawn(joining::work(cluster.clone(), config.cluster.clone()));
    }
    let (stop, stopping) = oneshot::channel::<()>();
    let mut serving = std::pin::pin!(api.serve(listener, async { drop(stopping.await) }));
    let why = tokio::select! {
        ended = &mut serving => return ended.context("http"),
        why = watch(config, &cluster, &api, &mut signals) => why,
    };
    tracing::info!(why, "stopping");
    // Whoever leads next goes on with what is to be done.
    duties.end();
    api.drain();
    drop(stop);
    let stopped = async {
        let served = serving.await;
        cluster.shutdown().await;
        served
    };
    tokio::select! {
        stopped = stopped => stopped.inspect(|()| tracing::info!("stopped")).context("http"),
        why = signals.next() => {
            tracing::warn!(why, "stopping immediately");
            Ok(())
        }
    }
}

/// Logs the first moment at which `readyz` answers 200. For a damaged node it never comes.
async fn say_when_ready(api: Api) {
    while !api.is_ready() {
        tokio::time::sleep(READY_CHECK_EVERY).await;
    }
    tracing::info!("the node is ready");
}

/// Backups that a crash kept from being sent; they may be as large as all data.
fn remove_leftovers(data: &Path) {
    for entry in std::fs::read_dir(data).into_iter().flatten().flatten() {
        if entry.file_name().to_string_lossy().starts_with("usher-backup-")
            && let Err(error) = std::fs::remove_file(entry.path())
        {
            tracing::warn!(%error, file = %entry.path().display(), "cannot delete an old temporary backup");
        }
    }
}

/// Watches memory, and who belongs to the cluster, until the node is asked to stop; returns by what.
async fn watch(config: &Config, cluster: &Cluster, api: &Api, signals: &mut StopSignals) -> &'static str {
    let limit = Limit::of(&config.memory);
    let mut neighbours = Neighbours::default();
    let mut look = tokio::time::interval(memory::EVERY);
    let mut before = Level::Enough;
    loop {
        tokio::select! {
            why = signals.next() => return why,
            _ = look.tick() => {}
        }
        let urls = cluster.status().members.into_iter().map(|member| member.public_url).collect();
        neighbours.keep(&config.node.data_dir, urls);
        let Some(used) = memory::used_bytes() else { continue };
        let level = limit.level(used);
        if level != before {
            let (used_mib, limit_mib) = (used >> 20, limit.bytes >> 20);
            match level {
                Level::Enough => tracing::info!(used_mib, limit_mib, "there is enough memory again"),
                Level::Scarce => tracing::warn!(used_mib, limit_mib, "memory is running low"),
                Level::Full => tracing::error!(used_mib, limit_mib, "memory is nearly full: new showtimes are refused"),
            }
        }
        api.refuse_growth(level == Level::Full);
        before = level;
    }
}

fn options(config: &Config, secrets: &Secrets) -> anyhow::Result<Options> {
    let peers = &config.peers;
    let mut options = Options::new(
        peers.listen,
        &config.peer_address(),
        &config.node_url(),
        config.node.data_dir.clone(),
        Secret::new(secrets.newest.as_bytes())?,
    );
    options.former_secrets.clone_from(&secrets.former);
    let tls = TlsFiles { ca: peers.tls_ca.clone(), cert: peers.tls_cert.clone(), key: peers.tls_key.clone() };
    options.tls = (!peers.tls_ca.as_os_str().is_empty()).then_some(tls);
    options.timings = Timings {
        heartbeat_ms: config.cluster.heartbeat_ms,
        election_min_ms: config.cluster.election_min_ms,
        election_max_ms: config.cluster.election_max_ms,
    };
    options.snapshot_log_bytes = config.storage.snapshot_log_bytes;
    options.keep_log_bytes = config.storage.keep_log_bytes;
    options.copy_bytes_max = config.storage.copy_bytes_max;
    options.writes_per_s = config.limits.writes_per_second;
    options.request_deadline = Duration::from_millis(config.cluster.request_deadline_ms);
    // Twice what an ordinary election takes.
    options.leaderless_max = Duration::from_millis(4 * config.cluster.election_max_ms).min(options.request_deadline);
    // Nothing more can be acknowledged, so nothing is lost by ending here; a core dump would tell no more.
    options.on_fatal = Arc::new(|why| {
        tracing::error!(why, "the node must stop; nothing that was acknowledged is lost");
        std::process::exit(CANNOT_GO_ON);
    });
    Ok(options)
}

/// What the metrics say about this process.
fn process(config: &Config) -> api::Process {
    let files = [("peers", &config.peers.tls_cert), ("peers_ca", &config.peers.tls_ca)];
    let certificates = files.into_iter().filter_map(|(name, file)| Some((name, api::certificates_expire_at_s(file)?)));
    api::Process {
        version: crate::cli::version(),
        data_folder: Some(config.node.data_dir.clone()),
        memory_limit_bytes: Some(Limit::of(&config.memory).bytes).filter(|bytes| *bytes < u64::MAX),
        certificates: certificates.collect(),
    }
}

fn api_config(config: &Config, secrets: &Secrets) -> api::Config {
    let mut api = api::Config::new(config.public_urls(), secrets.newest.as_bytes());
    api.former_secrets.clone_from(&secrets.former);
    api.scratch.clone_from(&config.node.data_dir);
    api.search_folder = Some(config.node.data_dir.join("search"));
    api.allowed_origins.clone_from(&config.http.allowed_origins);
    // The rules have looked at them.
    api.trusted_proxies = config.http.trusted_proxies.iter().filter_map(|proxies| proxies.parse().ok()).collect();
    api.proxy_header.clone_from(&config.http.proxy_header);
    api.tls = config.tls();
    api.quotas = config.rates.quotas();
    api.connections_max = config.limits.connections_max;
    api.connections_per_address = config.limits.connections_per_address;
    api.sockets_max = config.limits.live_sockets_max;
    api.sockets_per_address = config.limits.live_sockets_per_address;
    api.live_threads = (config.worker_threads() / 2).max(1);
    api.drain_timeout = Duration::from_secs(config.limits.drain_seconds);
    api.signing_key_age = Duration::from_hours(24 * config.tokens.signing_key_days);
    api.operators_need_second_factor = config.accounts.operators_need_second_factor;
    api.audit_kept = Duration::from_hours(24 * config.accounts.audit_days);
    let fonts = &config.tickets.fonts_dir;
    api.ticket_fonts = (!fonts.as_os_str().is_empty()).then(|| fonts.clone());
    api.sends_letters = !config.mail.server.is_empty();
    api.sends_texts = !config.sms.url.is_empty();
    api.process = process(config);
    let config::Push { contact, services } = config.push.clone();
    api.push = api::Push { services, contact };
    api.webhook_networks = config.webhooks.networks();
    api.trace_one_in = (!config.traces.url.is_empty()).then_some(config.traces.one_in);
    api
}
