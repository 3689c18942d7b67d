//! Routes a request from any node to the leader and back, retrying across elections until the request's deadline.
//!
//! A request that may have been logged is retried only if that is safe: it has an idempotency key, or is a tick.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use booking::ids::OrganizationId;
use booking::{Command, OLDEST_WRITABLE_RULES};
use bytes::{Bytes, BytesMut};
use tokio::sync::oneshot;
use tokio::time::{Duration, Instant};

use crate::command_result::{CommandResult, ProposalOutcome};
use crate::encoding::codec;
use crate::error::Error;
use crate::node::{Leadership, Node, increment};
use crate::peers::put_forward;
use crate::requests::overload::AdmissionClass;
use crate::requests::proposer::{QueuedRequest, ReplyTo};
use crate::runtime::watched;

/// The delay before retrying a leader that did not accept the request, because it was just elected or is stepping down.
/// A change of leader ends the delay early.
const RETRY_DELAY: Duration = Duration::from_millis(10);

/// The tenant key, in the peer protocol, of requests that belong to no organization.
const NO_TENANT: u128 = 0;

struct EncodedRequest {
    tenant: u128,
    weight: u16,
    class: AdmissionClass,
    bytes: Bytes,
}

impl Node {
    pub(crate) async fn propose(
        self: &Arc<Self>,
        tenant: Option<OrganizationId>,
        request: &booking::Request,
    ) -> Result<CommandResult, Error> {
        self.core()?;
        increment(&self.counters.proposals);
        let class = AdmissionClass::from_request(request);
        if class == AdmissionClass::New {
            self.check_capacity()?;
        }
        let rules_version = self.wait_until_writable(&request.command).await?;
        self.propose_under(rules_version, tenant, request, class).await
    }

    /// Commits a tick, and returns its log index. This works under any rules, because the rules cannot be raised while
    /// a member is down, and an operator must be able to remove that member.
    pub(crate) async fn propose_tick(self: &Arc<Self>) -> Result<u64, Error> {
        let rules_version = self.replica.read().meta().rules_version;
        let request = booking::Request::from_node(Command::Tick);
        Ok(self.propose_under(rules_version, None, &request, AdmissionClass::from_request(&request)).await?.index)
    }

    async fn propose_under(
        self: &Arc<Self>,
        rules_version: u32,
        tenant: Option<OrganizationId>,
        request: &booking::Request,
        class: AdmissionClass,
    ) -> Result<CommandResult, Error> {
        let bytes = codec::encode_request_under(request, rules_version).ok_or(Error::UpgradeInProgress)?;
        let encoded = EncodedRequest {
            tenant: tenant.map_or(NO_TENANT, |id| id.0),
            weight: request.command.weight(),
            class,
            bytes,
        };
        if encoded.bytes.len() > codec::REQUEST_BYTES_MAX {
            return Err(Error::TooLarge);
        }
        // Repeating a tick is harmless.
        let repeatable = request.idempotency.is_some() || request.command.is_tick();
        let began = Instant::now();
        let deadline = began + self.options.request_deadline;
        let mut leadership = self.leadership.subscribe();
        let mut maybe_logged = false;
        loop {
            let seen = *leadership.borrow_and_update();
            let outcome = match seen.leader.filter(|_| self.leader_seems_alive()) {
                Some(leader) => self.attempt(leader, &encoded, repeatable, &mut leadership, deadline).await,
                None => ProposalOutcome::NotLogged,
            };
            match outcome {
                ProposalOutcome::Applied(result) => return Ok(result),
                ProposalOutcome::Busy if !maybe_logged => {
                    increment(&self.counters.busy);
                    return Err(Error::Busy { writes_per_s: 0 });
                }
                ProposalOutcome::RateLimited if !maybe_logged => {
                    self.overload.start(self.deps.clock.boot_ms());
                    increment(&self.counters.busy);
                    return Err(Error::Busy { writes_per_s: self.options.writes_per_s });
                }
                ProposalOutcome::Unknown => maybe_logged = true,
                // Even if this attempt was not logged, an earlier one may have been.
                ProposalOutcome::NotLogged | ProposalOutcome::Busy | ProposalOutcome::RateLimited => {}
            }
            self.core()?;
            if (maybe_logged && !repeatable) || Instant::now() >= deadline {
                return Err(if maybe_logged {
                    increment(&self.counters.unknown);
                    Error::Unknown
                } else {
                    Error::NoLeader
                });
            }
            // A request that may have been logged is retried until the deadline. A request that was certainly not
            // logged fails sooner, so that the client can try another node.
            let wait_max =
                if maybe_logged { self.options.request_deadline } else { self.leader_wait_remaining(began)? };
            increment(&self.counters.retried);
            let retry_at = Instant::now() + if seen.leader.is_some() { RETRY_DELAY } else { wait_max };
            // Retry after a change of leader or the delay, whichever comes first.
            drop(tokio::time::timeout_at(retry_at.min(deadline), leadership.changed()).await);
        }
    }

    /// Returns the rules version in force. A cluster that is new, or that an old version has shut down, raises its
    /// rules moments after its first election, so a request waits for that as it waits for a leader.
    async fn wait_until_writable(&self, command: &Command) -> Result<u32, Error> {
        let began = Instant::now();
        loop {
            let in_force = self.replica.read().meta().rules_version;
            if in_force >= OLDEST_WRITABLE_RULES || matches!(command, Command::RaiseRulesVersion(_)) {
                return Ok(in_force);
            }
            if self.leadership.borrow().leader.is_none() {
                self.leader_wait_remaining(began)?;
            }
            if began.elapsed() >= self.options.request_deadline {
                return Err(Error::UpgradeInProgress);
            }
            tokio::time::sleep(RETRY_DELAY).await;
        }
    }

    pub(crate) fn check_capacity(&self) -> Result<(), Error> {
        if !self.overload.is_active(self.deps.clock.boot_ms()) {
            return Ok(());
        }
        increment(&self.counters.busy);
        Err(Error::Busy { writes_per_s: self.options.writes_per_s })
    }

    async fn attempt(
        self: &Arc<Self>,
        leader: u64,
        request: &EncodedRequest,
        repeatable: bool,
        leadership: &mut watched::Receiver<Leadership>,
        deadline: Instant,
    ) -> ProposalOutcome {
        let is_local = leader == self.own_ids().node_id;
        let sent = AtomicBool::new(is_local);
        let attempt = async {
            if is_local {
                self.attempt_locally(request).await
            } else {
                self.attempt_forwarded(leader, request, &sent).await
            }
        };
        tokio::select! {
            biased;
            outcome = attempt => return outcome,
            () = wait_for_other_leader(leadership, leader), if repeatable => {}
            () = tokio::time::sleep_until(deadline) => {}
        }
        // If the stream to the leader was still being opened, the request cannot have been logged.
        if sent.into_inner() { ProposalOutcome::Unknown } else { ProposalOutcome::NotLogged }
    }

    async fn attempt_locally(&self, request: &EncodedRequest) -> ProposalOutcome {
        let (sender, outcome) = oneshot::channel();
        self.proposer.push(QueuedRequest {
            tenant: request.tenant,
            weight: request.weight,
            class: request.class,
            bytes: request.bytes.clone(),
            reply: ReplyTo::Local(sender),
        });
        self.proposer.pump().await;
        outcome.await.unwrap_or(ProposalOutcome::Unknown)
    }

    /// Forwards a request to the leader. Sets `sent` once the request is queued on the stream.
    async fn attempt_forwarded(
        self: &Arc<Self>,
        leader: u64,
        request: &EncodedRequest,
        sent: &AtomicBool,
    ) -> ProposalOutcome {
        use crate::peers::CallError;
        increment(&self.counters.forwarded);
        let link = self.forward_link(leader);
        let put = |frame: &mut BytesMut| {
            sent.store(true, Ordering::Relaxed);
            put_forward(frame, request.tenant, &request.bytes);
        };
        match link.call_raw(self, put).await {
            Ok(bytes) => codec::decode(&bytes).unwrap_or(ProposalOutcome::Unknown),
            Err(CallError::NotSent) => ProposalOutcome::NotLogged,
            Err(CallError::Lost) => ProposalOutcome::Unknown,
        }
    }
}

/// Waits until a node other than `leader` is known to be the leader.
async fn wait_for_other_leader(leadership: &mut watched::Receiver<Leadership>, leader: u64) {
    let other = |now: &Leadership| now.leader.is_some_and(|now| now != leader);
    if leadership.wait_for(other).await.is_err() {
        std::future::pending::<()>().await;
    }
}
