//! Rebuilds the state at a moment of a history, and works out what a cluster that starts from it must be told.

use std::path::Path;

use booking::command::{MarkRestored, ReportMessage};
use booking::ids::MessageId;
use booking::messages::DeliveryStatus;
use booking::operations::backups::restore::SET_ASIDE;
use booking::{Command, RULES_VERSION, State};
use client::timestamp;
use futures_util::StreamExt as _;
use raft::{DetachedState, FileHash};
use storage::Files;

use crate::replay::{Replay, Stop, Until};
use crate::{Error, History, OnProgress, Repository};

pub struct Rebuilt {
    pub state: DetachedState,
    /// What the operator should know, such as a damaged snapshot that was passed over.
    pub warnings: Vec<String>,
}

/// The state at a moment, by default the last. `scratch` needs room for a snapshot. Blocks.
pub async fn rebuild(
    repository: &Repository,
    history: &History,
    to_ms: Option<u64>,
    scratch: &Path,
    progress: OnProgress<'_>,
) -> Result<Rebuilt, Error> {
    let until = Until { index: u64::MAX, at_ms: to_ms.unwrap_or(u64::MAX) };
    let mut warnings = Vec::new();
    for snapshot in history.snapshots.iter().rev().filter(|snapshot| snapshot.at_ms <= until.at_ms) {
        let mut state = match repository.load_snapshot(&history.id, *snapshot, scratch, progress).await {
            Err(Error::Damaged(why)) => {
                warnings.push(format!("the snapshot of {} cannot be used: {why}", timestamp(snapshot.at_ms)));
                continue;
            }
            loaded => loaded?,
        };
        let segments = repository.log_segments_after(&history.id, snapshot.index).await?;
        let replay = Replay { repository, history: &history.id, segments: &segments, progress };
        let stop = replay.run(&mut state, until, None, |_, _| {}).await;
        let reached = timestamp(state.state().now_ms());
        match stop {
            Ok(Stop::Gap) => warnings.push(format!("the backup was interrupted after {reached}, and ends there")),
            Ok(Stop::Index | Stop::Time | Stop::End) => {}
            Err(Error::Damaged(_)) if state.state().now_ms() == until.at_ms => {}
            Err(Error::Damaged(why)) => {
                return Err(Error::Damaged(format!("{why}. What came before can be restored with --to {reached}")));
            }
            Err(error) => return Err(error),
        }
        return Ok(Rebuilt { state, warnings });
    }
    Err(Error::Damaged(format!("no snapshot can be used: {}", warnings.join("; "))))
}

/// Stores the files that the state references, and returns those of which there is no sound copy. Blocks.
pub async fn copy_files(
    repository: &Repository,
    state: &State,
    files: &Files,
    progress: OnProgress<'_>,
) -> Result<Vec<FileHash>, Error> {
    let (shipped, all) = (repository.files_of_all_histories().await?, state.files().count());
    let (mut downloads, mut missing) = (shipped.read_all(state.files().collect()).enumerate(), Vec::new());
    while let Some((nth, download)) = downloads.next().await {
        match download? {
            (_, Some(bytes)) => drop(files.put(&bytes).map_err(std::io::Error::other)?),
            (hash, None) => missing.extend((!matches!(files.get(&hash), Ok(Some(_)))).then_some(hash)),
        }
        progress(&format!("copied {} of {all} files", nth + 1));
    }
    Ok(missing)
}

/// What is known about the messages that wait in a backup.
#[derive(Clone, Copy)]
pub enum WaitingMessages<'a> {
    /// The backup ends where the cluster did, so they have not been sent.
    Unsent,
    /// This later state of the same cluster says what became of them.
    AsIn(&'a State),
    /// They may have been sent since, and are set aside for the operator to decide.
    Unknown,
}

/// The commands that turn the state of a backup into that of a restored cluster, whose sales are closed.
pub fn commands(state: &State, restored_at_ms: u64, waiting: WaitingMessages<'_>) -> Vec<Command> {
    let reports = state.messages_from(MessageId(0)).filter(|message| message.is_waiting()).filter_map(|message| {
        let later = match waiting {
            WaitingMessages::Unsent => return None,
            WaitingMessages::AsIn(later) => later.message(message.id),
            WaitingMessages::Unknown => None,
        };
        let error = match later.map(|later| &later.delivery) {
            Some(DeliveryStatus::Waiting) => return None,
            Some(DeliveryStatus::Sent { .. }) => None,
            Some(DeliveryStatus::Failed { reason, .. }) => Some(reason.clone()),
            None => Some(SET_ASIDE.into()),
        };
        Some(Command::ReportMessage(ReportMessage { id: message.id, error }))
    });
    let mark = MarkRestored { restored_at_ms, close_sales: true };
    // The new cluster's only node would raise the version within seconds anyway.
    [Command::RaiseRulesVersion(RULES_VERSION), Command::MarkRestored(mark)].into_iter().chain(reports).collect()
}
