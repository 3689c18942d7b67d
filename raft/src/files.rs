//! Replicates the immutable files that the state references by hash, which are too large for the log. A majority stores
//! a file before a command may reference it. Nodes fetch the files that they lack, and `unused_files` deletes those
//! that are no longer referenced.
//!
//! The layout on disk is in `storage::Files`, and the transfer is in `peers/file_stream`.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use bytes::Bytes;
use storage::{FILE_BYTES_MAX, FileHash, Files, file_hash};
use tokio::sync::mpsc;
use tokio::time::Instant;

use crate::error::Error;
use crate::node::Node;
use crate::peers::file_stream;
use crate::runtime::blocking::run_blocking;
use crate::runtime::sync::lock;
use crate::unused_files;

/// Timeout for sending a file to one peer, or fetching it from one.
const TRANSFER_TIMEOUT: Duration = Duration::from_secs(10);
/// How often to check whether the set of referenced files has changed.
const POLL_INTERVAL: Duration = Duration::from_millis(500);
/// How long to wait before retrying files that could not be fetched.
const FETCH_RETRY_DELAY: Duration = Duration::from_secs(5);
/// On a full disk, every attempt to make the archive's index fails.
const INDEX_RETRY_DELAY: Duration = Duration::from_secs(15);
/// The pause after each file that is read only to check it.
const SCRUB_PAUSE: Duration = Duration::from_millis(50);
/// Files may have been damaged while the node was stopped, but reading them must not slow its start.
const FIRST_SCRUB_AFTER: Duration = Duration::from_secs(5);

pub(crate) enum Fetched {
    File {
        bytes: Bytes,
        is_stored: bool,
    },
    /// Every other node has said that it has no sound copy.
    Nowhere,
    Unknown,
}

/// How far a node has come with reading all its files. Checks are numbered from its start.
#[derive(Debug, Clone, Copy, Default)]
pub struct FileCheck {
    pub begun: u64,
    pub finished: u64,
    /// Somebody waits for the checks up to this one, so they do not pause.
    pub(crate) wanted: u64,
    pub files_read: usize,
    pub files: usize,
}

impl Node {
    pub(crate) fn files(&self) -> Result<Files, Error> {
        Ok(self.core()?.files.clone())
    }

    pub(crate) async fn store_local_file(self: &Arc<Self>, bytes: Bytes) -> Result<FileHash, Error> {
        let (files, hash) = (self.files()?, file_hash(&bytes));
        // This comes first, because the file has its name long before a slow sync returns.
        self.file_uses.record([hash]).await;
        let stored = run_blocking(&self.deps.executor, "file-put", move || files.put(&bytes)).await;
        let stored = stored.ok_or_else(|| Error::Io("cannot start a thread to store a file".to_owned()))?;
        stored.map_err(|error| Error::Io(error.to_string()))?;
        self.lacks_file.fetch_or(lock(&self.lost_files).remove(&hash), Ordering::Relaxed);
        Ok(hash)
    }

    /// Reads a file from this node's disk.
    pub(crate) async fn read_local_file(self: &Arc<Self>, hash: FileHash) -> Result<Option<Bytes>, Error> {
        let files = self.files()?;
        let found = run_blocking(&self.deps.executor, "file-get", move || files.get(&hash)).await;
        let found = found.ok_or_else(|| Error::Io("cannot start a thread to read a file".to_owned()))?;
        found.map(|bytes| bytes.map(Bytes::from)).map_err(|error| Error::Io(error.to_string()))
    }

    pub(crate) async fn local_files(&self) -> Result<BTreeSet<FileHash>, Error> {
        let files = self.files()?;
        let listed = run_blocking(&self.deps.executor, "file-list", move || files.list()).await;
        let listed = listed.ok_or_else(|| Error::Io("cannot start a thread to list files".to_owned()))?;
        Ok(listed.map_err(|error| Error::Io(error.to_string()))?.into_iter().collect())
    }

    /// Sends a file to all members, and returns once a majority of the voters has stored it.
    pub(crate) async fn store_file(self: &Arc<Self>, bytes: Bytes) -> Result<FileHash, Error> {
        self.core()?;
        if bytes.len() > FILE_BYTES_MAX {
            return Err(Error::TooLarge);
        }
        let (me, members) = (self.own_ids().node_id, self.members());
        let voters = members.iter().filter(|member| member.voter).count();
        if voters == 0 {
            // The node has just started and does not know the membership yet.
            return Err(Error::NoLeader);
        }
        self.leader_wait_remaining(Instant::now())?;
        let (sender, mut results) = mpsc::channel(members.len().max(1));
        for member in members {
            let (node, bytes, sender) = (Arc::clone(self), bytes.clone(), sender.clone());
            // The task continues after a majority is reached, so that the remaining nodes need not fetch the file
            // later.
            self.tasks.spawn(async move {
                let result = if member.id == me {
                    node.store_local_file(bytes).await.map(drop).map_err(|error| error.to_string())
                } else {
                    let sending = file_stream::send(&node, member.id, bytes);
                    match tokio::time::timeout(TRANSFER_TIMEOUT, sending).await {
                        Ok(sent) => sent.map_err(|error| error.to_string()),
                        Err(_) => Err("no response".to_owned()),
                    }
                };
                // Sending fails if the caller has already returned with a majority.
                sender.send((member.id, member.voter, result)).await.ok();
            });
        }
        drop(sender);
        let (mut done, mut why) = (0, String::new());
        while let Some((id, voter, result)) = results.recv().await {
            match result {
                Ok(()) if voter => done += 1,
                Ok(()) => {}
                Err(error) => {
                    tracing::warn!(node = id, error, "another node could not store a file");
                    why = error;
                }
            }
            if done > voters / 2 {
                return Ok(file_hash(&bytes));
            }
        }
        Err(Error::TooFewStored { stored: done, voters, why })
    }

    /// Reads a referenced file from this node's disk, or fetches it from another node. Returns `None` if the file is
    /// not referenced or no reachable node has it.
    pub(crate) async fn file(self: &Arc<Self>, hash: FileHash) -> Result<Option<Bytes>, Error> {
        let is_referenced = self.replica.read().references_file(&hash);
        if is_referenced { self.read_file(hash).await } else { Ok(None) }
    }

    /// Reads a file, and replaces this node's copy if that is missing, damaged or unreadable.
    pub(crate) async fn read_file(self: &Arc<Self>, hash: FileHash) -> Result<Option<Bytes>, Error> {
        let local = self.read_local_file(hash).await;
        if let Ok(Some(_)) = local {
            return local;
        }
        let fetched = self.fetch(hash).await;
        self.lacks_file.fetch_or(!matches!(fetched, Fetched::File { is_stored: true, .. }), Ordering::Relaxed);
        if let Fetched::File { bytes, .. } = fetched { Ok(Some(bytes)) } else { local }
    }

    /// Fetches a file from any node that has it, and tries to store it locally.
    pub(crate) async fn fetch(self: &Arc<Self>, hash: FileHash) -> Fetched {
        let me = self.own_ids().node_id;
        let mut others = self.members();
        let mut have_all_answered = others.iter().any(|member| member.id == me);
        others.retain(|member| member.id != me);
        // A dead node costs a timeout, which must not be paid again for each of thousands of files.
        let last_source = self.file_source.load(Ordering::Relaxed);
        others.sort_by_key(|member| member.id != last_source);
        for member in others {
            let fetching = file_stream::fetch(self, member.id, hash);
            match tokio::time::timeout(TRANSFER_TIMEOUT, fetching).await {
                Ok(Ok(Some(bytes))) => {
                    self.file_source.store(member.id, Ordering::Relaxed);
                    let stored = self.store_local_file(bytes.clone()).await;
                    if let Err(error) = &stored {
                        tracing::warn!(%error, "cannot store a file from another node");
                    }
                    return Fetched::File { bytes, is_stored: stored.is_ok() };
                }
                Ok(Ok(None)) => continue,
                Ok(Err(error)) => tracing::debug!(node = member.id, %error, "cannot fetch a file from a node"),
                Err(_) => tracing::debug!(node = member.id, "a node did not send a file in time"),
            }
            have_all_answered = false;
        }
        if have_all_answered {
            lock(&self.lost_files).insert(hash);
            Fetched::Nowhere
        } else {
            Fetched::Unknown
        }
    }
}

/// The background task that keeps this node's files in line with those that the state references.
pub(crate) async fn run_file_sync(node: Arc<Node>) {
    let started = Instant::now();
    let (mut seen, mut indexed, mut next_check) = (None, None, started);
    let (mut kept, mut next_rebuild) = (BTreeSet::new(), started);
    node.refresh_archive_index().await;
    loop {
        tokio::time::sleep(POLL_INTERVAL).await;
        node.replica.trim_archive_cache();
        let is_index_damaged = node.order_store.get().is_some_and(|store| store.is_index_damaged());
        if node.repair_suspects().await || (is_index_damaged && Instant::now() >= next_rebuild) {
            node.refresh_archive_index().await;
            next_rebuild = Instant::now() + INDEX_RETRY_DELAY;
        }
        let referenced = node.replica.read().files_digest();
        let is_due = node.lacks_file.swap(false, Ordering::Relaxed) || Instant::now() >= next_check;
        if !is_due && seen == Some(referenced) {
            continue;
        }
        // Listing years of segments costs too much for each new file, which has usually arrived ahead of its command.
        if note_references(&node, &mut kept).await && !is_due {
            seen = Some(referenced);
            let segments = node.replica.read().order_archive().map(|all| (all.segments_made, all.segments_removed));
            if std::mem::replace(&mut indexed, segments) != segments {
                node.refresh_archive_index().await;
            }
            continue;
        }
        match reconcile(&node, started, &kept).await {
            Ok(missing) if missing.is_empty() => {
                // Nothing is missing. Check again occasionally, to delete unreferenced files after their grace period.
                (seen, next_check) = (Some(referenced), Instant::now() + node.options.unused_file_grace / 4);
            }
            Ok(missing) => {
                let first = missing.first().map(storage::file_name);
                tracing::warn!(
                    missing = missing.len(),
                    first,
                    "some files could not be fetched from any node; will retry"
                );
                (seen, next_check) = (Some(referenced), Instant::now() + FETCH_RETRY_DELAY);
            }
            Err(Error::Stopped) => return,
            Err(error) => {
                tracing::warn!(%error, "cannot check the stored files");
                (seen, next_check) = (Some(referenced), Instant::now() + FETCH_RETRY_DELAY);
            }
        }
    }
}

/// The background task that reads every file, which repairs the damaged ones.
pub(crate) async fn run_scrub(node: Arc<Node>) {
    let mut wait = node.options.scrub_every.min(FIRST_SCRUB_AFTER);
    loop {
        drop(tokio::time::timeout(wait, node.file_check_wanted.notified()).await);
        wait = node.options.scrub_every;
        let referenced: Vec<FileHash> = node.replica.read().files().collect();
        {
            let mut check = lock(&node.file_check);
            *check = FileCheck { begun: check.begun + 1, files_read: 0, files: referenced.len(), ..*check };
        }
        for hash in referenced {
            match node.file(hash).await {
                Ok(_) => {}
                Err(Error::Stopped) => return,
                Err(error) => tracing::warn!(%error, "cannot check a stored file"),
            }
            let is_awaited = {
                let mut check = lock(&node.file_check);
                check.files_read += 1;
                check.wanted >= check.begun
            };
            if !is_awaited {
                tokio::time::sleep(SCRUB_PAUSE).await;
            }
        }
        lock(&node.file_check).finished += 1;
    }
}

/// Updates `referenced`, and returns whether this node has all files that are new in it.
async fn note_references(node: &Arc<Node>, referenced: &mut BTreeSet<FileHash>) -> bool {
    let before = std::mem::replace(referenced, node.replica.read().files().collect());
    node.file_uses.record(before.difference(referenced).copied()).await;
    let new: Vec<FileHash> = referenced.difference(&before).copied().collect();
    let Ok(files) = node.files() else { return false };
    let has_all = move || new.iter().all(|hash| files.open_unverified(hash).is_ok());
    run_blocking(&node.deps.executor, "file-check", has_all).await == Some(true)
}

/// Fetches missing files and deletes unreferenced ones. Returns those still missing.
async fn reconcile(
    node: &Arc<Node>,
    started: Instant,
    referenced: &BTreeSet<FileHash>,
) -> Result<Vec<FileHash>, Error> {
    let damaged = node.files()?.list_damaged();
    for hash in &damaged {
        // An operator may have put a good copy in its place.
        drop(node.read_local_file(*hash).await);
    }
    let local = node.local_files().await?;
    let (mut missing, mut segments_missing) = (Vec::new(), 0);
    for hash in referenced.difference(&local) {
        if !matches!(node.fetch(*hash).await, Fetched::File { is_stored: true, .. }) {
            missing.push(*hash);
            segments_missing += u64::from(node.replica.read().archive_files().contains(hash));
        }
    }
    // An operator may have put a file back.
    lock(&node.lost_files).retain(|hash| referenced.contains(hash) && !local.contains(hash));
    node.counters.segments_missing.store(segments_missing, Ordering::Relaxed);
    node.refresh_archive_index().await;
    if started.elapsed() >= node.options.unused_file_grace {
        let unreferenced = local.union(&damaged).filter(|hash| !referenced.contains(*hash));
        unused_files::remove_expired(node, unreferenced.copied().collect()).await?;
    }
    Ok(missing)
}
