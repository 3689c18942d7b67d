//! Membership changes: adding, promoting and removing nodes, and transferring leadership. The leader makes each change;
//! other nodes forward the request to it.
//!
//! A change is refused if it would stop sales, because too few of the voters that it leaves are running. Every change
//! can be repeated without harm, so a node repeats one whose outcome it does not know.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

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
/// A member counts as running if it stores a new log entry within this time.
const REPLICATION_TIMEOUT: Duration = Duration::from_secs(2);
/// How long to wait for a change to show in this node's own view of the membership.
const VIEW_UPDATE_TIMEOUT: Duration = Duration::from_secs(1);
const TRANSFER_TIMEOUT: Duration = Duration::from_secs(2);
const TRANSFER_ATTEMPTS: usize = 3;

impl Node {
    /// Has the leader make a change, and returns the id of the affected node. Fails with [`Error::Unknown`] if the
    /// change may have been made.
    pub(crate) async fn change_membership(self: &Arc<Self>, change: Change) -> Result<u64, Error> {
        let deadline = Instant::now() + CHANGE_TIMEOUT;
        let me = self.own_ids().node_id;
        let mut leadership = self.leadership.subscribe();
        let mut has_asked_leader = false;
        loop {
            // A node that has been removed no longer reaches the leader, so no retry would tell it of its success.
            if change == (Change::Remove { node: me }) && self.refusals.is_disowned() {
                return Ok(me);
            }
            if let Err(error) = self.core().and_then(|_| self.leader_wait_remaining(Instant::now())) {
                return Err(if has_asked_leader { Error::Unknown } else { error });
            }
            let leader = leadership.borrow_and_update().leader;
            if let Some(leader) = leader.filter(|_| self.leader_seems_alive()) {
                has_asked_leader = true;
                match tokio::time::timeout_at(deadline, self.ask_leader(leader, change.clone())).await {
                    Ok(Ok(Some(node))) => return Ok(node),
                    Ok(Err(refusal @ Error::Membership(_))) => return Err(refusal),
                    Ok(Ok(None) | Err(_)) | Err(_) => {}
                }
            }
            if Instant::now() >= deadline {
                return Err(if has_asked_leader { Error::Unknown } else { Error::NoLeader });
            }
            let retry_at = Instant::now() + Duration::from_millis(50);
            drop(tokio::time::timeout_at(retry_at, leadership.changed()).await);
        }
    }

    /// As [`Self::change_as_leader`], on whichever node leads.
    async fn ask_leader(self: &Arc<Self>, leader: u64, change: Change) -> Result<Option<u64>, Error> {
        if leader == self.own_ids().node_id {
            return self.change_as_leader(change).await;
        }
        match self.control_link(leader).call(self, &ControlRequest::Change(change)).await {
            Ok(ControlResponse::Changed(node)) => Ok(Some(node)),
            Ok(ControlResponse::Refused(why)) => Err(Error::Membership(why)),
            Ok(_) => Ok(None),
            Err(_) => Err(Error::Unknown),
        }
    }

    /// Makes a change as leader. Returns `None` if this node is not the leader or another change is in progress. Only
    /// [`Error::Membership`] means that the change was refused.
    pub(crate) async fn change_as_leader(self: &Arc<Self>, change: Change) -> Result<Option<u64>, Error> {
        // Two changes that are safe one by one can be fatal together, so each is checked after the one before it.
        let _guard = self.membership_lock.lock().await;
        if !self.is_leader() {
            return Ok(None);
        }
        match change {
            Change::Add { address } => self.add(&address).await,
            Change::Promote { node } => self.promote(node).await,
            Change::Remove { node } => self.remove(node).await,
            Change::Transfer { to } => self.transfer_to_running_node(to).await,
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
            let changed = {
                let _guard = self.membership_lock.lock().await;
                self.change_members(ChangeMembers::SetNodes(BTreeMap::from([(me, own)])), me).await
            };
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
        if let Some(member) = self.members().into_iter().find(|member| member.id == id) {
            let is_repeated = !member.voter && self.peer(id).is_some_and(|peer| peer.disk_id == disk_id);
            if is_repeated && member.address == address {
                return Ok(self.commit_tick().await?.map(|_| id));
            }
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
        let Some(tick_index) = self.commit_tick().await? else { return Ok(None) };
        let members = self.members();
        let member = members.iter().find(|m| m.id == node).ok_or_else(|| unknown_node(node))?;
        if member.voter {
            return Ok(Some(node));
        }
        // The tick has shown that a majority of the voters runs. One more voter that runs leaves it a majority.
        let is_lagging = member.lag.is_none_or(|lag| lag > PROMOTION_LAG_MAX);
        if is_lagging || self.missing_members(&[member], 1, tick_index).await?.is_some() {
            let address = &member.address;
            return Err(Error::Membership(format!("the node at {address} has not caught up yet, or is not running")));
        } else if !self.has_copied_files(node).await? {
            return Err(Error::Membership("the node has not caught up yet: it is copying files".to_owned()));
        }
        self.change_members(ChangeMembers::AddVoterIds(BTreeSet::from([node])), node).await
    }

    async fn remove(self: &Arc<Self>, node: u64) -> Result<Option<u64>, Error> {
        let Some(tick_index) = self.commit_tick().await? else { return Ok(None) };
        let members = self.members();
        let Some(member) = members.iter().find(|m| m.id == node) else { return Ok(Some(node)) };
        let ids = BTreeSet::from([node]);
        if !member.voter {
            return self.change_members(ChangeMembers::RemoveNodes(ids), node).await;
        }
        let remaining: Vec<&Member> = members.iter().filter(|m| m.voter && m.id != node).collect();
        if remaining.is_empty() {
            return Err(Error::Membership("the last voter cannot be removed".to_owned()));
        }
        if let Some(down) = self.missing_members(&remaining, remaining.len() / 2 + 1, tick_index).await? {
            return Err(Error::Membership(format!(
                "removing the node at {} would stop all sales, because too few of the others are running. Not \
                 running: {down}. Start or remove a node that is not running first",
                member.address
            )));
        }
        if node == self.own_ids().node_id {
            // A leader that removed itself would leave the others to notice its absence. The caller asks its successor.
            drop(self.transfer(None).await);
            return Ok(None);
        }
        // With `retain` off, a removed voter leaves the cluster instead of becoming a learner.
        self.change_members(ChangeMembers::RemoveVoters(ids), node).await
    }

    /// A transfer to a node that is down would pause sales until the others have held an election.
    async fn transfer_to_running_node(self: &Arc<Self>, to: Option<u64>) -> Result<Option<u64>, Error> {
        // The tick also makes sure that the most up-to-date voter, who is the default successor, is running.
        let Some(tick_index) = self.commit_tick().await? else { return Ok(None) };
        if let Some(successor) = self.members().iter().find(|member| Some(member.id) == to)
            && self.missing_members(&[successor], 1, tick_index).await?.is_some()
        {
            return Err(Error::Membership(format!("the node at {} is not running", successor.address)));
        }
        self.transfer(to).await.map(Some)
    }

    /// Commits a tick and returns its log index, or `None` if this node has not been the leader throughout. Every
    /// earlier change of the members is then committed too.
    async fn commit_tick(self: &Arc<Self>) -> Result<Option<u64>, Error> {
        let leadership = *self.leadership.borrow();
        let index = self.propose_tick().await?;
        let is_unchanged = *self.leadership.borrow() == leadership;
        Ok((is_unchanged && self.is_leader()).then_some(index))
    }

    /// Waits until `needed` of these members have stored the entry at `index`. If too few do, returns the addresses of
    /// the others. Unlike a ping, this also finds a node whose disk is full or whose log is far behind.
    async fn missing_members(&self, members: &[&Member], needed: usize, index: u64) -> Result<Option<String>, Error> {
        let addresses_without_entry = |metrics: &openraft::RaftMetrics<Types>| -> Vec<&str> {
            let matched = |id| metrics.replication.as_ref().and_then(|all| all.get(&id).copied().flatten());
            let has_entry = |id| id == metrics.id || matched(id).is_some_and(|log_id| log_id.index >= index);
            members.iter().filter(|member| !has_entry(member.id)).map(|member| &*member.address).collect()
        };
        let raft = &self.core()?.raft;
        let is_enough = |metrics: &_| members.len() - addresses_without_entry(metrics).len() >= needed;
        let waited = raft.wait(Some(REPLICATION_TIMEOUT)).metrics(is_enough, "members store a new entry").await;
        Ok(waited.is_err().then(|| addresses_without_entry(&raft.metrics().borrow_watched()).join(", ")))
    }

    /// Applies a change only if the membership is still the one that this node knows. Returns `None` if the caller
    /// should retry, because the membership has changed or an earlier change had to be finished first. The caller must
    /// hold `membership_lock`.
    ///
    /// A leader that fails in the middle of a change leaves a joint membership behind, which may already exclude a node
    /// from its new half. That change is finished first. Otherwise openraft would drop the leaving node from the next
    /// joint membership, and if that node is this leader, openraft would panic in the second step (or, without
    /// assertions, replicate as a non-member).
    async fn change_members(&self, change: ChangeMembers<u64, Peer>, node: u64) -> Result<Option<u64>, Error> {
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
    /// ordinary election. So the transfer is repeated, unless the successor is down.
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
