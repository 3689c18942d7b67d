//! The member's side of `usher setup --join`: answers machines that have proven that they have a join token. Requests
//! and responses are JSON, and only ever gain fields, because the two ends may run different versions.

use std::collections::BTreeMap;

use anyhow::Context as _;
use backup::ClusterSecrets;
use booking::command::ReportAction;
use booking::identity::audit::Action;
use booking::{Command, Request};
use raft::{Cluster, SetupRequest};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use super::settings::Settings;
use crate::config::{Config, Secrets};
use crate::run::audit;
use crate::run::backups::cluster_secrets;

/// Each is answered with a `Result` whose error is a sentence.
#[derive(Serialize, Deserialize)]
pub(super) enum JoinRequest {
    /// Answered with an [`Overview`].
    Overview,
    /// Answered with [`SharedSettings`].
    Settings,
    /// Adds the running node at this address as a learner. Answered with its id.
    Add {
        address: String,
    },
    Promote {
        node: u64,
    },
}

#[derive(Serialize, Deserialize)]
pub(super) struct Overview {
    /// In hexadecimal.
    pub(super) cluster: String,
    pub(super) leader: u64,
    pub(super) members: Vec<raft::Member>,
}

/// Has no `Debug`, so that it cannot end up in a log.
#[derive(Serialize, Deserialize)]
pub(super) struct SharedSettings {
    pub(super) secrets: ClusterSecrets,
    /// In TOML.
    pub(super) settings: String,
    /// The contents of the files that the settings name, by `section.key`.
    pub(super) files: BTreeMap<String, String>,
    /// What the operator must copy by hand.
    pub(super) warnings: Vec<String>,
}

struct Admission {
    cluster: Cluster,
    config: Config,
    secrets: ClusterSecrets,
}

/// Answers one request at a time, until the future is dropped.
pub(crate) fn admit_machines(
    cluster: &Cluster,
    config: &Config,
    secrets: &Secrets,
) -> impl Future<Output = ()> + use<> {
    let secrets = cluster_secrets(secrets);
    let mut requests = cluster.setup_requests();
    let admission = Box::new(Admission { cluster: cluster.clone(), config: config.clone(), secrets });
    async move {
        while let Some(SetupRequest { from, body, respond }) = requests.recv().await {
            let response = Box::pin(admission.answer(&from, &body)).await.map_err(|error| format!("{error:#}"));
            drop(respond.send(serde_json::to_vec(&response).unwrap_or_default()));
        }
    }
}

impl Admission {
    async fn answer(&self, from: &str, request: &[u8]) -> anyhow::Result<Value> {
        let cluster = &self.cluster;
        match serde_json::from_slice(request).context("this node runs an older version of Usher")? {
            JoinRequest::Overview => {
                cluster.linearizable().await.context("the cluster has no majority, or this node is cut off")?;
                let (status, members) = (cluster.status(), cluster.members().await);
                let leader = status.leader.context("the cluster has no leader")?;
                Ok(serde_json::to_value(Overview { cluster: format!("{:032x}", status.cluster_id), leader, members })?)
            }
            JoinRequest::Settings => {
                let shared = self.shared_settings()?;
                self.record_use_of_token(from).await?;
                Ok(serde_json::to_value(shared)?)
            }
            JoinRequest::Add { address } => {
                let node = cluster.add_learner(&address).await?;
                tracing::info!(address, node, "a node has joined with a join token");
                audit(cluster, Action::NodeAdded, node).await;
                Ok(json!(node))
            }
            JoinRequest::Promote { node } => {
                if !cluster.members().await.iter().any(|member| member.id == node && member.voter) {
                    cluster.promote(node).await?;
                    audit(cluster, Action::NodePromoted, node).await;
                }
                Ok(Value::Null)
            }
        }
    }

    /// The secret is handed out only once that is in the audit log.
    async fn record_use_of_token(&self, from: &str) -> anyhow::Result<()> {
        let machine = from.rsplit_once(':').map_or(from, |(ip, _)| ip);
        let action = ReportAction { action: Action::JoinTokenUsed, object: machine.into(), user: None };
        self.cluster.propose(None, Request::from_node(Command::ReportAction(action))).await?;
        tracing::warn!(machine, "a machine with a join token gets the cluster secret");
        Ok(())
    }

    fn shared_settings(&self) -> anyhow::Result<SharedSettings> {
        let settings = Settings::shared(&self.config)?;
        let mut files = BTreeMap::new();
        for (name, file) in settings.files() {
            let text = std::fs::read_to_string(&file).with_context(|| format!("{name} = {}", file.display()))?;
            files.insert(name, text);
        }
        let by_hand =
            [("tickets.fonts_dir", &self.config.tickets.fonts_dir), ("http.tls_cert", &self.config.http.tls_cert)];
        let warnings = by_hand
            .into_iter()
            .filter(|(_, path)| !path.as_os_str().is_empty())
            .map(|(name, _)| format!("the other node has {name}, which is not copied: set it on this machine yourself"))
            .collect();
        Ok(SharedSettings { secrets: self.secrets.clone(), settings: settings.text(), files, warnings })
    }
}
