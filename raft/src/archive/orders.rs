//! Proposes the commands that archive and recall orders.

use std::sync::Arc;

use booking::command::{ArchiveOrders, RecallOrders};
use booking::ids::OrganizationId;
use booking::operations::archive::{ArchiveKey, ArchivedOrder};
use booking::{Command, Payload, Rejection, Request, State};
use storage::archive::{SegmentWriter, read_segment};
use tokio::time::Instant;

use super::{PAUSE, no_thread};
use crate::command_result::CommandResult;
use crate::encoding::codec;
use crate::error::Error;
use crate::node::Node;
use crate::runtime::blocking::run_blocking;

/// The orders of these segments are in memory together, until they are archived again.
const REWRITTEN_PER_ROUND_MAX: usize = 20;

/// All orders in the file of a segment, including those that have been recalled.
pub fn decode_orders(file: &[u8]) -> Result<Vec<ArchivedOrder>, Error> {
    read_segment(file, |record| codec::decode(record).ok()).map_err(|error| Error::Io(error.to_string()))
}

/// Encodes as many of the orders as fit into a segment.
fn encode(orders: &[ArchivedOrder]) -> Vec<u8> {
    let mut writer = SegmentWriter::default();
    for one in orders {
        writer.add(&codec::encode(one), one.index_hashes());
        if writer.is_full() {
            break;
        }
    }
    writer.finish()
}

/// The command has the digest of what the file holds, so the rule refuses it unless that equals the orders in memory.
fn command_for(file: &[u8]) -> Result<ArchiveOrders, Error> {
    Ok(ArchiveOrders::new(&decode_orders(file)?, storage::file_hash(file), file.len() as u32))
}

impl Node {
    pub(super) async fn on_copy<T: Send + 'static>(
        &self,
        work: impl FnOnce(&State) -> T + Send + 'static,
    ) -> Result<T, Error> {
        let state = State::clone(&self.replica.read());
        run_blocking(&self.deps.executor, "archive-orders", move || work(&state)).await.ok_or_else(no_thread)
    }

    /// Returns once this node has applied the command, and says whether it was accepted.
    pub(super) async fn commit(self: &Arc<Self>, command: impl Payload) -> Result<bool, Error> {
        let result = self.propose(None, &Request::from_node(command.into_command())).await?;
        self.replica.wait(result.index, self.options.request_deadline).await?;
        Ok(result.outcome.is_ok())
    }

    async fn recall(self: &Arc<Self>, keys: &[ArchiveKey]) -> Result<(), Error> {
        loop {
            let keys = keys.to_vec();
            let Ok(command) = self.on_copy(move |state| state.next_recall(&keys)).await? else {
                if self.repair_suspects().await {
                    continue;
                }
                return Err(Error::SegmentMissing);
            };
            let is_last = command.complete_up_to.is_some();
            if !self.commit(command).await? || is_last {
                return Ok(());
            }
        }
    }

    async fn recall_what_is_left(self: &Arc<Self>, keys: &[ArchiveKey]) -> Result<(), Error> {
        for key in keys.chunks(1) {
            match self.recall(key).await {
                Err(Error::SegmentMissing) => {
                    let nothing = self.replica.read().recall_of_nothing(key);
                    self.commit(nothing).await?;
                }
                recalled => recalled?,
            }
        }
        Ok(())
    }

    /// Recalls the orders that a request has missed and proposes it again, until it misses none.
    pub(crate) async fn propose_with_recall(
        self: &Arc<Self>,
        tenant: Option<OrganizationId>,
        request: &Request,
        mut result: CommandResult,
    ) -> Result<CommandResult, Error> {
        let deadline = Instant::now() + self.options.request_deadline;
        while let Err(Rejection::Archived(keys)) = &result.outcome {
            let recalled = async {
                self.replica.wait(result.index, self.options.request_deadline).await?;
                match self.recall(keys).await {
                    // Only the new rules can give up a lost segment, so they must not wait for it.
                    Err(Error::SegmentMissing) if matches!(request.command, Command::RaiseRulesVersion(_)) => {
                        self.recall_what_is_left(keys).await
                    }
                    recalled => recalled,
                }
            };
            // Whatever became of the recall, the request itself has had no effect.
            match tokio::time::timeout_at(deadline, recalled).await {
                Err(_) | Ok(Err(Error::Unknown)) => return Err(Error::Behind),
                Ok(recalled) => recalled?,
            }
            result = self.propose(tenant, request).await?;
        }
        Ok(result)
    }

    /// Recalls what ticks need, and the rest of segments that have to be rewritten. Returns whether there was any.
    pub(super) async fn recall_due(self: &Arc<Self>) -> Result<bool, Error> {
        let segments: Vec<_> =
            self.replica.read().segments_to_rewrite().take(REWRITTEN_PER_ROUND_MAX).cloned().collect();
        let mut is_any = false;
        for segment in segments {
            if let Some(file) = self.read_file(segment.file).await? {
                is_any |= self.commit(RecallOrders::of_segment(&segment, decode_orders(&file)?)).await?;
                tokio::time::sleep(PAUSE).await;
            }
        }
        let keys = self.replica.read().keys_to_recall();
        if !keys.is_empty() {
            self.recall(&keys).await?;
        }
        Ok(is_any || !keys.is_empty())
    }

    /// Waits until the commands that have recalled orders have had time to use them.
    async fn wait_for_recalls(&self) {
        let recalled_at_ms = || self.replica.read().order_archive().map(|progress| progress.recalled_at_ms);
        while recalled_at_ms()
            .is_some_and(|at_ms| self.time.now_ms().abs_diff(at_ms) < self.options.archive.recall_grace_ms)
        {
            tokio::time::sleep(PAUSE).await;
        }
    }

    pub(super) async fn archive_orders(self: &Arc<Self>) -> Result<(), Error> {
        let policy = self.options.archive;
        for mut ids in self.on_copy(move |state| state.orders_to_archive(policy)).await? {
            while self.is_leader() && !ids.is_empty() {
                self.wait_for_recalls().await;
                let orders = {
                    let state = self.replica.read();
                    // During a backlog, staff may have moved a showtime into the future.
                    ids.retain(|id| state.is_due_for_archive(*id, policy));
                    state.for_next_segment(&ids)
                };
                if orders.is_empty() {
                    break;
                }
                let encoded = run_blocking(&self.deps.executor, "archive-write", move || encode(&orders)).await;
                let stored = self.store_segment(encoded.ok_or_else(no_thread)?).await?;
                let decoded = run_blocking(&self.deps.executor, "archive-read", move || command_for(&stored)).await;
                let command = decoded.ok_or_else(no_thread)??;
                ids.retain(|id| Some(id) > command.orders.last());
                self.commit(command).await?;
                tokio::time::sleep(PAUSE).await;
            }
        }
        Ok(())
    }

    /// Fetches the files that a query could not read. Returns whether any was replaced.
    pub(crate) async fn repair_suspects(self: &Arc<Self>) -> bool {
        let mut is_any = false;
        while let Some(hash) = self.order_store.get().and_then(|store| store.take_suspect()) {
            let is_sound = matches!(self.read_local_file(hash).await, Ok(Some(_)));
            if !is_sound && matches!(self.read_file(hash).await, Ok(Some(_))) {
                is_any |= matches!(self.read_local_file(hash).await, Ok(Some(_)));
            }
        }
        is_any
    }

    pub(crate) async fn refresh_archive_index(&self) {
        let is_needed = self.replica.read().order_archive().is_some();
        if let Some(store) = self.order_store.get().filter(|store| is_needed && store.has_index()).cloned() {
            drop(self.on_copy(move |state| store.refresh_index(state)).await);
        }
    }
}
