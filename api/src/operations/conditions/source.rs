//! Gathers facts from all nodes, for the routes and for the node's alerts.

use std::sync::{MutexGuard, PoisonError};

use booking::messages::contacts::Channel;
use futures_util::future::join_all;
use serde_json::Value;

use super::Condition;
use super::backup::BackupFacts;
use super::observation::{NodeFacts, Observation, ObservedNode, certificate_notice_ms};
use crate::app::App;
use crate::operations::certificate::{self, CertificateState};
use crate::operations::cluster::NodeQuery;
use crate::operations::continuous_backup::status::own_progress;
use crate::operations::health::why_not_ready;
use crate::operations::{archive, metrics};

/// What the node's alerts have found a few seconds ago.
#[derive(Default)]
pub(crate) struct PublishedHealth {
    pub(crate) conditions: Vec<Condition>,
    alerts: Vec<Value>,
}

pub(crate) fn published(app: &App) -> MutexGuard<'_, PublishedHealth> {
    app.operations.health.lock().unwrap_or_else(PoisonError::into_inner)
}

pub struct HealthSource(pub(crate) App);

impl HealthSource {
    /// Has no nodes, and so no conditions, if this node is not a member of a cluster.
    pub async fn observe(&self) -> Observation {
        // Removing a node is no reason for an alert.
        let mut observation = Observation { removed_from: None, ..observe(&self.0).await };
        if observation.nodes.iter().all(|node| node.id != observation.observer) {
            observation.nodes.clear();
        }
        observation
    }

    pub fn recipients(&self) -> Vec<String> {
        let is_silent = {
            let state = self.0.cluster.state();
            state.awaits_opening() || state.is_copy()
        };
        // Operators would take the alerts of a trial for those of the real cluster.
        if is_silent { Vec::new() } else { recipients(&self.0) }
    }

    /// Sets the conditions that the metrics count, and that tell the routes since when each has lasted.
    pub fn publish_conditions(&self, conditions: Vec<Condition>) {
        published(&self.0).conditions = conditions;
    }

    /// Sets the record of alerts that the other nodes copy.
    pub fn publish_alerts(&self, alerts: Vec<Value>) {
        published(&self.0).alerts = alerts;
    }
}

/// The operators' addresses and the configured ones, each once.
pub(crate) fn recipients(app: &App) -> Vec<String> {
    let mut all: Vec<String> = app.cluster.state().operators().map(|user| user.email.to_string()).collect();
    all.extend(app.config.alert_addresses.iter().cloned());
    all.sort_by_key(|address| address.to_ascii_lowercase());
    all.dedup_by(|a, b| a.eq_ignore_ascii_case(b));
    all
}

/// This node's answer to [`NodeQuery::Facts`].
pub(crate) fn own_facts(app: &App) -> NodeFacts {
    let status = app.cluster.status();
    let first_due = metrics::certificates(app)
        .min_by_key(|used| used.expires_at_s.saturating_sub(certificate_notice_ms(used.lifetime_s) / 1_000));
    NodeFacts {
        version: status.version.to_owned(),
        leader: status.leader,
        not_ready: why_not_ready(app, &status).into_iter().map(str::to_owned).collect(),
        damage: status.damaged,
        clock_ms: app.wall_ms(),
        disk_bytes: app.config.process.disk().map(|disk| (disk.free_bytes, disk.size_bytes)),
        certificate: first_due.as_ref().map(|used| (used.purpose.to_owned(), used.expires_at_s.saturating_mul(1_000))),
        certificate_lifetime_s: first_due.and_then(|used| used.lifetime_s),
        segments_missing: app.cluster.metrics().segments_missing,
        segments_lost: archive::describe_lost(app),
        backup: own_progress(app),
        alerts: published(app).alerts.clone(),
    }
}

/// Takes up to a second if nodes do not respond.
pub(crate) async fn observe(app: &App) -> Observation {
    let status = app.cluster.status();
    let query = &serde_json::to_vec(&NodeQuery::Facts).unwrap_or_default();
    let mut members: Vec<_> = status.members.into_iter().map(|m| (m.id, m.public_url, m.voter)).collect();
    if members.is_empty() && status.damaged.is_some() {
        members.push((status.id, "this one".to_owned(), true));
    }
    let removed_from = app.cluster.is_removed().then(|| {
        let others = members.drain(..).filter(|(id, ..)| *id != status.id);
        others.map(|(_, url, _)| url).collect()
    });
    let nodes = join_all(members.into_iter().map(|(id, url, is_voter)| async move {
        let response = app.cluster.query_app(id, query.clone()).await;
        let facts: Option<NodeFacts> = response.as_ref().and_then(|response| serde_json::from_slice(response).ok());
        ObservedNode {
            id,
            url,
            is_voter,
            responds: response.is_some(),
            damage: facts.as_ref().map_or_else(|| app.cluster.damage_of(id), |facts| facts.damage.clone()),
            clock_offset_ms: facts.as_ref().map(|facts| facts.clock_ms.wrapping_sub(app.now_ms()).cast_signed()),
            facts,
        }
    }))
    .await;
    let failing_payment_tasks = metrics::failing_payment_tasks(app).await;
    let stalls = super::stalls::find(app).await;
    let https = certificate::status(app);
    let is_failing = matches!(https.state, CertificateState::Waiting | CertificateState::Failing);
    let reason = https.error.unwrap_or_else(|| "there is none yet, and no order has failed".to_owned());
    let state = app.cluster.state();
    let pause =
        |channel| Some((channel, state.pause(channel).filter(|_| app.config.sends(&state, channel))?.reason.clone()));
    Observation {
        observer: status.id,
        wall_ms: app.wall_ms(),
        nodes,
        removed_from,
        pauses: Channel::ALL.into_iter().filter_map(pause).collect(),
        refused_organizations: state.merchants_with_alerts().count(),
        failing_payment_tasks,
        stalls,
        backup: BackupFacts::read(&state, app.config.backup.is_some()),
        lost_sales: state.open_lost_sales().count(),
        certificate_failure: is_failing.then_some((reason, https.remedy)),
        https_expires_at_ms: app.http.acme_certificate.validity().map(|valid| valid.expires_at_s.saturating_mul(1_000)),
        has_mail_server: app.config.sends(&state, Channel::Email),
        accepts_single_node: app.config.accepts_single_node,
    }
}
