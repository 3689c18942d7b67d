//! What is left of a cluster whose majority is lost for good: one node's data, taken out of its folder offline, as a backup
//! that a new cluster can be founded from. Deliberately not a way to start the node itself: it may lack what the others
//! decided without it, so its cluster must never go on under the same ids.

use std::io;
use std::path::Path;
use std::sync::Arc;

use booking::Command;
use storage::{Disk, Identity, Log, LogOptions};

use crate::codec;
use crate::error::Error;
use crate::replica::{Held, Replica};
use crate::rules::Unknown;
use crate::snapshot;
use crate::start::{COPY, disk_error, find, load_newest, open_disk};
use crate::types::{LogId, Payload, StoredMembership, from_storage};

/// Bytes of the log that are read at a time.
const READ_BYTES: u64 = 8 << 20;

/// What [`crate::recover`] found, and what it could not.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Salvaged {
    /// Index that the backup reflects.
    pub index: u64,
    /// Cluster time there, in ms since 1970.
    pub at_ms: u64,
    /// Entries behind the last one that this node knew to be decided. They are synced here, but the node never heard whether a
    /// majority had them: some may have been answered, others not.
    pub unconfirmed: u64,
    /// Why the log could not be read, if so: then the backup ends with the newest copy of the state beside it.
    pub damaged: Option<String>,
}

/// See [`crate::recover`].
pub(crate) fn recover(
    disk: &Arc<dyn Disk>,
    data: Option<&Path>,
    file: &Path,
    with_unconfirmed: bool,
) -> Result<Salvaged, Error> {
    let identity = Identity::load(disk.as_ref()).map_err(|error| disk_error(&error))?.ok_or(Error::NotJoined)?;
    let copy = data.map(|data| data.join(COPY));
    let on_fatal = Box::new(|error: &io::Error| tracing::error!(%error, "cannot write the log"));
    let (mut held, mut unconfirmed, mut damaged) = (Held::default(), 0, None);
    match open_disk(disk, LogOptions::new(identity, on_fatal), copy.clone(), true) {
        Ok((log, _writer, _, base)) => {
            held = base.map(|(held, _)| held).unwrap_or_default();
            let decided = decided(&log, &held)?;
            let last = log.last_id().map_or(0, |last| last.index);
            unconfirmed = last.saturating_sub(decided);
            held = replay(&log, held, if with_unconfirmed { last } else { decided })?;
        }
        Err(Error::Damaged(why)) => {
            damaged = Some(why);
            let found = find(Arc::clone(disk), copy).map_err(|error| disk_error(&error))?;
            if let Some((found, _)) = load_newest(&found)? {
                held = found;
            }
        }
        Err(error) => return Err(error),
    }
    if held.applied.is_none() {
        return Err(Error::Io("there is nothing here to recover".to_owned()));
    }
    snapshot::write_backup(&held, file)?;
    Ok(Salvaged { index: held.index(), at_ms: held.state.now_ms(), unconfirmed, damaged })
}

/// The last index that this node knew to be decided: as noted in the log, or as the state reflects it.
fn decided(log: &Log, held: &Held) -> Result<u64, Error> {
    let noted = match log.committed() {
        Some(bytes) => codec::decode_committed(&bytes).map_err(io::Error::from)?,
        None => None,
    };
    // What was noted may name an entry that a crash kept from being written.
    let last = log.last_id().map_or(0, |last| last.index);
    Ok(noted.map_or(0, |noted| noted.index.min(last)).max(held.index()))
}

/// Applies the log to the state up to an index.
fn replay(log: &Log, held: Held, until: u64) -> Result<Held, Error> {
    let mut next = held.applied.map_or_else(|| log.first_index().unwrap_or(0), |applied| applied.index + 1);
    let replica = Replica::new(false);
    replica.replace(held, false);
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
    Ok(replica.held())
}

fn apply(replica: &Replica, id: LogId, payload: Payload) -> Result<(), Error> {
    match payload {
        Payload::Blank => replica.pass(id, None),
        Payload::Membership(membership) => replica.pass(id, Some(StoredMembership::new(Some(id), membership))),
        Payload::Normal(batch) => {
            let (at_ms, requests) = codec::unpack(&batch).map_err(io::Error::from)?;
            for request in &requests {
                if let Command::RaiseRulesVersion(needed) = request.command
                    && needed > booking::RULES_VERSION
                {
                    let known = booking::RULES_VERSION;
                    return Err(Error::Io(Unknown { needed, known }.to_string()));
                }
            }
            replica.apply(id, at_ms, requests);
        }
    }
    Ok(())
}
