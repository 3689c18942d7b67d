//! Replays the log's segments at start-up, and distinguishes damage from a torn tail.
//!
//! Step 3 of the crash-safety argument: each batch is one write, and is synced before the next is written, so only the
//! newest batch can be incomplete after a crash. Each record stores the offset that was durable before its batch. If
//! the first bad record is below the durable offset of any later record, synced bytes were lost, which is damage.
//! Otherwise the bad record is in the newest batch, which is cut off. That batch was never acknowledged, unless the
//! disk lost synced writes. The two cases look the same, so the size of the cut is recorded and keeps the node from
//! campaigning.

use std::collections::VecDeque;
use std::io;
use std::sync::Arc;

use bytes::Bytes;

use super::index::Index;
use super::record::{
    ALIGN, FORMAT, HEAD_BYTES, LogMeta, LogSegmentHeader, Record, RecordHead, RecordLocation, format_of, is_end,
    may_be_head, read_record,
};
use super::segments::{FOLDER, LogSegment, segment_number, segment_path, spare_number};
use super::{Entry, LogId};
use crate::disk::{Disk, read_all};
use crate::error::Error;
use crate::identity::Identity;

/// The search for record heads skips runs of zeros in steps of this size.
const ZEROS: [u8; 4096] = [0; 4096];

pub(crate) struct Replayed {
    pub(crate) index: Index,
    pub(crate) meta: LogMeta,
    pub(crate) segments: VecDeque<LogSegment>,
    /// Where the log ends in its last segment.
    pub(crate) end: u64,
    /// The size of the torn tail that this replay found after `end`; 0 after a clean end.
    pub(crate) cut_bytes: u64,
    pub(crate) records: u64,
    /// The numbers in the names of the spare files in the folder.
    pub(crate) spares: Vec<u64>,
    /// Numbers of segments that an interrupted purge left behind, all older than the oldest live segment.
    pub(crate) stale_segments: Vec<u64>,
}

/// Reads all segments; an empty folder gives an empty log without segments.
pub(crate) fn replay(disk: &dyn Disk, identity: Identity, cached_bytes_max: u64) -> Result<Replayed, Error> {
    disk.create_folder(FOLDER)?;
    // Step 4 of the crash-safety argument: a killed process may have left a file name unsynced, and that name must not
    // vanish once this process relies on it.
    disk.sync_folder(FOLDER)?;
    let names = disk.list(FOLDER)?;
    let spares = names.iter().filter_map(|name| spare_number(name)).collect();
    let mut numbers: VecDeque<u64> = names.iter().filter_map(|name| segment_number(name)).collect();
    let stale_segments = take_stale_segments(&mut numbers);
    let mut segments = VecDeque::new();
    let mut headers = VecDeque::new();
    for number in numbers {
        let file: Arc<dyn crate::disk::DiskFile> = Arc::from(disk.open(&segment_path(number), false)?);
        headers.push_back(read_header(file.as_ref(), number, identity)?);
        segments.push_back(LogSegment { number, file, max_index: None });
    }
    let meta = headers.front().map_or_default(|(header, _)| header.meta.clone());
    let mut replayer = Replayer {
        index: Index::new(meta.purged, cached_bytes_max),
        missing: missing_below(&meta),
        meta,
        records: 0,
        max_index: None,
    };
    let mut end = 0;
    let mut cut_bytes = 0;
    for at in 0..segments.len() {
        let (Some(segment), Some((header, start))) = (segments.get_mut(at), headers.get(at)) else { break };
        replayer.begin(header, at == 0)?;
        let bytes = read_all(segment.file.as_ref())?;
        if let Some((next, _)) = headers.get(at + 1) {
            replayer.read_closed(&bytes, segment.number, *start, next.previous_end)?;
        } else {
            let tail = replayer.read_last(&bytes, segment.number, *start)?;
            make_durable(segment, &bytes, &tail)?;
            end = tail.end;
            cut_bytes = tail.cut_bytes;
        }
        segment.max_index = replayer.max_index.take();
    }
    replayer.finish(segments.front())?;
    let mut meta = replayer.meta;
    meta.last = replayer.index.last_id();
    meta.purged = replayer.index.purged();
    Ok(Replayed {
        index: replayer.index,
        meta,
        segments,
        end,
        cut_bytes,
        records: replayer.records,
        spares,
        stale_segments,
    })
}

/// Removes and returns the segment numbers below the newest consecutive run. Those segments had been freed, but a power
/// cut undid the removal of some of them.
fn take_stale_segments(numbers: &mut VecDeque<u64>) -> Vec<u64> {
    let gap = (1..numbers.len()).rev().find(|at| {
        let (before, after) = (numbers.get(at - 1), numbers.get(*at));
        before.map(|before| before + 1) != after.copied()
    });
    gap.map_or_default(|at| numbers.drain(..at).collect())
}

/// The index of the last entry that the oldest segment's header counts as stored in earlier, freed segments. A later
/// purge record must cover that index. `None` if the header already shows it as purged.
fn missing_below(meta: &LogMeta) -> Option<u64> {
    let last = meta.last?.index;
    meta.purged.is_none_or(|purged| purged.index < last).then_some(last)
}

/// Reads a segment's header, and returns it with the offset of the next record.
fn read_header(
    file: &dyn crate::disk::DiskFile,
    number: u64,
    identity: Identity,
) -> Result<(LogSegmentHeader, u64), Error> {
    let path = segment_path(number);
    // Step 5 of the crash-safety argument: the header was durable before the file got this name, so a bad header is
    // damage, never a torn write.
    let damaged = || Error::damaged("the segment's header is damaged", &path, 0);
    let location = RecordLocation { segment: number, offset: 0 };
    let mut bytes = vec![0; HEAD_BYTES];
    read_or_damaged(file, &mut bytes, &path)?;
    let head = RecordHead::read(&bytes, location).ok_or_else(damaged)?;
    let len = head.record_bytes();
    if len > file.len()? {
        return Err(damaged());
    }
    bytes.resize(len as usize, 0);
    read_or_damaged(file, &mut bytes, &path)?;
    match read_record(&bytes, head, location) {
        Some(Record::Header(header)) if header.segment == number => {
            if header.identity == identity {
                Ok((header, len))
            } else {
                Err(Error::Foreign { file: path })
            }
        }
        Some(_) => Err(damaged()),
        None => match format_of(&bytes, head, location) {
            Some(found) if found > FORMAT => Err(Error::Format { file: path, found, known: FORMAT }),
            _ => Err(damaged()),
        },
    }
}

fn read_or_damaged(file: &dyn crate::disk::DiskFile, bytes: &mut [u8], path: &str) -> Result<(), Error> {
    match file.read_exact_at(0, bytes) {
        Err(error) if error.kind() == io::ErrorKind::UnexpectedEof => {
            Err(Error::damaged("the file is shorter than its header", path, 0))
        }
        other => Ok(other?),
    }
}

/// Rewrites the newest batch in place and syncs it.
///
/// Step 4 of the crash-safety argument: the batch may exist only in the page cache. The previous process may have been
/// killed between write and sync, or its sync may have failed, after which the kernel may mark the pages as clean.
fn make_durable(segment: &LogSegment, bytes: &[u8], tail: &Tail) -> io::Result<()> {
    // After a clean end, rewrite the end marker with the batch. After a cut, there is no valid marker to rewrite.
    let end = if tail.cut_bytes == 0 { tail.end as usize + HEAD_BYTES } else { tail.end as usize };
    let start = tail.newest_batch as usize;
    segment.file.write_at(tail.newest_batch, bytes.get(start..end.min(bytes.len())).unwrap_or_default())?;
    segment.file.sync_all()
}

struct Tail {
    end: u64,
    cut_bytes: u64,
    newest_batch: u64,
}

struct Replayer {
    index: Index,
    missing: Option<u64>,
    meta: LogMeta,
    records: u64,
    /// The highest entry index in the segment that is being read.
    max_index: Option<u64>,
}

impl Replayer {
    /// Checks that a segment's header agrees with what has been replayed so far.
    fn begin(&mut self, header: &LogSegmentHeader, first: bool) -> Result<(), Error> {
        let expected = &header.meta;
        let agrees = self.meta.vote == expected.vote
            && self.index.purged() == expected.purged
            && (self.index.is_empty() || self.index.last_id() == expected.last);
        if !first && !agrees {
            let path = segment_path(header.segment);
            return Err(Error::damaged("the segment does not continue where the one before it ends", &path, 0));
        }
        // Take `torn_bytes` from the header, because a start that cuts off a tail records the size only in the header
        // of the next segment.
        self.meta.torn_bytes = expected.torn_bytes;
        Ok(())
    }

    /// Reads a segment that was fully synced before the next one began, so nothing in it can be torn.
    fn read_closed(&mut self, bytes: &[u8], number: u64, start: u64, end: u64) -> Result<(), Error> {
        let path = segment_path(number);
        let mut offset = start;
        while offset < end {
            let location = RecordLocation { segment: number, offset };
            let rest = bytes.get(offset as usize..).unwrap_or_default();
            let damaged = || Error::damaged("a record is damaged", &path, offset);
            let head = RecordHead::read(rest, location).ok_or_else(damaged)?;
            let record = read_record(rest, head, location).ok_or_else(damaged)?;
            self.add(&record, location)?;
            offset += head.record_bytes();
        }
        if offset == end {
            return Ok(());
        }
        Err(Error::damaged("the segment does not end where the next one expects", &path, end))
    }

    /// Reads the newest segment up to its end, clean or torn.
    fn read_last(&mut self, bytes: &[u8], number: u64, start: u64) -> Result<Tail, Error> {
        let mut offset = start;
        let mut newest_batch = 0;
        let mut batch_ended = true;
        loop {
            let location = RecordLocation { segment: number, offset };
            let rest = bytes.get(offset as usize..).unwrap_or_default();
            let Some(head) = RecordHead::read(rest, location) else { break };
            let Some(record) = read_record(rest, head, location) else { break };
            self.add(&record, location)?;
            newest_batch = head.durable;
            batch_ended = head.ends_batch();
            offset += head.record_bytes();
        }
        let rest = bytes.get(offset as usize..).unwrap_or_default();
        // Every batch is written with an end marker. If the marker is missing, another write had started. If the marker
        // is there but no record ends the batch, the rest of the batch is lost. The size of the loss is unknown, so
        // count at least `HEAD_BYTES`.
        let clean = batch_ended && is_end(rest);
        let mut cut_end = if clean { offset } else { offset + HEAD_BYTES as u64 };
        let mut at = offset;
        while at < bytes.len() as u64 {
            // Segments are long and mostly zeros. Runs of zeros can be skipped, because a record's first eight bytes
            // include its non-zero kind.
            if bytes.get(at as usize..at as usize + ZEROS.len()) == Some(&ZEROS) {
                at += ZEROS.len() as u64;
                continue;
            }
            let location = RecordLocation { segment: number, offset: at };
            let rest = bytes.get(at as usize..).unwrap_or_default();
            if may_be_head(rest)
                && let Some(head) = RecordHead::read(rest, location)
            {
                if head.durable > offset {
                    let what = "a record before the latest batch is damaged";
                    return Err(Error::damaged(what, &segment_path(number), offset));
                }
                cut_end = cut_end.max(at + head.record_bytes());
            }
            at += ALIGN;
        }
        Ok(Tail { end: offset, cut_bytes: cut_end - offset, newest_batch })
    }

    fn add(&mut self, record: &Record<'_>, location: RecordLocation) -> Result<(), Error> {
        let damaged = |what| Err(Error::damaged(what, &segment_path(location.segment), location.offset));
        self.records += 1;
        match record {
            Record::Header(_) => return damaged("a header in the middle of a segment"),
            Record::Entry(id, body) => {
                if self.next_index().is_some_and(|next| next != id.index) {
                    return damaged("an entry is out of order");
                }
                self.index.push(&Entry { id: *id, body: Bytes::copy_from_slice(body) }, Some(location));
                self.index.evict();
                self.max_index = self.max_index.max(Some(id.index));
            }
            Record::Vote(vote) => self.meta.vote = Some(vote.to_vec()),
            Record::Committed(committed) => self.meta.committed = Some(committed.to_vec()),
            Record::Truncate(keep) => {
                self.index.truncate(*keep);
                self.missing = self.missing.and_then(|missing| keep.map(|keep| keep.min(missing)));
            }
            Record::Purge(upto) => self.index.purge(*upto),
            Record::Reset(upto) => {
                self.index.reset(*upto);
                self.missing = None;
            }
            Record::CaughtUp => self.meta.torn_bytes = 0,
        }
        Ok(())
    }

    fn next_index(&self) -> Option<u64> {
        let missing = if self.index.is_empty() { self.missing.map(|missing| missing + 1) } else { None };
        self.index.next_index().max(missing)
    }

    /// Checks that the entries of all missing segments were purged.
    fn finish(&self, oldest: Option<&LogSegment>) -> Result<(), Error> {
        let purged = self.index.purged().map(|LogId { index, .. }| index);
        let lost = self.missing.is_some_and(|missing| purged.is_none_or(|purged| purged < missing));
        match oldest {
            Some(oldest) if lost => {
                Err(Error::damaged("a segment before this one is missing", &segment_path(oldest.number), 0))
            }
            _ => Ok(()),
        }
    }
}
