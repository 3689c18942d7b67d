//! A copy of the state outside a running node, and committed log entries to advance it with. Backups are written from
//! such a copy, replayed on one, and restored from one.

use std::io;
use std::path::Path;
use std::sync::Arc;

use booking::command::{ENTRY_WEIGHT_MAX, RecallOrders};
use booking::operations::archive::ArchiveSegment;
use booking::operations::backups::lost_changes::collecting::{LostLog, Noted};
use booking::{Applied, Command, Position, Proposal, Rejection, Request, State};
use storage::{Disk, Entry, Files, SnapshotReader};

use crate::archive::store::OrderStore;
use crate::cluster::Cluster;
use crate::encoding::codec;
use crate::encoding::types::{LogId, Payload, StoredMembership, from_storage};
use crate::error::Error;
use crate::node::rules::UnsupportedRules;
use crate::node::start::{self, Restored};
use crate::state::replica::AppliedState;
use crate::state::snapshot::{self, io_error};

/// The state at one log index. A clone is cheap.
#[derive(Clone)]
pub struct DetachedState(AppliedState);

impl DetachedState {
    /// Loads a file that [`Self::write`] has written, and verifies its digest. Blocks.
    pub fn load(file: &Path) -> io::Result<Self> {
        Self::read(&storage::snapshots::open_file(file).map_err(io_error)?)
    }

    /// Reads a snapshot or a backup file, and verifies its digest. Blocks.
    pub fn read(file: &SnapshotReader) -> io::Result<Self> {
        let loaded = snapshot::load(file)?;
        check_rules(loaded.state.meta().rules_version)?;
        Ok(Self(loaded))
    }

    /// Writes an unencrypted snapshot, with pauses that leave the processor to sales. Blocks.
    pub fn write(&self, file: &Path) -> io::Result<()> {
        snapshot::finish_backup(snapshot::begin_backup(&self.0, file, None, || std::thread::sleep(snapshot::PAUSE))?)
    }

    pub fn state(&self) -> &State {
        &self.0.state
    }

    /// Recalls the orders in a segment's file. The copy then differs from the nodes' state, so no further log entry may
    /// be applied to it.
    pub fn recall_segment(&mut self, segment: &ArchiveSegment, file: &[u8]) -> Result<(), Error> {
        self.0.state.apply_recall_to_copy(&RecallOrders::of_segment(segment, crate::decode_orders(file)?));
        Ok(())
    }

    pub fn index(&self) -> u64 {
        self.0.index()
    }

    /// Applies the next entry of the log, and calls `observe` after each of its commands. `lost` gets those that are
    /// accepted.
    pub fn apply(
        &mut self,
        entry: &Entry,
        mut lost: Option<&mut LostLog>,
        mut observe: impl FnMut(&State, &Applied),
    ) -> io::Result<()> {
        let id = from_storage(entry.id);
        if id.index != self.index() + 1 {
            return Err(io_error(format!("entry {} does not follow entry {}", id.index, self.index())));
        }
        match codec::payload(&entry.body)? {
            Payload::Blank => {}
            Payload::Membership(membership) => self.0.membership = StoredMembership::new(Some(id), membership),
            Payload::Normal(batch) => {
                let (at_ms, requests) = codec::unpack(&batch)?;
                for (offset, request) in (0_u32..).zip(requests) {
                    if let Command::RaiseRulesVersion(needed) = request.command {
                        check_rules(needed)?;
                    }
                    let noted = lost.is_some().then(|| Noted::new(&request, &self.0.state));
                    let (at, proposal) = (Position { index: id.index, offset }, Proposal { at_ms, request });
                    let applied = self.0.state.apply(at, &proposal);
                    if let (Some(lost), Some(noted), Ok(reply)) = (&mut lost, noted, &applied.reply)
                        && !applied.replayed
                    {
                        lost.add(noted, at, &proposal.request.command, reply, &self.0.state);
                    }
                    observe(&self.0.state, &applied);
                }
            }
        }
        self.0.applied = Some(id);
        Ok(())
    }

    /// Creates a single-node cluster on a disk that does not belong to one. The state gets a new epoch, and `commands`
    /// are applied to it first, as further log entries at the backup's time. They go without the archived orders whose
    /// files the disk lacks. Blocks.
    pub fn restore(
        self,
        commands: Vec<Command>,
        disk: &Arc<dyn Disk>,
        advertise: &str,
        public_url: &str,
    ) -> Result<Restored, Error> {
        let (index, mut restored) = (self.index(), self.0);
        restored.state.begin_epoch();
        let files = Files::open(Arc::clone(disk)).map_err(io_error)?;
        restored.state.set_archive_store(Some(Arc::new(OrderStore::new(files, None))));
        if let Some(last) = restored.applied.filter(|_| !commands.is_empty()) {
            let mut at = Position { index: index + 1, offset: 0 };
            let at_ms = restored.state.stamp_at(restored.state.now_ms());
            for (nth, command) in (0_u32..).zip(commands) {
                // Rules derive ids from the position, so each command needs its own.
                let per_entry = u32::from(ENTRY_WEIGHT_MAX);
                at = Position { index: index + 1 + u64::from(nth / per_entry), offset: nth % per_entry };
                let proposal = Proposal { at_ms, request: Request::from_node(command) };
                let mut applied = restored.state.apply(at, &proposal);
                while let Err(Rejection::Archived(keys)) = &applied.reply {
                    for key in keys.chunks(1) {
                        if restored.state.recall_in_copy(key).is_err() {
                            restored.state.apply_recall_to_copy(&restored.state.recall_of_nothing(key));
                        }
                    }
                    applied = restored.state.apply(at, &proposal);
                }
                applied.reply.map_err(|rejection| Error::Io(format!("cannot restore the backup: {rejection:?}")))?;
            }
            restored.applied = Some(LogId::new(last.leader_id, at.index));
        }
        Ok(Restored { index, ..start::restore(disk, restored, advertise, public_url)? })
    }
}

fn check_rules(needed: u32) -> io::Result<()> {
    let supported = booking::RULES_VERSION;
    if needed <= supported { Ok(()) } else { Err(io_error(UnsupportedRules { needed, supported })) }
}

/// The leader's stamp on an entry, which `State::time_of_stamp` turns into cluster time; `None` for an entry without
/// commands.
pub fn entry_stamp_ms(entry: &Entry) -> Option<u64> {
    codec::batch_time_ms(&entry.body)
}

impl Cluster {
    /// A copy of the state at the applied index.
    pub fn detach(&self) -> DetachedState {
        DetachedState(self.node().replica.current())
    }

    /// The index of the last applied entry that had a command other than a tick.
    pub fn last_activity_index(&self) -> u64 {
        self.node().replica.last_activity_index()
    }

    /// Reads applied entries from `first` to `last`, stopping early at about `bytes_max`. Returns `None` if the log no
    /// longer has the first of them. Blocks.
    pub fn read_applied(&self, first: u64, last: u64, bytes_max: u64) -> Result<Option<Vec<Entry>>, Error> {
        let log = self.node().core()?.log().ok_or(Error::Stopped)?;
        match log.read(first..last.min(self.applied()) + 1, bytes_max) {
            Ok(entries) => Ok(Some(entries)),
            Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(None),
            Err(error) => Err(error.into()),
        }
    }
}
