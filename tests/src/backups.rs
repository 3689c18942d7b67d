//! A place for a cluster's continuous backup: a folder, or a bucket of a real S3 server on loopback.

use std::net::{Ipv4Addr, SocketAddr, TcpStream};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};

use rustix::process::{Pid, Signal, kill_process};
use serde_json::Value;
use tempfile::TempDir;

use crate::fixture::text;
use crate::harness::{Cluster, WAIT_TIMEOUT, free_port, write_private_file};
use crate::http::Call;
use crate::waiting::until;

const ACCESS_KEY_ID: &str = "usher-tests";
const SECRET_ACCESS_KEY: &str = "a/secret+that/only-tests-share";

/// The server is killed on drop.
pub struct BackupTarget {
    home: TempDir,
    /// The command line's arguments that name this target.
    pub arguments: Vec<String>,
    server: Option<Child>,
}

/// `cargo xtask` names the one that `.ci/install` has installed. One on the `PATH` may be too old to serve S3.
fn rclone() -> Option<PathBuf> {
    std::env::var_os("USHER_RCLONE").map(PathBuf::from)
}

fn path_text(path: &Path) -> String {
    path.to_str().unwrap().to_owned()
}

impl BackupTarget {
    pub fn folder() -> Self {
        let home = tempfile::Builder::new().prefix("usher-repository-").tempdir().unwrap();
        let folder = home.path().join("buckets/theatre");
        std::fs::create_dir_all(&folder).unwrap();
        Self { home, arguments: vec![path_text(&folder)], server: None }
    }

    /// A bucket of `rclone serve s3`, which checks signatures. Outside CI, a folder if rclone is not installed.
    pub async fn bucket() -> Self {
        let mut target = Self::folder();
        let Some(rclone) = rclone() else {
            assert!(std::env::var_os("CI").is_none(), "rclone is not installed");
            crate::report_skipped("the backup to an S3 bucket, because rclone is not installed; a folder was used");
            return target;
        };
        let address = SocketAddr::from((Ipv4Addr::LOCALHOST, free_port()));
        let mut server = Command::new(rclone);
        server.args(["serve", "s3", "--config", "", "--addr", &address.to_string(), "--auth-key"]);
        server.arg(format!("{ACCESS_KEY_ID},{SECRET_ACCESS_KEY}")).arg(target.home.path().join("buckets"));
        target.server = Some(server.stdin(Stdio::null()).stderr(Stdio::null()).spawn().unwrap());
        until("the S3 server listens", WAIT_TIMEOUT, async || TcpStream::connect(address).ok()).await;
        let secret_file = target.file("secret-access-key");
        write_private_file(Path::new(&secret_file), SECRET_ACCESS_KEY);
        let endpoint = format!("http://{address}");
        let access = ["--access-key-id", ACCESS_KEY_ID, "--secret-access-key-file", &secret_file];
        let arguments = ["s3://theatre/usher", "--endpoint", &endpoint].into_iter().chain(access);
        target.arguments = arguments.map(str::to_owned).collect();
        target
    }

    /// The path of a file beside the backup, such as `recovery-key`.
    pub fn file(&self, name: &str) -> String {
        path_text(&self.home.path().join(name))
    }

    /// Makes the server hang or continue. Returns false for a folder.
    pub fn set_paused(&self, is_paused: bool) -> bool {
        let signal = if is_paused { Signal::STOP } else { Signal::CONT };
        self.server.as_ref().map(|server| kill_process(Pid::from_child(server), signal).unwrap()).is_some()
    }

    /// The arguments of `usher backup COMMAND` for this target.
    pub fn command<'a>(&'a self, command: &'a str, more: &[&'a str]) -> Vec<&'a str> {
        ["backup", command]
            .into_iter()
            .chain(self.arguments.iter().map(String::as_str))
            .chain(more.iter().copied())
            .collect()
    }

    /// Sets up the cluster's backup, and waits for the first snapshot. Returns the file with the recovery key.
    pub async fn set_up(&self, cluster: &mut Cluster) -> String {
        // The rules that have backups come into force a moment after the cluster was formed.
        let saved = until("the backup is set up", WAIT_TIMEOUT, async || {
            let output = cluster.cli(1, &self.command("setup", &[])).await;
            let error = String::from_utf8_lossy(&output.stderr);
            assert!(output.status.success() || error.contains("upgraded"), "{error}");
            serde_json::from_slice::<Value>(&output.stdout).ok()
        })
        .await;
        let file = self.file("recovery-key");
        write_private_file(Path::new(&file), &text(&saved, "recovery_key"));
        wait_for_condition(cluster, "ok").await;
        file
    }
}

impl Drop for BackupTarget {
    fn drop(&mut self) {
        if let Some(mut server) = self.server.take() {
            let _ = server.kill();
            let _ = server.wait();
        }
    }
}

pub async fn status(cluster: &mut Cluster) -> Value {
    cluster.call_as_staff(Call::get("/api/v1/cluster/backup/status")).await.expect(200)
}

pub async fn wait_for_condition(cluster: &mut Cluster, condition: &str) -> Value {
    let what = format!("the backup is {condition}");
    until(&what, WAIT_TIMEOUT, async || Some(status(cluster).await).filter(|now| now["condition"] == condition)).await
}

/// Waits until everything that has happened so far can be restored.
pub async fn wait_until_shipped(cluster: &mut Cluster) {
    let since = tokio::time::Instant::now();
    until("everything is shipped", WAIT_TIMEOUT, async || {
        let waited_s = since.elapsed().as_secs();
        let now = status(cluster).await;
        (now["condition"] == "ok" && now["behind_seconds"].as_u64()? <= waited_s).then_some(())
    })
    .await;
}

/// Searches for lost sales, waits until every source has been read, and returns the first page of them.
pub async fn lost_sales(cluster: &mut Cluster) -> Vec<Value> {
    const SEARCH: &str = "/api/v1/lost-sales-search";
    assert_eq!(cluster.call_as_staff(Call::new("POST", SEARCH)).await.status, 204);
    until("every source is read", WAIT_TIMEOUT, async || {
        let search = cluster.call_as_staff(Call::get(SEARCH)).await.expect(200);
        search["sources"].as_array()?.iter().all(|source| source["read_at"].is_string()).then_some(())
    })
    .await;
    let page = cluster.call_as_staff(Call::get("/api/v1/lost-sales?limit=100")).await.expect(200);
    page["items"].as_array().unwrap().clone()
}

pub async fn decide(cluster: &mut Cluster, sale: &Value, decision: &str) {
    let path = format!("/api/v1/lost-sales/{}/decision", text(sale, "id"));
    let response = cluster.call_as_staff(Call::post(&path, &serde_json::json!({ "decision": decision }))).await;
    assert_eq!(response.status, 204, "{decision} {sale}");
}

/// Kills every node, and deletes its data and the cluster secret.
pub fn destroy(cluster: &mut Cluster) {
    cluster.nodes.iter_mut().for_each(crate::process::Node::kill);
    for node in cluster.nodes.iter().filter(|node| node.data.exists()) {
        std::fs::remove_dir_all(&node.data).unwrap();
    }
    std::fs::remove_file(cluster.folder().join("cluster.secret")).unwrap();
}
