//! A cluster of node processes on this machine, optionally with a mock payment provider, for `demo` and `bench`. Each
//! node runs this same binary with its own configuration file, and the cluster is formed through the ordinary REST API.
//! Nodes that die are not restarted automatically.

pub(crate) mod clock;
mod node;
mod process;
mod provider;

use std::fs;
use std::io::Write;
use std::net::TcpListener;
use std::os::unix::fs::OpenOptionsExt;
use std::path::{Path, PathBuf};
use std::time::Duration;

use anyhow::{Context, bail};
use client::{Address, NegativeResult, RestClient, items, new_idempotency_key, text};
use serde_json::{Value, json};
use tokio::time::Instant;

pub(crate) use node::LocalNode;
pub(crate) use process::{LocalProcess, shell_program, shell_word};
pub(crate) use provider::Provider;

/// The names of all rate limits in a node's configuration. A test in `node` checks that the list is complete.
const RATE_LIMITS: [&str; 7] = ["address", "holds", "look_ups", "sign_ins", "letters", "caller", "organization"];

const POLL_INTERVAL: Duration = Duration::from_millis(20);

#[derive(Debug, Clone, Copy, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct Ports {
    /// For clients.
    pub http: u16,
    /// For other nodes.
    pub peer: u16,
}

/// The result of initializing a cluster. The API returns the key only once.
#[derive(Debug, Clone)]
pub(crate) struct InitResult {
    /// The id of the first organization.
    pub(crate) organization: String,
    /// That organization's first API key.
    pub(crate) key: String,
}

/// Node processes on this machine. They are killed if the cluster is dropped without a call to `stop`.
pub struct LocalCluster {
    folder: PathBuf,
    secret: String,
    /// Nodes in the order of their ports.
    pub(crate) nodes: Vec<LocalNode>,
}

/// Finds unused ports, for clusters that do not need well-known ones.
pub fn free_ports(nodes: usize) -> anyhow::Result<Vec<Ports>> {
    // Keep all listeners open until every port is known, so that no port is returned twice.
    let listeners = (0..nodes * 2).map(|_| TcpListener::bind("127.0.0.1:0")).collect::<Result<Vec<_>, _>>()?;
    let ports = listeners.iter().map(|l| l.local_addr().map(|a| a.port())).collect::<Result<Vec<_>, _>>()?;
    let (http, peer) = ports.split_at(nodes);
    Ok(http.iter().zip(peer).map(|(&http, &peer)| Ports { http, peer }).collect())
}

/// Fails with an error that names the port if any of them is in use.
pub(crate) fn check_ports(ports: &[Ports]) -> anyhow::Result<()> {
    ports.iter().flat_map(|p| [p.http, p.peer]).try_for_each(check_port)
}

/// Fails with an error that names the port if it is in use.
pub(crate) fn check_port(port: u16) -> anyhow::Result<()> {
    match TcpListener::bind(("127.0.0.1", port)) {
        Ok(_) => Ok(()),
        Err(error) => Err(NegativeResult(format!("cannot use port {port}: {error}; choose others with --port")).into()),
    }
}

/// Writes a file that only the user may read.
pub(crate) fn write_private(file: &Path, text: &str) -> anyhow::Result<()> {
    let open = fs::OpenOptions::new().write(true).create(true).truncate(true).mode(0o600).open(file);
    let mut out = open.with_context(|| file.display().to_string())?;
    out.write_all(text.as_bytes())?;
    out.sync_all()?;
    Ok(())
}

/// Reads a secret from `file`. If the file does not exist, writes `new` to it and returns that.
fn read_or_create_secret(file: &Path, new: String) -> anyhow::Result<String> {
    if file.exists() {
        let text = fs::read_to_string(file).with_context(|| file.display().to_string())?;
        return Ok(text.trim().to_owned());
    }
    write_private(file, &format!("{new}\n"))?;
    Ok(new)
}

impl LocalCluster {
    /// Writes the nodes' configuration files below `folder`, reusing the cluster secret of an earlier run. Starts
    /// nothing. `settings` is TOML that extends or overrides every node's configuration.
    pub fn prepare(folder: &Path, ports: &[Ports], settings: &str) -> anyhow::Result<Self> {
        fs::create_dir_all(folder).with_context(|| folder.display().to_string())?;
        let secret_file = folder.join("cluster.secret");
        let secret =
            read_or_create_secret(&secret_file, format!("{}{}", new_idempotency_key(), new_idempotency_key()))?;
        let urls: Vec<String> = ports.iter().map(|p| format!("http://127.0.0.1:{}", p.http)).collect();
        let mut nodes = Vec::new();
        for (i, ports) in ports.iter().enumerate() {
            let node_dir = folder.join(format!("node-{}", i + 1));
            fs::create_dir_all(&node_dir)?;
            let config = node_dir.join("config.toml");
            fs::write(&config, node_config(&node_dir, &secret_file, *ports, &urls, settings)?)?;
            nodes.push(LocalNode::new(i + 1, *ports, &node_dir, config));
        }
        Ok(Self { folder: folder.to_owned(), secret, nodes })
    }

    pub(crate) fn folder(&self) -> &Path {
        &self.folder
    }

    /// Starts all nodes and waits until each responds.
    pub(crate) async fn start(&mut self, timeout: Duration) -> anyhow::Result<()> {
        for node in &mut self.nodes {
            node.start()?;
        }
        for node in &mut self.nodes {
            node.wait_for("/healthz", timeout).await?;
        }
        Ok(())
    }

    /// Waits until every node is ready for traffic.
    pub(crate) async fn wait_ready(&mut self, timeout: Duration) -> anyhow::Result<()> {
        for node in &mut self.nodes {
            node.wait_for("/readyz", timeout).await?;
        }
        Ok(())
    }

    /// Initializes a new cluster on the first node, which must never have been in one.
    pub(crate) async fn init(&self, organization: &str) -> anyhow::Result<InitResult> {
        let first = self.nodes.first().context("a cluster has at least one node")?;
        let mut rest = RestClient::new(first.address(), None).with_header("x-cluster-secret", &self.secret);
        let response = rest.post("/api/v1/cluster/init", &json!({"organization": organization})).await?;
        let result = InitResult { organization: text(&response, "organization"), key: text(&response, "key") };
        if result.key.is_empty() {
            bail!("cluster init answered {response}");
        }
        Ok(result)
    }

    /// Adds every node that is not a voter yet.
    pub(crate) async fn join_others(&self, key: &str, timeout: Duration) -> anyhow::Result<()> {
        let first = self.nodes.first().context("a cluster has at least one node")?;
        let mut rest = RestClient::new(first.address(), Some(key));
        let status = rest.get("/api/v1/cluster").await?;
        for node in self.nodes.iter().skip(1) {
            let address = format!("127.0.0.1:{}", node.ports.peer);
            let known = find_member(&status, &address);
            let id = match known {
                Some((_, true)) => continue,
                Some((id, false)) => id,
                None => {
                    let added = rest.post("/api/v1/cluster/nodes", &json!({"address": address})).await?;
                    text(&added, "id")
                }
            };
            client::promote_when_ready(&mut rest, &id, timeout).await?;
        }
        Ok(())
    }

    /// The leader's index in `nodes`, from the first node that reports a leader that is running.
    pub(crate) async fn leader(&self, key: &str) -> Option<usize> {
        for node in self.nodes.iter().filter(|n| n.is_running()) {
            let mut rest = RestClient::new(node.address(), Some(key)).with_retry_window(Duration::ZERO);
            let Ok(status) = rest.get("/api/v1/cluster").await else { continue };
            let leader = text(&status, "leader");
            let url = items(&status, "nodes").iter().find(|m| text(m, "id") == leader).map(|m| text(m, "public_url"));
            let address: Option<Address> = url.and_then(|u| u.parse().ok());
            let found = address.and_then(|a| self.nodes.iter().position(|n| n.ports.http == a.port));
            if found.is_some_and(|i| self.nodes.get(i).is_some_and(LocalNode::is_running)) {
                return found;
            }
        }
        None
    }

    /// Sends SIGTERM to all nodes, and kills those that are still running after `timeout`.
    pub(crate) async fn stop(&mut self, timeout: Duration) {
        for node in &mut self.nodes {
            node.terminate();
        }
        let deadline = Instant::now() + timeout;
        while self.nodes.iter_mut().any(|n| !n.has_exited()) && Instant::now() < deadline {
            tokio::time::sleep(POLL_INTERVAL).await;
        }
        for node in &mut self.nodes {
            node.kill();
        }
    }
}

/// The id of the member with this peer address, and whether it is a voter.
fn find_member(status: &Value, address: &str) -> Option<(String, bool)> {
    let member = items(status, "nodes").iter().find(|m| text(m, "address") == address)?;
    Some((text(member, "id"), member.get("voter").and_then(Value::as_bool).unwrap_or(false)))
}

fn node_config(
    node_dir: &Path,
    secret_file: &Path,
    ports: Ports,
    urls: &[String],
    settings: &str,
) -> anyhow::Result<String> {
    // The nodes share this machine's cores, so more threads than cores would only cause context switches.
    let cores = std::thread::available_parallelism().map_or(1, std::num::NonZero::get);
    let workers = (cores / urls.len().max(1)).max(1);
    let mut config = toml::Table::new();
    let sections = [
        ("node", toml::toml! { data_dir = "" }),
        ("http", toml::toml! { listen = "" }),
        ("peers", toml::toml! { listen = "" }),
        ("cluster", toml::toml! { secret_file = "" }),
    ];
    for (name, section) in sections {
        config.insert(name.to_owned(), section.into());
    }
    // Disable all rate limits: the only client is the cluster's owner or a benchmark.
    let off = RATE_LIMITS.map(|rate| (rate.to_owned(), toml::Value::from(vec![0, 1])));
    config.insert("rates".to_owned(), toml::Table::from_iter(off).into());
    let mut set = |section: &str, key: &str, value: toml::Value| {
        if let Some(section) = config.get_mut(section).and_then(toml::Value::as_table_mut) {
            section.insert(key.to_owned(), value);
        }
    };
    let path = |p: &Path| p.to_str().map(str::to_owned).context("the folder's name must be UTF-8");
    set("node", "data_dir", path(&node_dir.join("data"))?.into());
    set("node", "worker_threads", i64::try_from(workers)?.into());
    set("node", "batch_scheduling", true.into());
    set("http", "listen", format!("127.0.0.1:{}", ports.http).into());
    set("http", "public_urls", urls.to_vec().into());
    set("peers", "listen", format!("127.0.0.1:{}", ports.peer).into());
    set("cluster", "secret_file", path(secret_file)?.into());
    for (name, overrides) in settings.parse::<toml::Table>()? {
        match (config.get_mut(&name).and_then(toml::Value::as_table_mut), overrides) {
            (Some(section), toml::Value::Table(overrides)) => section.extend(overrides),
            (_, overrides) => drop(config.insert(name, overrides)),
        }
    }
    Ok(format!("# Written by usher.\n{config}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_second_run_reuses_the_cluster_secret() {
        let folder = tempfile::tempdir().unwrap();
        let ports = free_ports(1).unwrap();
        let first = LocalCluster::prepare(folder.path(), &ports, "").unwrap();
        assert_eq!(first.secret, LocalCluster::prepare(folder.path(), &ports, "").unwrap().secret);
    }

    #[test]
    fn the_error_names_the_port_in_use() {
        let taken = TcpListener::bind("127.0.0.1:0").unwrap();
        let port = taken.local_addr().unwrap().port();
        let message = check_ports(&[Ports { http: port, peer: 0 }]).unwrap_err().to_string();
        assert!(message.contains(&port.to_string()) && message.contains("--port"), "{message}");
    }
}
