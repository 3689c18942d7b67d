//! Linearizable reads: finds the index that must be applied before a read is served. Concurrent reads share one round
//! in which the leader confirms its leadership, and a read that arrives during a round waits for the next one. Leader
//! leases are never used, because a restarted follower forgets its lease and could vote for another leader.

use std::sync::{Arc, Mutex};

use openraft::ReadPolicy;
use tokio::sync::oneshot;
use tokio::time::{Duration, Instant};

use crate::error::Error;
use crate::node::{Node, increment};
use crate::peers::{ControlRequest, ControlResponse};
use crate::runtime::sync::lock;

/// The delay before retrying a failed request for the read index, unless the leader changes first.
const RETRY_DELAY: Duration = Duration::from_millis(10);

/// The reads that are waiting for the next confirmation round.
#[derive(Default)]
pub(crate) struct ReadRounds(Mutex<PendingReads>);

#[derive(Default)]
struct PendingReads {
    running: bool,
    next: Vec<oneshot::Sender<Result<u64, Error>>>,
}

impl Node {
    pub(crate) async fn linearizable(self: &Arc<Self>) -> Result<u64, Error> {
        self.core()?;
        increment(&self.counters.reads);
        let deadline = Instant::now() + self.options.request_deadline;
        let (sender, confirmed) = oneshot::channel();
        {
            let mut waiting = lock(&self.read_rounds.0);
            waiting.next.push(sender);
            if !waiting.running {
                waiting.running = true;
                self.tasks.spawn(Arc::clone(self).run_rounds());
            }
        }
        let confirmed = tokio::time::timeout_at(deadline, confirmed).await.map_err(|_| Error::NoLeader)?;
        let index = confirmed.map_err(|_| Error::Stopped)??;
        let remaining = deadline.saturating_duration_since(Instant::now());
        self.replica.wait(index, remaining).await?;
        Ok(index)
    }

    async fn run_rounds(self: Arc<Self>) {
        loop {
            let waiters = {
                let mut waiting = lock(&self.read_rounds.0);
                if waiting.next.is_empty() {
                    waiting.running = false;
                    return;
                }
                std::mem::take(&mut waiting.next)
            };
            increment(&self.counters.read_rounds);
            let confirmed = self.read_index().await;
            for sender in waiters {
                // The caller may have stopped waiting.
                drop(sender.send(confirmed.clone()));
            }
        }
    }

    pub(crate) async fn read_index(self: &Arc<Self>) -> Result<u64, Error> {
        let deadline = Instant::now() + self.options.request_deadline;
        let mut leadership = self.leadership.subscribe();
        loop {
            self.core()?;
            let wait_max = self.leader_wait_remaining(Instant::now())?;
            let seen = *leadership.borrow_and_update();
            let query = async {
                match seen.leader.filter(|_| self.leader_seems_alive()) {
                    Some(leader) if leader == self.own_ids().node_id => self.read_index_as_leader().await.ok(),
                    Some(leader) => match self.control_link(leader).call(self, &ControlRequest::ReadIndex).await {
                        Ok(ControlResponse::Index(index)) => Some(index),
                        _ => None,
                    },
                    None => None,
                }
            };
            tokio::select! {
                biased;
                index = query => if let Some(index) = index { return Ok(index) },
                // Ask the new leader at once instead of waiting for the old one.
                changed = leadership.changed() => if changed.is_ok() { continue },
                // Stop waiting for a leader that has gone silent.
                () = tokio::time::sleep_until(deadline.min(Instant::now() + wait_max)) => {}
            }
            if Instant::now() >= deadline {
                return Err(Error::NoLeader);
            }
            drop(tokio::time::timeout_at((Instant::now() + RETRY_DELAY).min(deadline), leadership.changed()).await);
        }
    }

    /// The index that a read must wait for, confirmed by a quorum of heartbeats sent after this call.
    pub(crate) async fn read_index_as_leader(&self) -> Result<u64, Error> {
        let linearizer =
            self.core()?.raft.get_read_linearizer(ReadPolicy::ReadIndex).await.map_err(|_| Error::NoLeader)?;
        Ok(linearizer.read_log_id().index())
    }
}
