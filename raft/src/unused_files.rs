//! Deletes the files that the state does not reference.
//!
//! A file is stored before the command that references it, and backups read it after it has left the state. So it is
//! kept for `Options::unused_file_grace` after its last use. A node cannot know what it stored just before it started,
//! so it keeps every file for that long after its start too. The wipe cannot wait so long, and deletes only replaced
//! segments of orders, which no command can reference again.

use std::collections::BTreeMap;
use std::sync::Arc;

use storage::FileHash;
use tokio::sync::{Mutex, RwLock, RwLockReadGuard};
use tokio::time::Instant;

use crate::archive::orders::decode_orders;
use crate::error::Error;
use crate::node::Node;
use crate::runtime::blocking::run_blocking;

#[derive(Default)]
pub(crate) struct FileUses {
    /// When each file was last stored, or left the state. Locked during a deletion, so a file that is stored again is
    /// either kept or written anew.
    last_used: Mutex<BTreeMap<FileHash, Instant>>,
    deletion: RwLock<()>,
}

impl FileUses {
    /// Waits for any deletion that is under way.
    pub(crate) async fn record(&self, hashes: impl IntoIterator<Item = FileHash>) {
        let mut last_used = self.last_used.lock().await;
        last_used.extend(hashes.into_iter().map(|hash| (hash, Instant::now())));
    }

    /// No file is deleted until the guard is dropped.
    pub(crate) async fn keep_all(&self) -> RwLockReadGuard<'_, ()> {
        self.deletion.read().await
    }
}

/// Deletes those of the files whose grace period is over.
pub(crate) async fn remove_expired(node: &Arc<Node>, mut files: Vec<FileHash>) -> Result<(), Error> {
    let Some(since) = Instant::now().checked_sub(node.options.unused_file_grace) else { return Ok(()) };
    {
        let mut last_used = node.file_uses.last_used.lock().await;
        last_used.retain(|_, at| *at > since);
        files.retain(|hash| !last_used.contains_key(hash));
    }
    // A node that is cut off may not have heard of the command for a file that it has helped to store.
    if files.is_empty() || node.linearizable().await.is_err() {
        return Ok(());
    }
    remove(node, files, since).await
}

/// Deletes the segments of orders that were replaced before `since`, and may still have erased names.
pub(crate) async fn remove_replaced_segments(node: &Arc<Node>, since: Instant) -> Result<(), Error> {
    let mut unreferenced = node.local_files().await?;
    let segments_made = {
        let state = node.replica.read();
        unreferenced.retain(|hash| !state.references_file(hash));
        state.order_archive().map_or(0, |progress| progress.segments_made)
    };
    let files = node.files()?;
    let replaced = run_blocking(&node.deps.executor, "file-sort", move || {
        let segment_number = |hash: &FileHash| Some(decode_orders(&files.get(hash).ok()??).ok()?.first()?.segment);
        let is_replaced = |hash: &FileHash| segment_number(hash).is_some_and(|number| number <= segments_made);
        unreferenced.into_iter().filter(is_replaced).collect()
    });
    remove(node, replaced.await.ok_or(Error::Stopped)?, since).await
}

/// Deletes the files, except those that the state references or that were used after `since`.
async fn remove(node: &Arc<Node>, mut unused: Vec<FileHash>, since: Instant) -> Result<(), Error> {
    let _deletion = node.file_uses.deletion.write().await;
    let last_used = node.file_uses.last_used.lock().await;
    unused.retain(|hash| last_used.get(hash).is_none_or(|at| *at <= since));
    unused.retain(|hash| !node.replica.read().references_file(hash));
    if unused.is_empty() {
        return Ok(());
    }
    let (files, count) = (node.files()?, unused.len());
    let remove_all = move || unused.iter().try_for_each(|hash| files.remove(hash));
    let removed = run_blocking(&node.deps.executor, "file-remove", remove_all).await;
    removed.unwrap_or(Ok(())).map_err(|error| Error::Io(error.to_string()))?;
    tracing::info!(count, "deleted unused files");
    Ok(())
}
