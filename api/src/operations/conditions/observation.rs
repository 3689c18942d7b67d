//! Gathers facts from all nodes, and finds the conditions in them.

use booking::contacts::Channel;
use booking::messages::pauses::PauseReason;
use futures_util::future::join_all;
use raft::TimeCondition;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::backup::BackupFacts;
use super::{Condition, ConditionKey, ConditionKind as Kind, pause_remedy};
use crate::app::App;
use crate::json::time::Time;
use crate::operations::certificate::{self, CertificateState};
use crate::operations::cluster::NodeQuery;
use crate::operations::continuous_backup::BackupProgress;
use crate::operations::continuous_backup::status::own_progress;
use crate::operations::metrics;

/// The same thresholds as in `deploy/monitoring/alerts.yml`.
const DISK_FREE_BYTES_MIN: u64 = 1 << 30;
const DISK_FREE_PERCENT_MIN: u64 = 10;
const CLOCK_ERROR_MS_MAX: u64 = 3_000;
const CERTIFICATE_LEFT_MS_MIN: u64 = 14 * 86_400_000;
/// A short-lived certificate is renewed with a third of its lifetime left, and is reported with half of that.
const CERTIFICATE_LEFT_DIVISOR: u64 = 6;

/// How long before its expiry a certificate is reported.
fn certificate_notice_ms(lifetime_s: Option<u64>) -> u64 {
    let share_ms = lifetime_s.map(|lifetime_s| lifetime_s.saturating_mul(1_000) / CERTIFICATE_LEFT_DIVISOR);
    share_ms.unwrap_or(u64::MAX).min(CERTIFICATE_LEFT_MS_MIN)
}

/// What a node says about itself. Fields may be added, since nodes of different versions exchange this as JSON.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct NodeFacts {
    pub version: String,
    /// The leader that the node knows.
    pub leader: Option<u64>,
    pub clock_ms: u64,
    /// The free space and the size of the data folder's disk.
    pub disk_bytes: Option<(u64, u64)>,
    /// The certificate that needs attention first: its purpose, and when it expires, in ms.
    pub certificate: Option<(String, u64)>,
    pub certificate_lifetime_s: Option<u64>,
    /// `None` unless the node is shipping the backup.
    pub backup: Option<BackupProgress>,
    /// The node's ledger. Not typed, so that a newer node's kinds do not make the rest unreadable.
    pub ledger: Vec<Value>,
}

#[derive(Debug, Clone, Default)]
pub struct ObservedNode {
    pub id: u64,
    pub url: String,
    pub is_voter: bool,
    pub responds: bool,
    /// `None` if it does not respond, or runs an older version.
    pub facts: Option<NodeFacts>,
    /// How far its clock is ahead of cluster time.
    pub clock_offset_ms: Option<i64>,
}

/// What one node sees at one moment.
#[derive(Debug, Clone, Default)]
pub struct Observation {
    /// The id of the node that observes.
    pub observer: u64,
    pub wall_ms: u64,
    pub nodes: Vec<ObservedNode>,
    pub pauses: Vec<(Channel, PauseReason)>,
    /// Organizations whose payments the provider refuses, or whose account cannot charge.
    pub refused_organizations: usize,
    pub failing_payment_tasks: u64,
    pub backup: BackupFacts,
    pub lost_sales: usize,
    /// Why the cluster lacks a certificate for its domain or cannot renew it, and the remedy if one is known.
    pub certificate_failure: Option<(String, Option<String>)>,
}

/// This node's answer to [`NodeQuery::Facts`].
pub(crate) fn own_facts(app: &App) -> NodeFacts {
    let status = app.cluster.status();
    let first_due = metrics::certificates(app)
        .min_by_key(|used| used.expires_at_s.saturating_sub(certificate_notice_ms(used.lifetime_s) / 1_000));
    NodeFacts {
        version: status.version.to_owned(),
        leader: status.leader,
        clock_ms: app.wall_ms(),
        disk_bytes: app.config.process.disk().map(|disk| (disk.free_bytes, disk.size_bytes)),
        certificate: first_due.as_ref().map(|used| (used.purpose.to_owned(), used.expires_at_s.saturating_mul(1_000))),
        certificate_lifetime_s: first_due.and_then(|used| used.lifetime_s),
        backup: own_progress(app),
        ledger: app.operations.health.ledger().export(),
    }
}

/// Takes up to a second if nodes do not respond.
pub(crate) async fn observe(app: &App) -> Observation {
    let status = app.cluster.status();
    let query = &serde_json::to_vec(&NodeQuery::Facts).unwrap_or_default();
    let nodes = join_all(status.members.into_iter().map(|member| async move {
        let response = app.cluster.query_app(member.id, query.clone()).await;
        let facts: Option<NodeFacts> = response.as_ref().and_then(|response| serde_json::from_slice(response).ok());
        ObservedNode {
            id: member.id,
            url: member.public_url,
            is_voter: member.voter,
            responds: response.is_some(),
            clock_offset_ms: facts.as_ref().map(|facts| facts.clock_ms.wrapping_sub(app.now_ms()).cast_signed()),
            facts,
        }
    }))
    .await;
    let failing_payment_tasks = metrics::failing_payment_tasks(app).await;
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
        pauses: Channel::ALL.into_iter().filter_map(pause).collect(),
        refused_organizations: state.merchants_with_alerts().count(),
        failing_payment_tasks,
        backup: BackupFacts::read(&state, app.config.backup.is_some()),
        lost_sales: state.open_lost_sales().count(),
        certificate_failure: is_failing.then_some((reason, https.remedy)),
    }
}

impl Observation {
    /// The leader that the observer knows, or else one that another node knows.
    pub fn leader(&self) -> Option<u64> {
        let leader = |node: &ObservedNode| node.facts.as_ref()?.leader;
        let own = self.nodes.iter().find(|node| node.id == self.observer).and_then(leader);
        own.or_else(|| self.nodes.iter().find_map(leader))
    }

    fn leader_facts(&self) -> Option<&NodeFacts> {
        let leader = self.leader()?;
        self.nodes.iter().find(|node| node.id == leader)?.facts.as_ref()
    }

    fn time_condition(&self) -> TimeCondition {
        TimeCondition::of(self.voters().filter_map(|node| node.clock_offset_ms), self.voters().count())
    }

    fn voters(&self) -> impl Iterator<Item = &ObservedNode> {
        self.nodes.iter().filter(|node| node.is_voter)
    }

    /// Whether the observer reaches a majority, and somebody leads it.
    pub fn has_majority(&self) -> bool {
        self.leader().is_some() && self.voters().filter(|node| node.responds).count() > self.voters().count() / 2
    }

    /// Whether the observer is the one node that sends alerts: the leader, or else the voter with the lowest id among
    /// those that reach each other.
    pub fn is_sender(&self) -> bool {
        let lowest = self.voters().filter(|node| node.facts.is_some()).map(|node| node.id).min();
        self.leader().or(lowest) == Some(self.observer)
    }

    /// Whether a condition that is not seen is really over, and not merely out of sight.
    pub fn can_judge(&self, (kind, url): &ConditionKey) -> bool {
        let member = self.nodes.iter().find(|node| Some(&node.url) == url.as_ref());
        match kind {
            Kind::NoMajority => true,
            Kind::DiskNearlyFull | Kind::CertificateExpires => member.is_none_or(|node| node.facts.is_some()),
            // A disk that has gone from low to nearly full has not recovered.
            Kind::DiskLow => member.is_none_or(|node| {
                node.facts
                    .as_ref()
                    .and_then(|facts| facts.disk_bytes)
                    .is_some_and(|(free, _)| free >= DISK_FREE_BYTES_MIN)
            }),
            Kind::ClockWrong => member.is_none_or(|node| self.clock_error_ms(node).is_some()),
            Kind::ClusterTimeWrong => self.has_majority() && self.time_condition() != TimeCondition::Undecided,
            Kind::BackupBehind => self.has_majority() && self.leader_facts().is_some(),
            Kind::NodeDown
            | Kind::SalesClosed
            | Kind::ClusterReplaced
            | Kind::LostSales
            | Kind::BackupOff
            | Kind::BackupDamaged
            | Kind::CertificateFailing
            | Kind::PaymentsRefused
            | Kind::PaymentsFailing
            | Kind::MailPaused
            | Kind::SmsPaused => self.has_majority(),
        }
    }

    /// How far a node's clock is ahead of the median of all. `None` unless three are known, since of two clocks either
    /// may be the wrong one.
    fn clock_error_ms(&self, node: &ObservedNode) -> Option<i64> {
        let mut offsets: Vec<i64> = self.nodes.iter().filter_map(|node| node.clock_offset_ms).collect();
        offsets.sort_unstable();
        let median = offsets.get(offsets.len() / 2).filter(|_| offsets.len() >= 3)?;
        Some(node.clock_offset_ms?.saturating_sub(*median))
    }

    fn condition(&self, kind: Kind, node: Option<&ObservedNode>, detail: String) -> Condition {
        let (node, remedy) = (node.map(|node| node.url.clone()), kind.describe().remedy.to_owned());
        Condition { kind, node, detail, remedy, since_ms: self.wall_ms }
    }

    /// Everything that is wrong now, the most urgent first.
    pub fn conditions(&self) -> Vec<Condition> {
        let mut all: Vec<Condition> = self.nodes.iter().flat_map(|node| self.conditions_of(node)).collect();
        let mut add =
            |kind, detail: Option<String>| all.extend(detail.map(|detail| self.condition(kind, None, detail)));
        if !self.has_majority() && !self.nodes.is_empty() {
            let urls = |responds| {
                let nodes = self.voters().filter(|node| node.responds == responds);
                nodes.map(|node| &*node.url).collect::<Vec<_>>().join(", ")
            };
            let (present, missing) = (urls(true), urls(false));
            let elect = || "all nodes respond, but none leads".to_owned();
            add(
                Kind::NoMajority,
                Some(if missing.is_empty() { elect() } else { format!("{present} cannot reach {missing}") }),
            );
        }
        let (refused, failing) = (self.refused_organizations, self.failing_payment_tasks);
        add(Kind::PaymentsRefused, (refused > 0).then(|| format!("organisations that are affected: {refused}")));
        add(Kind::PaymentsFailing, (failing > 0).then(|| format!("payments and refunds that are waiting: {failing}")));
        add(Kind::LostSales, (self.lost_sales > 0).then(|| format!("waiting for a decision: {}", self.lost_sales)));
        for (kind, detail) in self.backup.conditions(self.leader_facts().and_then(|facts| facts.backup.as_ref())) {
            add(kind, Some(detail));
        }
        for (channel, PauseReason { cause, reply }) in &self.pauses {
            let kind = if *channel == Channel::Email { Kind::MailPaused } else { Kind::SmsPaused };
            let remedy = pause_remedy(*channel, *cause).to_owned();
            all.push(Condition { remedy, ..self.condition(kind, None, reply.to_string()) });
        }
        if let Some((reason, remedy)) = self.certificate_failure.clone() {
            let condition = self.condition(Kind::CertificateFailing, None, reason);
            all.push(Condition { remedy: remedy.unwrap_or(condition.remedy), ..condition });
        }
        let time = self.time_condition();
        if let Some(remedy) = time.correction_ms().and(time.remedy()) {
            all.push(Condition {
                remedy: remedy.to_owned(),
                ..self.condition(Kind::ClusterTimeWrong, None, time.to_string())
            });
        }
        all.retain(|condition| self.can_judge(&condition.key()));
        all.sort_by_key(Condition::key);
        all
    }

    fn conditions_of(&self, node: &ObservedNode) -> Vec<Condition> {
        let mut found = Vec::new();
        let mut add = |kind, detail| found.push(self.condition(kind, Some(node), detail));
        if !node.responds {
            add(Kind::NodeDown, "it does not answer the other nodes".to_owned());
        }
        if let Some(ms) = self.clock_error_ms(node).filter(|ms| ms.unsigned_abs() > CLOCK_ERROR_MS_MAX) {
            add(
                Kind::ClockWrong,
                format!("it is {} s {}", ms.unsigned_abs() / 1_000, if ms < 0 { "slow" } else { "fast" }),
            );
        }
        let facts = node.facts.as_ref();
        if let Some((free, size)) = facts.and_then(|facts| facts.disk_bytes) {
            let detail = || format!("{} MiB of {} MiB are free", free >> 20, size >> 20);
            if free < DISK_FREE_BYTES_MIN {
                add(Kind::DiskNearlyFull, detail());
            } else if free < size / 100 * DISK_FREE_PERCENT_MIN {
                add(Kind::DiskLow, detail());
            }
        }
        if let Some((purpose, at_ms)) = facts.and_then(|facts| facts.certificate.as_ref())
            && *at_ms < self.wall_ms + certificate_notice_ms(facts.and_then(|facts| facts.certificate_lifetime_s))
        {
            add(Kind::CertificateExpires, format!("the {purpose} certificate is valid until {}", Time(*at_ms)));
        }
        found
    }
}
