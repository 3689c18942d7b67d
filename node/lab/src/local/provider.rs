//! The payment provider of a local cluster: a `usher mock-psp` process, with secrets that are generated once and stored
//! in the cluster's folder.

use std::ffi::OsString;
use std::fs;
use std::path::{Path, PathBuf};
use std::time::Duration;

use anyhow::Context;
use client::Address;
use serde_json::{Value, json};

use super::{LocalProcess, read_or_create_secret, shell_program, shell_word};
use crate::mock_psp;

/// The path at which nodes receive the provider's webhooks.
const WEBHOOK_PATH: &str = "/api/v1/payments/webhook";
const KEY_FILE: &str = "psp-key";
const WEBHOOK_SECRET_FILE: &str = "psp-webhook-secret";

/// The settings that a node needs to use the provider.
pub(crate) struct PaymentSettings {
    /// The base URL of the provider's API.
    pub(crate) provider_url: String,
    /// The file with the provider's API key.
    pub(crate) provider_key_file: PathBuf,
    /// The file with the secret that signs webhooks.
    pub(crate) webhook_secret_file: PathBuf,
}

impl PaymentSettings {
    /// Renders the `[payments]` section of a node's configuration as TOML.
    pub(crate) fn to_toml(&self) -> anyhow::Result<String> {
        let files = [&self.provider_key_file, &self.webhook_secret_file].map(|file| file.to_str());
        let [Some(key), Some(secret)] = files else { anyhow::bail!("the demo's folder has a name that is not UTF-8") };
        let mut payments = toml::toml! { [payments] };
        if let Some(section) = payments.get_mut("payments").and_then(toml::Value::as_table_mut) {
            section.insert("provider_url".to_owned(), self.provider_url.clone().into());
            section.insert("provider_key_file".to_owned(), key.into());
            section.insert("webhook_secret_file".to_owned(), secret.into());
        }
        Ok(toml::to_string(&payments)?)
    }
}

pub(crate) struct Provider {
    process: LocalProcess,
    folder: PathBuf,
    key: String,
    webhook_secret: String,
}

impl Provider {
    /// Generates the secrets and writes them to `folder`, unless they exist from an earlier run. Starts nothing.
    pub(crate) fn prepare(folder: &Path, port: u16) -> anyhow::Result<Self> {
        fs::create_dir_all(folder).with_context(|| folder.display().to_string())?;
        let (key, webhook_secret) = mock_psp::generate_secrets()?;
        let key = read_or_create_secret(&folder.join(KEY_FILE), key)?;
        let webhook_secret = read_or_create_secret(&folder.join(WEBHOOK_SECRET_FILE), webhook_secret)?;
        let process = LocalProcess::new("the payment provider".to_owned(), port, folder.join("psp.log"));
        Ok(Self { process, folder: folder.to_owned(), key, webhook_secret })
    }

    /// The settings for a node's `[payments]` section. They are available before the provider starts.
    pub(crate) fn payment_settings(&self) -> PaymentSettings {
        PaymentSettings {
            provider_url: self.process.address().to_string(),
            provider_key_file: self.folder.join(KEY_FILE),
            webhook_secret_file: self.folder.join(WEBHOOK_SECRET_FILE),
        }
    }

    /// Starts the provider and waits until it responds. Each webhook is sent to one of `nodes`.
    pub(crate) async fn start(&mut self, nodes: &[String], timeout: Duration) -> anyhow::Result<()> {
        let arguments = self.arguments(nodes);
        // Pass the secrets in the environment, because every user of the machine can read arguments.
        let secrets =
            [("USHER_PSP_KEY", self.key.as_str()), ("USHER_PSP_WEBHOOK_SECRET", self.webhook_secret.as_str())];
        self.process.start(&arguments, &secrets)?;
        self.process.wait_for("/healthz", timeout).await
    }

    fn arguments(&self, nodes: &[String]) -> Vec<OsString> {
        let address = self.process.address();
        let listen = format!("{}:{}", address.host, address.port);
        let mut arguments: Vec<OsString> = vec!["mock-psp".into(), "--listen".into(), listen.into()];
        arguments.extend(["--data".into(), self.folder.join("psp").into()]);
        for node in nodes {
            arguments.extend(["--webhook-url".into(), format!("{node}{WEBHOOK_PATH}").into()]);
        }
        arguments
    }

    /// A shell command for restarting the provider by hand.
    pub(crate) fn command(&self, nodes: &[String]) -> String {
        let PaymentSettings { provider_key_file, webhook_secret_file, .. } = self.payment_settings();
        let arguments: Vec<_> = self.arguments(nodes).iter().map(shell_word).collect();
        format!(
            "USHER_PSP_KEY=$(cat {}) USHER_PSP_WEBHOOK_SECRET=$(cat {}) {} {}",
            shell_word(provider_key_file),
            shell_word(webhook_secret_file),
            shell_program(),
            arguments.join(" ")
        )
    }

    pub(crate) fn address_and_key(&self) -> (Address, &str) {
        (self.process.address(), &self.key)
    }

    /// Describes the provider for the demo's JSON output.
    pub(crate) fn to_json(&self) -> Value {
        let PaymentSettings { provider_url, provider_key_file, webhook_secret_file } = self.payment_settings();
        json!({
            "provider_url": provider_url,
            "provider_key_file": provider_key_file,
            "webhook_secret_file": webhook_secret_file,
            "pid": self.pid(),
            "log": self.process.log_file(),
        })
    }

    pub(crate) fn pid(&self) -> Option<u32> {
        self.process.pid()
    }

    pub(crate) fn is_running(&self) -> bool {
        self.process.is_running()
    }

    pub(crate) fn has_exited(&mut self) -> bool {
        self.process.has_exited()
    }

    /// Sends SIGTERM, and kills the process if it is still running after `timeout`.
    pub(crate) async fn stop(&mut self, timeout: Duration) {
        self.process.stop(timeout).await;
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::os::unix::fs::PermissionsExt;

    #[test]
    fn secrets_are_generated_once_and_readable_only_by_their_owner() {
        let folder = tempfile::tempdir().unwrap();
        let first = Provider::prepare(folder.path(), 8170).unwrap();
        let again = Provider::prepare(folder.path(), 8170).unwrap();
        assert_eq!((&first.key, &first.webhook_secret), (&again.key, &again.webhook_secret));
        assert!(first.key.starts_with("sk_test_") && first.webhook_secret.starts_with("whsec_"));
        let PaymentSettings { provider_url, provider_key_file, webhook_secret_file } = first.payment_settings();
        assert_eq!(provider_url, "http://127.0.0.1:8170");
        for file in [provider_key_file, webhook_secret_file] {
            assert_eq!(fs::metadata(file).unwrap().permissions().mode() & 0o777, 0o600);
        }
        assert!(!first.command(&[]).contains(&first.key));
    }
}
