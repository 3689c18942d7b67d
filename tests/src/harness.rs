//! A test cluster of real processes, on free ports and in a temporary folder. It is formed with the product's own
//! command line, as an operator would do it. Dropping it kills the processes by pid. If the test failed, their logs are
//! printed and the folder is kept.

use std::net::{Ipv4Addr, SocketAddr, TcpListener};
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};
use std::process::{Command, Output};
use std::sync::Arc;
use std::sync::atomic::{AtomicU16, Ordering};
use std::time::Duration;

use serde_json::{Value, json};
use tempfile::TempDir;
use tokio::sync::{Semaphore, SemaphorePermit};

use crate::faults::SmallDisk;
use crate::fixture::text;
use crate::http::{Call, Client, Failure, HttpResponse};
use crate::network::{Addresses, Switch};
use crate::process::Node;
use crate::waiting::until;

/// At most two clusters run at a time: each has three processes, and the test machine may have only two cores.
static CLUSTER_SLOTS: Semaphore = Semaphore::const_new(2);
static NEXT_PORT: AtomicU16 = AtomicU16::new(0);
/// The time limit for any step of forming, healing or catching up. It allows for a debug build on a busy machine.
pub const WAIT_TIMEOUT: Duration = Duration::from_secs(30);
/// The longest that the loss of a minority of nodes may interrupt sales (promise 8 in
/// `docs/internals/architecture.md`).
pub const INTERRUPTION_MAX: Duration = Duration::from_secs(2);
const SECRET: &str = "a-secret-that-only-tests-share";

#[derive(Default)]
pub struct Setup<'a> {
    voters: usize,
    /// The number of extra nodes that get a folder and ports but are not started.
    spare: usize,
    /// Whether no other cluster may run at the same time. For tests that measure time.
    exclusive: bool,
    /// Whether this is a test's second cluster, which takes no permit from `CLUSTER_SLOTS`.
    secondary: bool,
    /// Extra settings for every node, as section, key and value.
    settings: Vec<(&'static str, &'static str, toml::Value)>,
    switch: Option<Switch>,
    env: Vec<(usize, String, String)>,
    disks: Vec<(usize, Arc<SmallDisk>)>,
    edit_config: Option<&'a dyn Fn(&Path)>,
    binary: Option<PathBuf>,
}

impl<'a> Setup<'a> {
    pub fn nodes(voters: usize) -> Self {
        Self { voters, ..Self::default() }
    }
    pub fn spare(mut self, spare: usize) -> Self {
        self.spare = spare;
        self
    }
    pub fn exclusive(mut self) -> Self {
        self.exclusive = true;
        self
    }
    /// Marks a test's second cluster, which takes no slot. Waiting for a slot could deadlock behind another test that
    /// waits for the first cluster to end.
    pub fn secondary(mut self) -> Self {
        self.secondary = true;
        self
    }
    /// Lengthens the election timeout so that a leader survives a short stall. For tests that an unplanned election
    /// would fail.
    pub fn slow_elections(self) -> Self {
        self.with("cluster", "election_min_ms", 1_200).with("cluster", "election_max_ms", 1_500)
    }
    pub fn with(mut self, section: &'static str, key: &'static str, value: impl Into<toml::Value>) -> Self {
        self.settings.push((section, key, value.into()));
        self
    }
    /// Lowers the thresholds so that a few seconds of load cause a snapshot and a log purge.
    pub fn small_snapshots(self) -> Self {
        self.with("storage", "snapshot_log_bytes", 128 << 10).with("storage", "keep_log_bytes", 64 << 10)
    }
    /// Routes traffic between nodes through `switch`. Client traffic bypasses the switch.
    pub fn network(mut self, switch: Switch) -> Self {
        self.switch = Some(switch);
        self
    }
    pub fn env(mut self, node: usize, name: &str, value: impl Into<String>) -> Self {
        self.env.push((node, name.to_owned(), value.into()));
        self
    }
    /// Puts a node's data folder on `disk`.
    pub fn disk(mut self, node: usize, disk: &Arc<SmallDisk>) -> Self {
        self.disks.push((node, disk.clone()));
        self
    }
    /// Calls `edit` with the path of each node's configuration file, before any node starts.
    pub fn edit_config(mut self, edit: &'a dyn Fn(&Path)) -> Self {
        self.edit_config = Some(edit);
        self
    }
    /// Runs `binary` on all nodes instead of the binary under test, until the test changes a node's `binary_override`.
    pub fn binary(mut self, binary: &Path) -> Self {
        self.binary = Some(binary.to_owned());
        self
    }
}

/// A running test cluster, with the credentials created when it was formed.
pub struct Cluster {
    /// Ordered by node number.
    pub nodes: Vec<Node>,
    /// An API key of the first organization.
    pub key: String,
    pub organization: String,
    pub switch: Option<Switch>,
    /// Declared after `nodes`, so that the disks are dropped after the nodes.
    disks: Vec<(usize, Arc<SmallDisk>)>,
    folder: Option<TempDir>,
    _slot: SemaphorePermit<'static>,
}

/// Returns an unused port that no other cluster in this test process has been given.
pub fn free_port() -> u16 {
    // Stay below the ephemeral ports, and start at an offset from the pid to avoid other runs on this machine.
    let first = 12_000 + (std::process::id() % 160) as u16 * 100;
    loop {
        let port = 12_000 + (first - 12_000 + NEXT_PORT.fetch_add(1, Ordering::Relaxed)) % 18_000;
        // Tests of HTTPS give each node a loopback address of its own.
        if (1..=3).all(|host| TcpListener::bind((Ipv4Addr::new(127, 0, 0, host), port)).is_ok()) {
            return port;
        }
    }
}

pub fn write_private_file(file: &Path, text: &str) {
    std::fs::write(file, text).unwrap();
    std::fs::set_permissions(file, std::fs::Permissions::from_mode(0o600)).unwrap();
}

fn configure(node: &Node, urls: &[String], secret_file: &Path, settings: &[(&str, &str, toml::Value)]) {
    let text = |p: &Path| toml::Value::from(p.to_str().unwrap());
    let mut all: Vec<(&str, &str, toml::Value)> = vec![
        ("node", "data_dir", text(&node.data)),
        ("node", "worker_threads", 2.into()),
        ("http", "listen", node.http.to_string().into()),
        ("http", "public_urls", urls.to_vec().into()),
        ("peers", "listen", node.peer_listen.to_string().into()),
        ("peers", "advertise", node.peer.to_string().into()),
        ("cluster", "secret_file", text(secret_file)),
    ];
    // Turn off the rate limits, which tests would exceed. Tests of the limits set their own.
    let limits = ["address", "holds", "look_ups", "sign_ins", "caller", "organization"];
    all.extend(limits.map(|limit| ("rates", limit, toml::Value::from(vec![0, 1]))));
    all.extend(settings.iter().cloned());
    let mut table = toml::Table::new();
    for (section, key, value) in all {
        let section = table.entry(section).or_insert_with(|| toml::Table::new().into());
        section.as_table_mut().unwrap().insert(key.to_owned(), value);
    }
    std::fs::write(&node.config, table.to_string()).unwrap();
}

impl Cluster {
    /// Starts the nodes and forms a cluster of the voters.
    pub async fn start(setup: Setup<'_>) -> Self {
        let voters = setup.voters;
        let mut cluster = Self::prepare(setup).await;
        cluster.form(voters).await;
        cluster
    }

    /// Starts a cluster from existing data, which `fill` puts into the first node's folder. `key` is an API key in that
    /// data. The other voters then join.
    pub async fn start_from_data(setup: Setup<'_>, key: &str, fill: impl FnOnce(&Node)) -> Self {
        let voters = setup.voters;
        let mut cluster = Self::prepare(setup).await;
        key.clone_into(&mut cluster.key);
        fill(&cluster.nodes[0]);
        cluster.form(voters).await;
        cluster
    }

    /// Creates the folders and configuration files without starting any node.
    pub(crate) async fn prepare(setup: Setup<'_>) -> Self {
        let slot =
            CLUSTER_SLOTS.acquire_many(if setup.exclusive { 2 } else { u32::from(!setup.secondary) }).await.unwrap();
        let folder = tempfile::Builder::new().prefix("usher-cluster-").tempdir().unwrap();
        let secret_file = folder.path().join("cluster.secret");
        write_private_file(&secret_file, SECRET);
        let mut nodes: Vec<Node> = (1..=setup.voters + setup.spare)
            .map(|number| {
                let home = folder.path().join(format!("node-{number}"));
                std::fs::create_dir_all(&home).unwrap();
                let local = || SocketAddr::from((Ipv4Addr::LOCALHOST, free_port()));
                let at = setup.switch.as_ref().map_or_else(
                    || {
                        let peer = local();
                        Addresses { http: local(), peer, peer_listen: peer }
                    },
                    |switch| switch.addresses(number),
                );
                Node::new(number, at, &home)
            })
            .collect();
        let urls: Vec<String> = nodes.iter().map(|n| format!("http://{}", n.http)).collect();
        for node in &mut nodes {
            if let Some((_, disk)) = setup.disks.iter().find(|(n, _)| *n == node.number) {
                node.data = disk.folder.join("data");
            }
            node.env =
                setup.env.iter().filter(|(n, ..)| *n == node.number).map(|(_, k, v)| (k.clone(), v.clone())).collect();
            if let Some(switch) = &setup.switch {
                node.command_prefix = switch.command_prefix(node.number);
            }
            node.binary_override.clone_from(&setup.binary);
            configure(node, &urls, &secret_file, &setup.settings);
            if let Some(edit) = setup.edit_config {
                edit(&node.config);
            }
        }
        Self {
            nodes,
            key: String::new(),
            organization: String::new(),
            switch: setup.switch,
            disks: setup.disks,
            folder: Some(folder),
            _slot: slot,
        }
    }

    async fn form(&mut self, voters: usize) {
        for node in &mut self.nodes[..voters] {
            node.start();
        }
        for node in &mut self.nodes[..voters] {
            node.wait_for_ok("/healthz", WAIT_TIMEOUT).await;
        }
        if self.key.is_empty() {
            let config = self.nodes[0].config.to_str().unwrap();
            let output = self.cli_ok(1, &["cluster", "init", "--organization", "Test house", "--config", config]).await;
            self.key = text(&output, "key");
            self.organization = text(&output, "organization");
        } else {
            self.nodes[0].wait_for_ok("/readyz", WAIT_TIMEOUT).await;
        }
        for number in 2..=voters {
            self.join(1, number).await;
        }
        for node in &mut self.nodes[..voters] {
            node.wait_for_ok("/readyz", WAIT_TIMEOUT).await;
        }
    }

    /// The folder that holds the nodes' files.
    pub fn folder(&self) -> &Path {
        self.folder.as_ref().unwrap().path()
    }

    /// Runs the product's command line against a node.
    pub async fn cli(&self, at: usize, arguments: &[&str]) -> Output {
        let mut command = Command::new(self.nodes[at - 1].binary());
        command.args(["--json", "--server", &format!("http://{}", self.nodes[at - 1].http)]);
        if !self.key.is_empty() {
            command.args(["--key", &self.key]);
        }
        command.args(arguments);
        // Wait for the command on another thread, so that the test's own tasks keep running.
        let (sender, receiver) = tokio::sync::oneshot::channel();
        std::thread::spawn(move || sender.send(command.output()));
        receiver.await.unwrap().unwrap()
    }

    /// Like `cli`, but asserts that the command succeeds and returns its JSON output.
    pub async fn cli_ok(&self, at: usize, arguments: &[&str]) -> Value {
        let out = self.cli(at, arguments).await;
        let (stdout, stderr) = (String::from_utf8_lossy(&out.stdout), String::from_utf8_lossy(&out.stderr));
        assert!(out.status.success(), "usher {arguments:?}: {}\n{stdout}\n{stderr}", out.status);
        // Try the whole output before single lines, because one line of a JSON document, such as a number, may be valid
        // JSON too.
        let whole = serde_json::from_str(&stdout).ok();
        whole.or_else(|| stdout.lines().rev().find_map(|l| serde_json::from_str(l).ok())).unwrap_or(Value::Null)
    }

    /// Adds the running node `number` to the cluster as a voter, through node `at`.
    pub async fn join(&self, at: usize, number: usize) {
        let config = self.nodes[number - 1].config.to_str().unwrap();
        self.cli_ok(at, &["cluster", "join", "--config", config]).await;
    }

    /// The node with this number, counted from 1.
    pub fn node(&mut self, number: usize) -> &mut Node {
        &mut self.nodes[number - 1]
    }

    /// The numbers of the running nodes.
    pub fn running(&mut self) -> Vec<usize> {
        self.nodes.iter_mut().filter_map(|n| n.is_running().then_some(n.number)).collect()
    }

    /// Starts a stopped node and waits until it is ready.
    pub async fn restart(&mut self, number: usize) {
        self.node(number).start();
        self.node(number).wait_for_ok("/readyz", WAIT_TIMEOUT).await;
    }

    /// Sets cluster time as an operator does: by the date that the clocks show.
    pub async fn set_time(&self) {
        let refused = self.cli(1, &["cluster", "time", "--set", "1999-01-01"]).await;
        let said = String::from_utf8_lossy(&refused.stderr).into_owned() + &String::from_utf8_lossy(&refused.stdout);
        let date = said.split_once("the clocks say ").unwrap_or_else(|| panic!("{said}")).1.split_once('T').unwrap().0;
        assert_eq!(self.cli_ok(1, &["cluster", "time", "--set", date]).await["condition"], "right");
    }

    pub async fn call(&self, number: usize, call: &Call) -> Result<HttpResponse, Failure> {
        self.nodes[number - 1].call(call).await
    }

    /// Sends a request with the staff key, retrying on the running nodes in turn until the status is below 500.
    pub async fn call_as_staff(&mut self, call: Call) -> HttpResponse {
        let call = call.bearer(&self.key);
        let call = if call.method == "GET" { call } else { call.idempotency_key(&unique_key()) };
        let nodes = self.running();
        let mut attempt = 0;
        let what = format!("{} {} is answered", call.method, call.path);
        until(&what, WAIT_TIMEOUT, async || {
            attempt += 1;
            let response = self.call(nodes[attempt % nodes.len()], &call).await;
            response.ok().filter(|a| a.status < 500)
        })
        .await
    }

    /// The cluster's status as one node reports it, or `None` if the request fails.
    pub async fn status(&self, number: usize) -> Option<Value> {
        let mut client = Client::within(self.nodes[number - 1].http, Duration::from_secs(2));
        let response = client.send(&Call::get("/api/v1/cluster").bearer(&self.key)).await.ok()?;
        (response.status == 200).then(|| response.json())
    }

    /// Like `status`, but retries. The node first asks all members, which takes a while if one is down.
    pub async fn await_status(&self, number: usize) -> Value {
        until("a node shows the cluster's status", WAIT_TIMEOUT, async || self.status(number).await).await
    }

    /// The id that node `number` has in the cluster, as reported by node `via`.
    pub async fn node_id(&self, via: usize, number: usize) -> Option<String> {
        let address = self.nodes[number - 1].peer.to_string();
        let status = self.status(via).await?;
        let member = status["nodes"].as_array()?.iter().find(|m| m["address"] == address.as_str())?;
        Some(member["id"].as_str()?.to_owned())
    }

    /// Waits until a majority of the running nodes agrees on a running leader, and returns the leader's number.
    pub async fn leader(&mut self) -> usize {
        until("the nodes agree on a leader", WAIT_TIMEOUT, async || self.leader_now().await).await
    }

    /// Like `leader`, but returns `None` instead of waiting.
    pub async fn leader_now(&mut self) -> Option<usize> {
        let running = self.running();
        let mut votes = vec![0_usize; self.nodes.len() + 1];
        for number in &running {
            let Some(status) = self.status(*number).await else { continue };
            let leader = status["nodes"].as_array()?.iter().find(|m| m["id"] == status["leader"]);
            let address = leader.and_then(|m| m["address"].as_str()).unwrap_or_default();
            if let Some(node) = self.nodes.iter().find(|n| n.peer.to_string() == address) {
                votes[node.number] += 1;
            }
        }
        running.iter().copied().find(|n| votes[*n] * 2 > running.len())
    }

    /// Transfers leadership to a node, retrying until a majority reports it as the leader.
    pub async fn transfer_leadership(&mut self, to: usize) {
        until(&format!("node {to} leads"), WAIT_TIMEOUT, async || {
            if self.leader_now().await == Some(to) {
                return Some(());
            }
            let node = self.node_id(to, to).await?;
            let call = Call::post("/api/v1/cluster/leader", &json!({ "node": node })).bearer(&self.key);
            // The response is ignored, because the next attempt checks who leads.
            drop(self.call(to, &call.idempotency_key(&unique_key())).await);
            None
        })
        .await;
    }

    /// Waits until the leader has purged every log entry that it has applied so far.
    pub async fn wait_for_purge(&self, leader: usize) {
        let applied = self.await_status(leader).await["applied"].as_u64().unwrap();
        until("the leader has purged what it had applied", WAIT_TIMEOUT * 2, async || {
            let purged = self.status(leader).await?["this_node"]["purged"].as_u64()?;
            (purged > applied).then_some(())
        })
        .await;
    }

    /// Waits until a node has received a snapshot. Readiness does not show this: a node that is not far behind reports
    /// itself ready earlier.
    pub async fn wait_for_snapshot(&self, number: usize) {
        let what = format!("node {number} receives a snapshot");
        until(&what, WAIT_TIMEOUT, async || (self.metric(number, "snapshots_received").await >= 1.0).then_some(()))
            .await;
    }

    /// The value of the node's first metric line that contains `name`.
    pub async fn metric(&self, number: usize, name: &str) -> f64 {
        let response = self.call(number, &Call::get("/metrics").bearer(&self.key)).await.unwrap();
        let page = String::from_utf8_lossy(&response.body);
        let line = page.lines().find(|l| !l.starts_with('#') && l.contains(name));
        line.and_then(|l| l.rsplit(' ').next()?.parse().ok()).unwrap_or_else(|| panic!("no metric {name}:\n{page}"))
    }

    /// Waits until all running nodes have applied the same index, asserts that their digests match, and returns the
    /// index.
    pub async fn settle(&mut self) -> u64 {
        let running = self.running();
        let call = Call::get("/api/v1/cluster/digest").bearer(&self.key);
        until("all nodes have applied the same index", WAIT_TIMEOUT, async || {
            let mut digests = Vec::new();
            for number in &running {
                let response = self.call(*number, &call).await.ok().filter(|a| a.status == 200)?.json();
                digests.push((response["index"].as_u64()?, response["digest"].clone()));
            }
            let same = digests.iter().all(|(index, _)| *index == digests[0].0);
            assert!(!same || digests.iter().all(|s| *s == digests[0]), "digests differ: {digests:?}");
            same.then_some(digests[0].0)
        })
        .await
    }

    /// Asserts that all running nodes have the same digest at the highest positive multiple of 1,024 up to `index`, if
    /// there is one.
    pub async fn assert_digests_agree_below(&mut self, index: u64) {
        let at = index / 1_024 * 1_024;
        if at == 0 {
            return;
        }
        let call = Call::get(&format!("/api/v1/cluster/digest?index={at}")).bearer(&self.key);
        let mut digests = Vec::new();
        for number in self.running() {
            let response = self.call(number, &call).await.unwrap();
            // A node that caught up from a snapshot has no digest for that index.
            if response.status != 404 {
                digests.push((number, response.expect(200)["digest"].clone()));
            }
        }
        assert!(digests.iter().all(|(_, digest)| *digest == digests[0].1), "digests at {at} differ: {digests:?}");
    }
}

/// Returns a new, unique idempotency key.
pub fn unique_key() -> String {
    static COUNTER: AtomicU16 = AtomicU16::new(0);
    let nanos = rustix::time::clock_gettime(rustix::time::ClockId::Monotonic);
    format!(
        "test-{}-{}-{}-{:05}",
        std::process::id(),
        nanos.tv_sec,
        nanos.tv_nsec,
        COUNTER.fetch_add(1, Ordering::Relaxed)
    )
}

impl Drop for Cluster {
    fn drop(&mut self) {
        for node in &mut self.nodes {
            node.kill();
        }
        if std::thread::panicking() {
            for node in &self.nodes {
                eprintln!("--- node {} ({}), last lines ---\n{}", node.number, node.http, node.last_lines(25));
            }
            if let Some(folder) = self.folder.take() {
                for (number, disk) in &self.disks {
                    disk.copy_to(&folder.path().join(format!("node-{number}")));
                }
                eprintln!("--- kept: {}", folder.keep().display());
            }
        }
    }
}
