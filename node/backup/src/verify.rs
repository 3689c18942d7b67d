//! Replays a period of a history, and checks it: after every command that no place has too many owners; after every
//! segment that the result is the state that the cluster had; and at every snapshot and at the end all invariants of
//! the rules, which include that the books balance.

use std::collections::BTreeMap;
use std::path::Path;

use booking::operations::archive::describe_segments;
use booking::state::invariants::{self, Ownership};
use booking::{Change, State};
use client::timestamp;
use raft::{DetachedState, FileHash};

use crate::names::Snapshot;
use crate::replay::{Replay, Stop, Until};
use crate::repository::digest_text;
use crate::{Error, History, OnProgress, Repository};

/// One fault can show in every later check.
const PROBLEMS_MAX: usize = 20;
/// Pictures are shipped beside the log, so the newest may still be on their way.
const PICTURE_DELAY_MAX_MS: u64 = 3_600_000;

#[derive(Debug, Clone, Copy)]
pub struct Period {
    pub from_ms: u64,
    pub to_ms: u64,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Depth {
    /// Reads every snapshot, with its pictures and its archive.
    Everything,
    /// Reads the first and the newest snapshot, and the pictures and the archive that the end needs.
    Routine,
}

#[derive(Debug, Clone, Default)]
pub struct Report {
    /// What was replayed. It starts at a snapshot, and so usually before the period that was asked for.
    pub from_ms: u64,
    pub to_ms: u64,
    pub last_index: u64,
    /// The time of the first snapshot after the last problem.
    pub sound_from_ms: Option<u64>,
    pub snapshots: u64,
    pub commands: u64,
    pub orders_paid: u64,
    /// Periods whose log was never shipped, because the target was away for too long.
    pub gaps: Vec<(u64, u64)>,
    /// Empty if the backup is sound.
    pub problems: Vec<String>,
}

impl Report {
    fn add_problems(&mut self, state: &State, problems: &[String]) {
        for text in problems {
            // What follows the colon is a dump of records, with personal data.
            self.add_problem(format!("{}: {}", timestamp(state.now_ms()), text.split(": ").next().unwrap_or(text)));
        }
    }

    pub fn add_problem(&mut self, problem: String) {
        self.sound_from_ms = None;
        self.problems.extend((self.problems.len() < PROBLEMS_MAX).then_some(problem));
    }

    /// Records damage, and passes on the errors that say nothing about the backup.
    fn unless_damaged<T>(&mut self, result: Result<T, Error>) -> Result<Option<T>, Error> {
        if let Err(Error::Damaged(why)) = result {
            self.add_problem(why);
            return Ok(None);
        }
        result.map(Some)
    }
}

/// `scratch` needs room for a snapshot. Blocks.
pub async fn verify(
    repository: &Repository,
    history: &History,
    period: Period,
    depth: Depth,
    scratch: &Path,
    progress: OnProgress<'_>,
) -> Result<Report, Error> {
    let first = history.snapshots.iter().rposition(|snapshot| snapshot.at_ms <= period.from_ms).unwrap_or(0);
    let snapshots: Vec<Snapshot> =
        history.snapshots.iter().skip(first).filter(|snapshot| snapshot.at_ms <= period.to_ms).copied().collect();
    let start =
        snapshots.first().ok_or_else(|| Error::Unavailable("the backup has nothing of that period".to_owned()))?;
    let segments = repository.log_segments_after(&history.id, start.index).await?;
    let replay = Replay { repository, history: &history.id, segments: &segments, progress };
    let mut report = Report { from_ms: start.at_ms, to_ms: start.at_ms, ..Report::default() };
    let mut current: Option<DetachedState> = None;
    let mut files = FileCheck { repository, history, is_sound: BTreeMap::new(), progress };
    for (nth, snapshot) in snapshots.iter().enumerate() {
        let next = snapshots.get(nth + 1);
        report.sound_from_ms.get_or_insert(snapshot.at_ms);
        let replayed = current.take().filter(|state| state.index() == snapshot.index);
        let manifest = repository.manifest(&history.id, *snapshot).await;
        let Some(manifest) = report.unless_damaged(manifest)? else { continue };
        if replayed.as_ref().is_some_and(|state| digest_text(state) != manifest.digest) {
            report.add_problem(format!("the log does not lead to the snapshot of {}", timestamp(snapshot.at_ms)));
        }
        // The replayed state is dropped before another is loaded, because each takes as much memory as a node.
        current = replayed.filter(|_| depth == Depth::Routine && next.is_some());
        if current.is_none() {
            current =
                report.unless_damaged(repository.load_snapshot(&history.id, *snapshot, scratch, progress).await)?;
        }
        let Some(state) = &mut current else { continue };
        report.snapshots += 1;
        if depth == Depth::Everything && next.is_some() {
            files.check(state.state(), &mut report).await?;
        }
        let until = Until { index: next.map_or(u64::MAX, |next| next.index), at_ms: period.to_ms };
        let stop = replay_checking(&replay, state, until, &mut report).await;
        (report.to_ms, report.last_index) = (state.state().now_ms(), state.index());
        match (report.unless_damaged(stop)?, next) {
            (Some(Stop::Gap | Stop::End), Some(next)) => report.gaps.push((report.to_ms, next.at_ms)),
            (Some(Stop::Gap), None) => report.gaps.push((report.to_ms, history.until_ms)),
            _ => {}
        }
    }
    if let Some(state) = current {
        report.unless_damaged(repository.cluster_secrets(history, state.index()).await)?;
        files.check(state.state(), &mut report).await?;
    }
    Ok(report)
}

async fn replay_checking(
    replay: &Replay<'_>,
    state: &mut DetachedState,
    until: Until,
    report: &mut Report,
) -> Result<Stop, Error> {
    let (mut ownership, broken) = Ownership::of(state.state());
    report.add_problems(state.state(), &broken);
    let stop = replay
        .run(state, until, None, |state, applied| {
            report.commands += 1;
            let paid = applied.changes.iter().filter(|change| matches!(change, Change::OrderPaid(_)));
            report.orders_paid += paid.count() as u64;
            report.add_problems(state, &ownership.update(state, &applied.touched));
        })
        .await;
    (replay.progress)("checking the seats and the books");
    report.add_problems(state.state(), &invariants::check(state.state()));
    stop
}

/// Reads each file once, however many snapshots need it.
struct FileCheck<'a> {
    repository: &'a Repository,
    history: &'a History,
    is_sound: BTreeMap<FileHash, bool>,
    progress: OnProgress<'a>,
}

impl FileCheck<'_> {
    async fn check(&mut self, state: &State, report: &mut Report) -> Result<(), Error> {
        let (history, shipped) = (self.history, self.repository.files_of(&self.history.id).await?);
        let new: Vec<FileHash> = state.files().filter(|hash| !self.is_sound.contains_key(hash)).collect();
        self.is_sound.extend(new.iter().map(|hash| (*hash, true)));
        let (count, progress) = (new.len(), self.progress);
        let unreadable = shipped.unreadable(new, |read| progress(&format!("read {read} of {count} files"))).await?;
        self.is_sound.extend(unreadable.into_iter().map(|hash| (hash, false)));
        let is_lacking = |hash: &FileHash| self.is_sound.get(hash) == Some(&false);
        let segments = state.archive_segments().filter(|segment| is_lacking(&segment.file));
        let mut problems =
            Vec::from_iter(describe_segments(segments, timestamp).map(|what| format!("it lacks {what}")));
        for image in state.images() {
            let is_due = image.created_at_ms.max(history.from_ms) + PICTURE_DELAY_MAX_MS < history.until_ms;
            if image
                .files
                .iter()
                .any(|file| is_lacking(&file.hash) && (is_due || !shipped.names(&file.hash).is_empty()))
            {
                problems.push(format!("a file of the picture {} is missing or damaged", image.id));
            }
        }
        for problem in problems {
            report.problems.retain(|earlier| *earlier != problem);
            report.add_problem(problem);
        }
        Ok(())
    }
}
