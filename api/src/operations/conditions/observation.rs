//! The facts that one node sees, and the conditions that follow from them. No I/O.

use booking::messages::contacts::Channel;
use booking::messages::pauses::PauseReason;
use raft::TimeCondition;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use utoipa::ToSchema;

use super::backup::BackupFacts;
use super::{Condition, ConditionKey, ConditionKind as Kind, pause_remedy};
use crate::json::time::Time;
use crate::operations::continuous_backup::BackupProgress;

/// The same thresholds as in `deploy/monitoring/alerts.yml`.
const DISK_FREE_BYTES_MIN: u64 = 1 << 30;
const DISK_FREE_PERCENT_MIN: u64 = 10;
const CLOCK_ERROR_MS_MAX: u64 = 3_000;
const CERTIFICATE_LEFT_MS_MIN: u64 = 14 * 86_400_000;
/// A short-lived certificate is renewed with a third of its lifetime left, and is reported with half of that.
const CERTIFICATE_LEFT_DIVISOR: u64 = 6;

/// How long before its expiry a certificate is reported.
pub(super) fn certificate_notice_ms(lifetime_s: Option<u64>) -> u64 {
    let share_ms = lifetime_s.map(|lifetime_s| lifetime_s.saturating_mul(1_000) / CERTIFICATE_LEFT_DIVISOR);
    share_ms.unwrap_or(u64::MAX).min(CERTIFICATE_LEFT_MS_MIN)
}

/// What a node says about itself. Nodes of two versions exchange this as JSON during an upgrade, so a field that is
/// added needs a default until the next release.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub struct NodeFacts {
    pub version: String,
    /// The leader that the node knows, if that leader can commit a write.
    pub leader: Option<u64>,
    /// The reasons that its `/readyz` gives.
    pub not_ready: Vec<String>,
    pub damage: Option<String>,
    pub clock_ms: u64,
    /// The free space and the size of the data folder's disk.
    pub disk_bytes: Option<(u64, u64)>,
    /// Archive segments that the node lacks and could not fetch.
    pub segments_missing: u64,
    /// What those of them have that no node has.
    pub segments_lost: Option<String>,
    /// The certificate that needs attention first: its purpose, and when it expires, in ms.
    pub certificate: Option<(String, u64)>,
    pub certificate_lifetime_s: Option<u64>,
    /// `None` unless the node is shipping the backup.
    pub backup: Option<BackupProgress>,
    /// The node's record of alerts. Not typed, so that a newer node's kinds do not make the rest unreadable.
    #[serde(rename = "ledger")]
    pub alerts: Vec<Value>,
}

#[derive(Debug, Clone, Default)]
pub struct ObservedNode {
    pub id: u64,
    pub url: String,
    pub is_voter: bool,
    pub responds: bool,
    /// Why its data folder is unusable, as it reports itself or tells the nodes whose connections it refuses.
    pub damage: Option<String>,
    /// `None` if it does not respond.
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
    /// Empty if the observer has been removed from the cluster, because the others then no longer answer it.
    pub nodes: Vec<ObservedNode>,
    /// If the observer has been removed from the cluster, the URLs of the other nodes.
    pub removed_from: Option<Vec<String>>,
    pub pauses: Vec<(Channel, PauseReason)>,
    /// Organizations whose payments the provider refuses, or whose account cannot charge.
    pub refused_organizations: usize,
    pub failing_payment_tasks: u64,
    /// The kinds of work that wait, each with the minutes since any got done.
    pub stalls: Vec<(&'static str, u64)>,
    pub backup: BackupFacts,
    pub lost_sales: usize,
    /// Why the cluster lacks a certificate for its domain or cannot renew it, and the remedy if one is known.
    pub certificate_failure: Option<(String, Option<String>)>,
    pub https_expires_at_ms: Option<u64>,
    pub has_mail_server: bool,
    pub accepts_single_node: bool,
}

/// Only a node that is `up` gets visitors.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub(crate) enum NodeState {
    Up,
    Drained,
    NotReady,
    Damaged,
    Down,
}

impl ObservedNode {
    pub(crate) fn state(&self) -> NodeState {
        match &self.facts {
            _ if self.damage.is_some() => NodeState::Damaged,
            _ if !self.responds => NodeState::Down,
            Some(facts) if facts.not_ready.iter().any(|reason| reason != "draining") => NodeState::NotReady,
            Some(facts) if !facts.not_ready.is_empty() => NodeState::Drained,
            _ => NodeState::Up,
        }
    }

    fn takes_part(&self) -> bool {
        self.responds && self.damage.is_none()
    }
}

impl Observation {
    /// The leader that the observer knows, or else one that another node knows.
    pub fn leader(&self) -> Option<u64> {
        let leader = |node: &ObservedNode| node.facts.as_ref().filter(|_| node.takes_part())?.leader;
        let own = self.nodes.iter().find(|node| node.id == self.observer).and_then(leader);
        own.or_else(|| self.nodes.iter().find_map(leader))
    }

    fn leader_facts(&self) -> Option<&NodeFacts> {
        let leader = self.leader()?;
        self.nodes.iter().find(|node| node.id == leader)?.facts.as_ref()
    }

    pub fn backup_progress(&self) -> Option<&BackupProgress> {
        self.leader_facts()?.backup.as_ref()
    }

    /// The status line of a backup that has no condition.
    pub fn backup_summary(&self) -> Option<String> {
        self.backup.summary(self.backup_progress()).filter(|_| self.has_majority())
    }

    /// A damaged node has outdated data and may be cut off, so it knows nothing about the others.
    fn is_observer_damaged(&self) -> bool {
        self.nodes.iter().any(|node| node.id == self.observer && node.damage.is_some())
    }

    fn lost_segments(&self) -> Option<&String> {
        self.nodes.iter().find_map(|node| node.facts.as_ref()?.segments_lost.as_ref())
    }

    fn time_condition(&self) -> TimeCondition {
        TimeCondition::of(self.voters().filter_map(|node| node.clock_offset_ms), self.voters().count())
    }

    pub(crate) fn voters(&self) -> impl Iterator<Item = &ObservedNode> {
        self.nodes.iter().filter(|node| node.is_voter)
    }

    /// Whether the observer reaches a majority, and somebody leads it.
    pub fn has_majority(&self) -> bool {
        let present = self.voters().filter(|node| node.takes_part()).count();
        !self.is_observer_damaged() && self.leader().is_some() && present > self.voters().count() / 2
    }

    /// Whether the observer is the one node that sends alerts: the leader, or else the voter with the lowest id among
    /// those that reach each other.
    pub fn is_sender(&self) -> bool {
        let lowest = self.voters().filter(|node| node.takes_part() && node.facts.is_some()).map(|node| node.id).min();
        self.leader().or(lowest) == Some(self.observer)
    }

    /// Whether a condition that is not seen is really over, and has not merely gone out of sight or become worse.
    pub fn can_judge(&self, (kind, url): &ConditionKey) -> bool {
        let member = self.nodes.iter().find(|node| Some(&node.url) == url.as_ref());
        let is_well_or =
            |state| member.is_none_or(|node| [NodeState::Up, NodeState::Drained, state].contains(&node.state()));
        match kind {
            Kind::NodeRemoved => true,
            Kind::NoMajority => !self.is_observer_damaged(),
            Kind::NodeDamaged => is_well_or(NodeState::Damaged),
            Kind::NodeDrained => is_well_or(NodeState::Drained),
            Kind::NodeDown => self.has_majority() && is_well_or(NodeState::Down),
            Kind::NodeNotReady => self.has_majority() && is_well_or(NodeState::NotReady),
            Kind::TwoNodes => self.has_majority() && self.voters().count() >= 2,
            Kind::DiskNearlyFull | Kind::CertificateExpires => member.is_none_or(|node| node.facts.is_some()),
            Kind::ArchiveIncomplete => member.is_none_or(|node| node.facts.is_some()) && self.lost_segments().is_none(),
            Kind::ArchiveLost => {
                self.lost_segments().is_some()
                    || self
                        .nodes
                        .iter()
                        .all(|node| node.facts.as_ref().is_some_and(|facts| facts.segments_missing == 0))
            }
            // A disk that has gone from low to nearly full has not recovered.
            Kind::DiskLow => member.is_none_or(|node| {
                node.facts
                    .as_ref()
                    .and_then(|facts| facts.disk_bytes)
                    .is_some_and(|(free, _)| free >= DISK_FREE_BYTES_MIN)
            }),
            Kind::ClockWrong => member.is_none_or(|node| self.clock_error_ms(node).is_some()),
            Kind::ClusterTimeWrong => self.has_majority() && self.time_condition() != TimeCondition::Undecided,
            Kind::BackupBehind | Kind::BackupUnusable => {
                self.has_majority()
                    && self.leader_facts().is_some()
                    && self.backup.can_judge(*kind, self.backup_progress())
            }
            Kind::BackupOnDataDisk => {
                let is_on = matches!(self.backup, BackupFacts::On { .. });
                self.has_majority() && (!is_on || self.backup_progress().is_some_and(|progress| progress.has_snapshot))
            }
            Kind::SingleNode
            | Kind::SalesClosed
            | Kind::ClusterReplaced
            | Kind::LostSales
            | Kind::BackupOff
            | Kind::BackupDamaged
            | Kind::CertificateFailing
            | Kind::PaymentsRefused
            | Kind::PaymentsFailing
            | Kind::TasksStalled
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
        if let Some(urls) = &self.removed_from {
            return vec![self.condition(Kind::NodeRemoved, None, urls.join(", "))];
        }
        let mut all: Vec<Condition> = self.nodes.iter().flat_map(|node| self.conditions_of(node)).collect();
        let mut add =
            |kind, detail: Option<String>| all.extend(detail.map(|detail| self.condition(kind, None, detail)));
        if !self.has_majority() && !self.nodes.is_empty() {
            let urls = |takes_part| {
                let nodes = self.voters().filter(|node| node.takes_part() == takes_part);
                nodes.map(|node| &*node.url).collect::<Vec<_>>().join(", ")
            };
            let (present, missing) = (urls(true), urls(false));
            let elect = || "all nodes respond, but they cannot store anything together".to_owned();
            add(
                Kind::NoMajority,
                Some(if missing.is_empty() { elect() } else { format!("{present} cannot reach {missing}") }),
            );
        }
        let voters: Vec<&str> = self.voters().map(|node| &*node.url).collect();
        let only_node = (voters.len() == 1).then(|| voters.concat());
        // With several nodes, the others survive that disk.
        let shares_disk = self.backup_progress().is_some_and(|progress| progress.is_on_data_disk);
        add(Kind::BackupOnDataDisk, only_node.clone().filter(|_| shares_disk));
        add(Kind::SingleNode, only_node.filter(|_| !self.accepts_single_node));
        add(Kind::TwoNodes, (voters.len() == 2).then(|| voters.join(" and ")));
        let (refused, failing) = (self.refused_organizations, self.failing_payment_tasks);
        add(Kind::PaymentsRefused, (refused > 0).then(|| format!("organisations that are affected: {refused}")));
        add(Kind::PaymentsFailing, (failing > 0).then(|| format!("payments and refunds that are waiting: {failing}")));
        let stalls: Vec<_> =
            self.stalls.iter().map(|(kind, minutes)| format!("{kind} for {minutes} minutes")).collect();
        add(Kind::TasksStalled, (!stalls.is_empty()).then(|| stalls.join(", ")));
        add(Kind::ArchiveLost, self.lost_segments().cloned());
        add(Kind::LostSales, (self.lost_sales > 0).then(|| format!("waiting for a decision: {}", self.lost_sales)));
        for (kind, detail) in self.backup.conditions(self.backup_progress()) {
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
        let facts = node.facts.as_ref();
        match node.state() {
            NodeState::Down => add(Kind::NodeDown, "it does not answer the other nodes".to_owned()),
            NodeState::Damaged => add(Kind::NodeDamaged, node.damage.clone().unwrap_or_default()),
            NodeState::Drained => add(Kind::NodeDrained, "it has been drained, or is stopping".to_owned()),
            NodeState::NotReady if node.is_voter => {
                let reasons = facts.map_or_default(|facts| facts.not_ready.join(", "));
                add(Kind::NodeNotReady, format!("its /readyz says {reasons}"));
            }
            NodeState::NotReady | NodeState::Up => {}
        }
        if let Some(ms) = self.clock_error_ms(node).filter(|ms| ms.unsigned_abs() > CLOCK_ERROR_MS_MAX) {
            add(
                Kind::ClockWrong,
                format!("it is {} s {}", ms.unsigned_abs() / 1_000, if ms < 0 { "slow" } else { "fast" }),
            );
        }
        if let Some(count @ 1..) = facts.map(|facts| facts.segments_missing) {
            add(Kind::ArchiveIncomplete, format!("missing files: {count}"));
        }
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
