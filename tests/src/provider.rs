//! The mock payment provider, `usher mock-psp`, as a separate process that tests can make unreliable or kill.

use std::fs::File;
use std::net::{Ipv4Addr, SocketAddr};
use std::path::PathBuf;
use std::process::{Child, Command, Stdio};

use serde_json::json;
use tempfile::TempDir;

use crate::harness::{Cluster, Setup, WAIT_TIMEOUT, free_port, write_private_file};
use crate::http::{Call, call};
use crate::process::binary;
use crate::waiting::until;

const KEY: &str = "sk_test_that_only_tests_share";
/// Base64 of 24 bytes.
const WEBHOOK_SECRET: &str = "whsec_MDEyMzQ1Njc4OWFiY2RlZjAxMjM0NTY3";

/// The provider's process and its files. The process is killed on drop.
pub struct Provider {
    pub address: SocketAddr,
    /// The file that holds the provider's API key.
    pub key_file: PathBuf,
    secret_file: PathBuf,
    folder: TempDir,
    nodes: Vec<SocketAddr>,
    child: Option<Child>,
}

impl Provider {
    /// Picks a port and writes the secrets, without starting the process.
    pub fn prepare() -> Self {
        Self::prepare_at(Ipv4Addr::LOCALHOST)
    }

    /// Like `prepare`, on another address of this machine, for nodes that run in their own network namespaces.
    pub fn prepare_at(host: Ipv4Addr) -> Self {
        let folder = tempfile::Builder::new().prefix("usher-provider-").tempdir().unwrap();
        let (key_file, secret_file) = (folder.path().join("key"), folder.path().join("webhook-secret"));
        write_private_file(&key_file, KEY);
        write_private_file(&secret_file, WEBHOOK_SECRET);
        let address = SocketAddr::from((host, free_port()));
        Self { address, key_file, secret_file, folder, nodes: Vec::new(), child: None }
    }

    /// Adds the settings that make the nodes use this provider.
    pub fn configure<'a>(&self, setup: Setup<'a>) -> Setup<'a> {
        let text = |file: &PathBuf| file.to_str().unwrap().to_owned();
        setup
            .with("payments", "provider_url", format!("http://{}", self.address))
            .with("payments", "provider_key_file", text(&self.key_file))
            .with("payments", "webhook_secret_file", text(&self.secret_file))
    }

    /// The section of `config.toml` for this provider.
    pub fn config_section(&self) -> String {
        let (address, key, secret) = (self.address, self.key_file.display(), self.secret_file.display());
        format!(
            "[payments]\nprovider_url = 'http://{address}'\nprovider_key_file = '{key}'\nwebhook_secret_file = '{secret}'"
        )
    }

    /// The result of `usher payments compare`.
    pub async fn compare(&self, cluster: &Cluster) -> serde_json::Value {
        let (address, key) = (format!("http://{}", self.address), self.key_file.to_str().unwrap());
        let compared =
            cluster.cli(1, &["payments", "compare", "--provider", &address, "--provider-key-file", key]).await;
        serde_json::from_slice(&compared.stdout).unwrap()
    }

    /// Starts the provider, which may send its webhooks to any of `nodes`.
    pub async fn start(&mut self, nodes: &[SocketAddr]) {
        nodes.clone_into(&mut self.nodes);
        self.restart().await;
    }

    /// Starts the provider with its existing data, and waits until it responds.
    pub async fn restart(&mut self) {
        let log = File::options().create(true).append(true).open(self.folder.path().join("psp.log")).unwrap();
        let mut command = Command::new(binary());
        command.args(["mock-psp", "--until-stdin-closes", "--listen", &self.address.to_string(), "--data"]);
        command.arg(self.folder.path().join("data"));
        for node in &self.nodes {
            command.args(["--webhook-url", &format!("http://{node}/api/v1/payments/webhook")]);
        }
        let secrets = [("USHER_PSP_KEY", KEY), ("USHER_PSP_WEBHOOK_SECRET", WEBHOOK_SECRET)];
        command.envs(secrets).stdin(Stdio::piped()).stdout(log.try_clone().unwrap()).stderr(log);
        self.child = Some(command.spawn().unwrap());
        let health = Call::get("/healthz");
        until("the payment provider answers", WAIT_TIMEOUT, async || {
            call(self.address, &health).await.ok().filter(|response| response.status == 200)
        })
        .await;
    }

    /// Sends SIGKILL and waits for the process to exit.
    pub fn kill(&mut self) {
        if let Some(mut child) = self.child.take() {
            let _ = child.kill();
            let _ = child.wait();
        }
    }

    /// Turns faults on or off: a fifth of the calls fail, responses are lost, and webhooks are delayed, duplicated,
    /// reordered or dropped. Faults are off after each start.
    pub async fn set_faults(&self, enabled: bool) {
        let if_enabled = |value: u32| if enabled { value } else { 0 };
        let settings = json!({ "latency_ms": if_enabled(20), "latency_jitter_ms": if_enabled(150),
            "fail_percent": if_enabled(20), "lose_percent": if_enabled(10), "webhook_delay_ms": if_enabled(50),
            "webhook_jitter_ms": if_enabled(800), "webhook_repeat_percent": if_enabled(20),
            "webhook_drop_percent": if_enabled(25), "webhook_shuffle": enabled, "refund_delay_ms": 1_000 });
        self.control(&settings).await;
    }

    /// Pays with a good card on the page that an order names.
    pub async fn pay(&self, page: &str) {
        let path = &page[page.find("/pay/").unwrap()..];
        let form = Call::new("POST", path).header("content-type", "application/x-www-form-urlencoded");
        let form = form.bytes(b"number=4242424242424242".to_vec());
        assert_eq!(call(self.address, &form).await.unwrap().status, 303);
    }

    /// Changes some of the provider's switches.
    pub async fn control(&self, settings: &serde_json::Value) {
        let set = Call::post("/control", settings).bearer(KEY);
        call(self.address, &set).await.unwrap().expect(200);
    }
}

impl Drop for Provider {
    fn drop(&mut self) {
        self.kill();
        if std::thread::panicking() {
            let log = std::fs::read_to_string(self.folder.path().join("psp.log")).unwrap_or_default();
            eprintln!("--- the payment provider ---\n{log}");
        }
    }
}
