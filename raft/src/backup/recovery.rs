//! Disaster recovery for a cluster that has lost its majority for good: reads one node's data folder offline, and
//! writes a backup from which a new cluster can be created.
//!
//! The node itself is deliberately not restarted. It may lack entries that the others committed without it, so the
//! cluster must never continue under the same ids.

use std::io;
use std::path::Path;
use std::sync::Arc;

use booking::Command;
use storage::{Disk, Files, Identity, Log, LogOptions};

use crate::backup::backup_file::{self, MissingFiles};
use crate::encoding::codec;
use crate::encoding::types::{LogId, Payload, StoredMembership, from_storage};
use crate::error::Error;
use crate::node::rules::UnsupportedRules;
use crate::node::start::{CACHE_FOLDER, disk_error, load_newest, open_contents, open_disk};
use crate::options::Secret;
use crate::state::replica::{AppliedState, Replica};

/// Bytes of the log that are read at a time.
const READ_BYTES: u64 = 8 << 20;

/// The result of [`recover`].
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RecoveryReport {
    /// Index that the backup reflects.
    pub index: u64,
    /// Cluster time at that index, in ms since 1970.
    pub at_ms: u64,
    /// The number of entries after the last one that this node knew to be committed. They are durable here, but may not
    /// have reached a majority, so some may have been acknowledged and others not.
    pub unconfirmed: u64,
    /// The reason if the log could not be read. The backup then contains the newer of the snapshot and the sled cache.
    pub damaged: Option<String>,
    /// What this node lacks, and so does the backup.
    pub missing: MissingFiles,
}

/// Writes the committed state of one node to a backup that is encrypted with `secret`. Blocks, and must run offline.
///
/// `data` is the data folder, if it contains a sled cache. With `with_unconfirmed`, entries that the node does not know
/// to be committed are included too ([`RecoveryReport::unconfirmed`]).
pub fn recover(
    disk: &Arc<dyn Disk>,
    data: Option<&Path>,
    file: &Path,
    secret: &Secret,
    with_unconfirmed: bool,
) -> Result<RecoveryReport, Error> {
    let identity = Identity::load(disk.as_ref()).map_err(|error| disk_error(&error))?.ok_or(Error::NotJoined)?;
    let cache_folder = data.map(|data| data.join(CACHE_FOLDER));
    let on_fatal = Box::new(|error: &io::Error| tracing::error!(%error, "cannot write the log"));
    let (mut applied_state, mut unconfirmed, mut damaged) = (AppliedState::default(), 0, None);
    match open_disk(disk, LogOptions::new(identity, on_fatal), cache_folder.clone(), true) {
        Ok((log, _writer, _, base)) => {
            applied_state = base.map_or_default(|(applied_state, _)| applied_state);
            let committed = committed_index(&log, &applied_state)?;
            let last = log.last_id().map_or(0, |last| last.index);
            unconfirmed = last.saturating_sub(committed);
            applied_state = replay(&log, applied_state, if with_unconfirmed { last } else { committed })?;
        }
        Err(Error::Damaged(why)) => {
            damaged = Some(why);
            let found = open_contents(Arc::clone(disk), cache_folder).map_err(|error| disk_error(&error))?;
            if let Some((found, _)) = load_newest(&found)? {
                applied_state = found;
            }
        }
        Err(error) => return Err(error),
    }
    if applied_state.applied.is_none() {
        return Err(Error::Io("there is nothing here to recover".to_owned()));
    }
    let files = Files::open(Arc::clone(disk)).map_err(|error| disk_error(&error))?;
    let missing = backup_file::write(&applied_state, &files, file, secret)?;
    Ok(RecoveryReport {
        index: applied_state.index(),
        at_ms: applied_state.state.now_ms(),
        unconfirmed,
        damaged,
        missing: MissingFiles::count(&applied_state.state, &missing),
    })
}

/// The last index that this node knew to be committed, from the log's saved commit index or the applied state.
fn committed_index(log: &Log, applied_state: &AppliedState) -> Result<u64, Error> {
    let saved = match log.committed() {
        Some(bytes) => codec::decode_committed(&bytes).map_err(io::Error::from)?,
        None => None,
    };
    // After a crash, the saved commit index may be beyond the end of the log.
    let last = log.last_id().map_or(0, |last| last.index);
    Ok(saved.map_or(0, |saved| saved.index.min(last)).max(applied_state.index()))
}

/// Applies the log entries up to and including the index `until` to the state.
fn replay(log: &Log, applied_state: AppliedState, until: u64) -> Result<AppliedState, Error> {
    let mut next = applied_state.applied.map_or_else(|| log.first_index().unwrap_or(0), |applied| applied.index + 1);
    let replica = Replica::new(false);
    replica.replace(applied_state, false);
    while next <= until {
        let entries = log.read(next..until + 1, READ_BYTES)?;
        if entries.is_empty() {
            return Err(Error::Io(format!("entry {next} is missing from the log")));
        }
        for entry in entries {
            next = entry.id.index + 1;
            apply(&replica, from_storage(entry.id), codec::payload(&entry.body).map_err(io::Error::from)?)?;
        }
    }
    Ok(replica.current())
}

fn apply(replica: &Replica, id: LogId, payload: Payload) -> Result<(), Error> {
    match payload {
        Payload::Blank => replica.apply_empty(id, None),
        Payload::Membership(membership) => replica.apply_empty(id, Some(StoredMembership::new(Some(id), membership))),
        Payload::Normal(batch) => {
            let (at_ms, requests) = codec::unpack(&batch).map_err(io::Error::from)?;
            for request in &requests {
                if let Command::RaiseRulesVersion(needed) = request.command
                    && needed > booking::RULES_VERSION
                {
                    let known = booking::RULES_VERSION;
                    return Err(Error::Io(UnsupportedRules { needed, supported: known }.to_string()));
                }
            }
            replica.apply(id, at_ms, requests);
        }
    }
    Ok(())
}
