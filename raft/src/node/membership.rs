//! Membership changes: adding, promoting and removing nodes, and transferring leadership. The leader makes each change;
//! other nodes forward the request to it.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use booking::{Command, Request};
use openraft::async_runtime::watch::WatchReceiver as _;
use openraft::errors::{ChangeMembershipError, ClientWriteError, RaftError};
use openraft::{ChangeMembers, Precondition, ServerState};
use tokio::time::{Duration, Instant};

use crate::encoding::types::{Peer, Types};
use crate::error::Error;
use crate::node::{Node, rules};
use crate::peers::{Change, ControlRequest, ControlResponse, dial_to_join};
use crate::status::Member;

/// After this long, a change fails with an unknown outcome.
const CHANGE_TIMEOUT: Duration = Duration::from_secs(15);
/// A learner that lags by more entries than this is not promoted.
const PROMOTION_LAG_MAX: u64 = 1_000;
/// A learner must also replicate a new entry within this time to be promoted.
const REPLICATION_TIMEOUT: Duration = Duration::from_secs(2);
/// How long to wait for a change to show in this node's own view of the membership.
const VIEW_UPDATE_TIMEOUT: Duration = Duration::from_secs(1);
const TRANSFER_TIMEOUT: Duration = Duration::from_secs(2);
const TRANSFER_ATTEMPTS: usize = 3;

impl Node {
    /// Has the leader make a change, and returns the id of the affected node.
    pub(crate) async fn change_membership(self: &Arc<Self>, change: Change) -> Result<u64, Error> {
        let deadline = Instant::now() + CHANGE_TIMEOUT;
        let mut leadership = self.leadership.subscribe();
        loop {
            self.core()?;
            self.leader_wait_remaining(Instant::now())?;
            let seen = *leadership.borrow_and_update();
            let attempt = async {
                match seen.leader.filter(|_| self.leader_seems_alive()) {
                    Some(leader) if leader == self.own_ids().node_id => self.change_as_leader(change.clone()).await,
                    Some(leader) => {
                        match self.control_link(leader).call(self, &ControlRequest::Change(change.clone())).await {
                            Ok(ControlResponse::Changed(node)) => Ok(Some(node)),
                            Ok(ControlResponse::Refused(why)) => Err(Error::Membership(why)),
                            Ok(_) => Ok(None),
                            Err(_) => Err(Error::Unknown),
                        }
                    }
                    None => Ok(None),
                }
            };
            match tokio::time::timeout_at(deadline, attempt).await {
                Ok(Ok(Some(node))) => return Ok(node),
                Ok(Ok(None)) => {}
                Ok(Err(error)) => return Err(error),
                Err(_) => return Err(Error::Unknown),
            }
            if Instant::now() >= deadline {
                return Err(Error::NoLeader);
            }
            let retry_at = Instant::now() + Duration::from_millis(50);
            drop(tokio::time::timeout_at(retry_at, leadership.changed()).await);
        }
    }

    /// Makes a change as leader. Returns `None` if this node is not the leader or another change is in progress.
    pub(crate) async fn change_as_leader(self: &Arc<Self>, change: Change) -> Result<Option<u64>, Error> {
        if !self.is_leader() {
            return Ok(None);
        }
        match change {
            Change::Add { address } => self.add(&address).await,
            Change::Promote { node } => self.promote(node).await,
            Change::Remove { node } => self.remove(node).await,
            Change::Transfer { to } => self.transfer(to).await.map(Some),
        }
    }

    /// Records the addresses that the only member has been started with, so that nodes which join later can reach it.
    /// In a larger cluster, two nodes could end up with one address.
    pub(crate) async fn update_own_addresses(self: Arc<Self>) {
        let (me, mut leadership) = (self.own_ids().node_id, self.leadership.subscribe());
        while leadership.wait_for(|now| now.leader == Some(me)).await.is_ok() {
            let Some(known) = self.peer(me).filter(|_| self.members().len() == 1) else { return };
            let (address, public_url) = (self.options.advertise.clone(), self.options.public_url.clone());
            let own = Peer { address, public_url, disk_id: known.disk_id };
            if own == known {
                return;
            }
            let changed = self.change_members(ChangeMembers::SetNodes(BTreeMap::from([(me, own)])), me).await;
            tracing::info!(former = known.address, ?changed, "recording this node's new addresses");
            tokio::time::sleep(VIEW_UPDATE_TIMEOUT).await;
        }
    }

    pub(crate) fn is_leader(&self) -> bool {
        self.leadership.borrow().leader == Some(self.own_ids().node_id)
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "any other reply is wrong here")]
    async fn add(self: &Arc<Self>, address: &str) -> Result<Option<u64>, Error> {
        let reply = dial_to_join(self, address, self.own_ids().cluster_id).await;
        let reply = reply.map_err(|error| Error::Membership(format!("{address}: {error}")))?;
        let (id, disk_id, public_url, known) = match reply {
            ControlResponse::Joined { node_id, disk_id, public_url, rules_version } => {
                (node_id, disk_id, public_url, rules_version)
            }
            ControlResponse::Refused(why) => return Err(Error::Membership(why)),
            other => return Err(Error::Membership(format!("the node sent an unexpected response: {other:?}"))),
        };
        if self.peer(id).is_some() {
            return Err(Error::Membership(format!("the node at {address} is already a member")));
        }
        let needed = self.replica.read().meta().rules_version;
        if known < needed {
            return Err(Error::Membership(format!(
                "{address}: {}",
                rules::UnsupportedRules { needed, supported: known }
            )));
        }
        let peer = Peer { address: address.to_owned(), public_url, disk_id };
        let added = self.change_members(ChangeMembers::AddNodes(BTreeMap::from([(id, peer)])), id).await?;
        if added.is_none() {
            return Ok(None);
        }
        // The caller may look the new node up at once, so wait until this node's own view includes it.
        let view = self.core()?.raft.wait(Some(VIEW_UPDATE_TIMEOUT));
        drop(view.metrics(|m| m.membership_config.nodes().any(|(n, _)| *n == id), "added").await);
        Ok(added)
    }

    async fn promote(self: &Arc<Self>, node: u64) -> Result<Option<u64>, Error> {
        let members = self.members();
        let member = members.iter().find(|m| m.id == node).ok_or_else(|| unknown_node(node))?;
        if member.voter {
            return Ok(Some(node));
        }
        if member.lag.is_none_or(|lag| lag > PROMOTION_LAG_MAX) || !self.is_replicating(node).await? {
            return Err(Error::Membership("the node has not caught up yet".to_owned()));
        } else if !self.has_copied_files(node).await? {
            return Err(Error::Membership("the node has not caught up yet: it is copying files".to_owned()));
        }
        self.change_members(ChangeMembers::AddVoterIds(BTreeSet::from([node])), node).await
    }

    /// Whether a learner replicates a newly logged entry. A voter that is down or has a full disk counts against the
    /// majority, which could stop a small cluster from committing anything.
    async fn is_replicating(self: &Arc<Self>, node: u64) -> Result<bool, Error> {
        let request = Request::from_node(Command::Tick);
        let index = self.propose(None, &request).await?.index;
        let wait = self.core()?.raft.wait(Some(REPLICATION_TIMEOUT));
        let has_entry = |m: &openraft::RaftMetrics<Types>| {
            let matched = m.replication.as_ref().and_then(|all| all.get(&node).copied().flatten());
            matched.is_some_and(|id| id.index >= index)
        };
        Ok(wait.metrics(has_entry, "the learner receives log entries").await.is_ok())
    }

    async fn remove(&self, node: u64) -> Result<Option<u64>, Error> {
        let members = self.members();
        let member = members.iter().find(|m| m.id == node).ok_or_else(|| unknown_node(node))?;
        let ids = BTreeSet::from([node]);
        if member.voter {
            if members.iter().filter(|m| m.voter).count() == 1 {
                return Err(Error::Membership("the last voter cannot be removed".to_owned()));
            }
            // With `retain` off, a removed voter leaves the cluster instead of becoming a learner.
            self.change_members(ChangeMembers::RemoveVoters(ids), node).await
        } else {
            self.change_members(ChangeMembers::RemoveNodes(ids), node).await
        }
    }

    /// Applies a change only if the membership is still the one that this node knows. Returns `None` if the caller
    /// should retry, because the membership has changed or an earlier change had to be finished first.
    ///
    /// A leader that fails in the middle of a change leaves a joint membership behind, which may already exclude a node
    /// from its new half. That change is finished first. Otherwise openraft would drop the leaving node from the next
    /// joint membership, and if that node is this leader, openraft would panic in the second step (or, without
    /// assertions, replicate as a non-member).
    async fn change_members(&self, change: ChangeMembers<u64, Peer>, node: u64) -> Result<Option<u64>, Error> {
        let _guard = self.membership_lock.lock().await;
        let raft = &self.core()?.raft;
        let (last_membership_log_id, is_member, is_joint) = {
            let metrics = raft.metrics();
            let metrics = metrics.borrow_watched();
            let membership = &metrics.membership_config;
            let is_joint = membership.membership().get_joint_config().len() > 1;
            (*membership.log_id(), membership.get_node(&metrics.id).is_some(), is_joint)
        };
        if !is_member {
            return Ok(None);
        }
        let unchanged = [Precondition::LastMembershipLogId { last_membership_log_id }];
        if is_joint {
            let end = ChangeMembers::AddVoterIds(BTreeSet::new());
            map_change_result(raft.change_membership_if(end, false, unchanged).await, node)?;
            return Ok(None);
        }
        map_change_result(raft.change_membership_if(change, false, unchanged).await, node)
    }

    /// Has the leader hand over, and returns the new leader.
    ///
    /// openraft gives the successor one election timeout, which a single slow sync can exceed, and then holds an
    /// ordinary election. So the transfer is repeated, but not to a node that is down: each attempt pauses sales.
    pub(crate) async fn transfer_leader(self: &Arc<Self>, to: Option<u64>) -> Result<u64, Error> {
        for _ in 1..TRANSFER_ATTEMPTS {
            let outcome = self.change_membership(Change::Transfer { to }).await;
            let is_worth_repeating = match (&outcome, to) {
                (Ok(leader), Some(to)) if *leader == to => false,
                (Ok(_) | Err(Error::Membership(_) | Error::Unknown), Some(to)) => self.is_reachable(to).await,
                (Err(Error::Membership(_)), None) => true,
                _ => false,
            };
            if !is_worth_repeating {
                return outcome;
            }
        }
        self.change_membership(Change::Transfer { to }).await
    }

    async fn is_reachable(self: &Arc<Self>, node: u64) -> bool {
        let ask = async { self.control_link(node).call(self, &ControlRequest::LastLog).await.is_ok() };
        node == self.own_ids().node_id
            || (self.peer(node).is_some() && tokio::time::timeout(TRANSFER_TIMEOUT, ask).await == Ok(true))
    }

    /// Makes one attempt to transfer leadership to a voter, by default the most up-to-date one.
    pub(crate) async fn transfer(&self, to: Option<u64>) -> Result<u64, Error> {
        let me = self.own_ids().node_id;
        let members = self.members();
        let candidates = members.iter().filter(|m| m.voter && m.id != me);
        let to = match to {
            Some(to) if to == me => return Ok(me),
            Some(to) => candidates.clone().find(|m| m.id == to).map(|m| m.id).ok_or_else(|| unknown_node(to))?,
            None => candidates
                .max_by_key(|m| m.matched)
                .map(|m| m.id)
                .ok_or_else(|| Error::Membership("there is no other voter".to_owned()))?,
        };
        self.core()?.raft.trigger().transfer_leader(to).await.map_err(|_| Error::Stopped)?;
        let mut leadership = self.leadership.subscribe();
        let moved = leadership.wait_for(|now| now.leader.is_some_and(|leader| leader != me));
        match tokio::time::timeout(TRANSFER_TIMEOUT, moved).await {
            Ok(Ok(now)) => Ok(now.leader.unwrap_or(to)),
            _ => Err(Error::Membership("the other node did not take over in time".to_owned())),
        }
    }

    /// The members. Their replication progress is included only on the leader.
    pub(crate) fn members(&self) -> Vec<Member> {
        let Some(core) = self.core.get() else { return Vec::new() };
        let metrics = core.raft.metrics();
        let metrics = metrics.borrow_watched();
        let voters: BTreeSet<u64> = metrics.membership_config.voter_ids().collect();
        let last = metrics.last_log_index.unwrap_or(0);
        let empty = BTreeMap::new();
        let matched = metrics.replication.as_ref().unwrap_or(&empty);
        let leads = metrics.state == ServerState::Leader;
        let member = |(id, peer): (&u64, &Peer)| {
            let matched = if leads && *id == metrics.id {
                Some(last)
            } else {
                matched.get(id).map(|matched| matched.map_or(0, |log_id| log_id.index))
            };
            Member {
                id: *id,
                address: peer.address.clone(),
                public_url: peer.public_url.clone(),
                voter: voters.contains(id),
                matched,
                lag: matched.map(|matched| last.saturating_sub(matched)),
            }
        };
        metrics.membership_config.nodes().map(member).collect()
    }

    /// The members as reported to other nodes, which use the progress to detect their own rollback. Progress is
    /// included even if this node is no longer the leader, and counts only committed entries, because uncommitted ones
    /// may have been truncated since.
    pub(crate) fn members_with_committed_progress(&self) -> Vec<Member> {
        let (me, mut members) = (self.own_ids().node_id, self.members());
        let last = self.last_log().map_or(0, |last| last.index);
        let committed_index = self.committed().map_or(0, |committed| committed.index);
        for member in members.iter_mut().filter(|member| member.id != me) {
            member.matched = member
                .matched
                .map(|matched| matched.min(committed_index))
                .max(self.rollback_check.progress_of(member.id));
            member.lag = member.matched.map(|matched| last.saturating_sub(matched));
        }
        members
    }

    /// The members with their replication progress, fetched from the leader if that is another node.
    pub(crate) async fn members_from_leader(self: &Arc<Self>) -> Vec<Member> {
        let leader = self.leadership.borrow().leader;
        if let Some(leader) = leader.filter(|leader| *leader != self.own_ids().node_id) {
            let link = self.control_link(leader);
            let link = link.call(self, &ControlRequest::Members);
            if let Ok(Ok(ControlResponse::Members(members))) = tokio::time::timeout(Duration::from_secs(1), link).await
            {
                return members;
            }
        }
        self.members()
    }
}

fn unknown_node(node: u64) -> Error {
    Error::Membership(format!("there is no node {node} for which this is possible"))
}

fn map_change_result<T>(
    result: Result<T, RaftError<Types, ClientWriteError<Types>>>,
    node: u64,
) -> Result<Option<u64>, Error> {
    match result {
        Ok(_) => Ok(Some(node)),
        // Either nothing was logged, or the first step was and another change intervened. The caller retries until the
        // deadline. A change has to wait until both the previous one (including `initialize`) and the first entry of
        // the leader's term are committed.
        Err(RaftError::APIError(
            ClientWriteError::ForwardToLeader(_)
            | ClientWriteError::PreconditionFailed(_)
            | ClientWriteError::ChangeMembershipError(
                ChangeMembershipError::InProgress(_) | ChangeMembershipError::UncommittedLeaderLog(_),
            ),
        )) => Ok(None),
        Err(RaftError::APIError(ClientWriteError::LogEntryDiscarded(_))) => Err(Error::Unknown),
        Err(RaftError::APIError(error)) => Err(Error::Membership(error.to_string())),
        Err(RaftError::Fatal(_)) => Err(Error::Stopped),
    }
}
