//! Writes the files of an export, passes them on to be packed, and counts the steps.

use std::io;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::sync::mpsc::{SyncSender, sync_channel};

use axum::body::Bytes;
use documents::spreadsheet::{self, Table};
use serde::Serialize;
use tokio::sync::mpsc::Sender;
use zip::write::SimpleFileOptions;
use zip::{CompressionMethod, DateTime};

use super::packing::{CHUNK_BYTES, Piece, pack};
use super::progress::{Progress, Running};
use super::{CHUNKS_AHEAD, Source, Written};

/// This compression level saves nearly as many bytes as the default level, in a third of the time.
const LEVEL: i64 = 3;
/// From this many steps a file may exceed 4 GiB, so it needs ZIP64, which some old programs cannot open.
const LARGE_STEPS_MIN: u64 = 100_000;

pub(super) struct Output {
    pieces: SyncSender<Piece>,
    /// The end of the current file, which has not been passed on yet.
    content: Vec<u8>,
    options: SimpleFileOptions,
    progress: Arc<Progress>,
    /// The count of steps at which the current part ends.
    part_end: u64,
    is_list_empty: bool,
}

fn modified_at(now_ms: u64) -> Option<DateTime> {
    let at = documents::time::timestamp(now_ms).to_zoned_datetime(jiff::tz::TimeZone::UTC);
    let [month, day, hour, minute] = [at.month(), at.day(), at.hour(), at.minute()].map(i8::unsigned_abs);
    DateTime::from_date_and_time(at.year().unsigned_abs(), month, day, hour, minute, 0).ok()
}

impl Output {
    /// Runs `fill` and ends the file, or breaks the response off if that fails. Blocks.
    pub(super) fn write(
        sender: &Sender<io::Result<Bytes>>,
        running: Running,
        now_ms: u64,
        fill: impl FnOnce(&mut Self) -> Written,
    ) {
        let options = SimpleFileOptions::default().last_modified_time(modified_at(now_ms).unwrap_or_default());
        let (pieces, to_pack) = sync_channel(CHUNKS_AHEAD);
        let mut output = Self {
            pieces,
            content: Vec::new(),
            options: options.unix_permissions(0o600),
            progress: running.0.clone(),
            part_end: 0,
            is_list_empty: true,
        };
        let panicked = |_| Err(io::Error::other("an internal error occurred").into());
        let finished: Written = std::thread::scope(|scope| {
            let thread = std::thread::Builder::new().name("export-zip".to_owned());
            let packing = thread.spawn_scoped(scope, || pack(to_pack, sender.clone()))?;
            let filled =
                catch_unwind(AssertUnwindSafe(move || fill(&mut output).and_then(|()| output.send(Some(Piece::End)))));
            // If packing has failed, that is why filling has.
            packing.join().unwrap_or_else(panicked).and(filled.unwrap_or_else(panicked))
        });
        if let Err(error) = &finished {
            running.0.failure.set(error.to_string()).ok();
            if !sender.is_closed() {
                tracing::warn!(%error, "an export broke off");
            }
        }
        // A client that has the end of the response may ask for the next export at once.
        drop(running);
        if let Err(error) = finished {
            sender.blocking_send(Err(io::Error::other(error))).ok();
        }
    }

    pub(super) fn set_total(&self, steps: u64) {
        self.progress.total.store(steps, Ordering::Relaxed);
    }

    /// Writes one part of the export, which counts as `steps` in the progress.
    pub(super) fn part(&mut self, steps: u64, write: impl FnOnce(&mut Self) -> Written) -> Written {
        self.part_end += steps;
        self.options = self.options.large_file(steps >= LARGE_STEPS_MIN);
        raft::check_archive_reads_sync(|| write(self))??;
        self.progress.done.store(self.part_end, Ordering::Relaxed);
        Ok(())
    }

    pub(super) fn advance(&self, steps: u64) {
        let done = self.progress.done.load(Ordering::Relaxed);
        self.progress.done.store((done + steps).min(self.part_end), Ordering::Relaxed);
    }

    /// Passes on the content so far, and then `next`.
    fn send(&mut self, next: Option<Piece>) -> Written {
        let content = (!self.content.is_empty()).then(|| Piece::Content(std::mem::take(&mut self.content)));
        let sent = content.into_iter().chain(next).try_for_each(|piece| self.pieces.send(piece));
        Ok(sent.map_err(|_| io::Error::from(io::ErrorKind::BrokenPipe))?)
    }

    pub(super) fn text(&mut self, text: &str) -> Written {
        self.content.extend_from_slice(text.as_bytes());
        if self.content.len() >= CHUNK_BYTES { self.send(None) } else { Ok(()) }
    }

    /// Begins a file with this text.
    pub(super) fn file(&mut self, name: &str, text: &str) -> Written {
        let options = self.options.compression_method(CompressionMethod::Deflated).compression_level(Some(LEVEL));
        self.send(Some(Piece::File(name.to_owned(), options)))?;
        self.text(text)
    }

    /// Adds a file that is compressed already. It is not simply stored, because some programs cannot find the end of a
    /// stored file in a stream.
    pub(super) fn binary(&mut self, name: &str, bytes: &[u8]) -> Written {
        let options = self.options.compression_method(CompressionMethod::Deflated).compression_level(Some(1));
        self.send(Some(Piece::File(name.to_owned(), options.large_file(false))))?;
        self.send(Some(Piece::Content(bytes.to_vec())))
    }

    pub(super) fn json(&mut self, name: &str, value: &impl Serialize) -> Written {
        self.file(name, &serde_json::to_string_pretty(value)?)
    }

    /// Begins a CSV file.
    pub(super) fn table(&mut self, name: &str, columns: &[&'static str]) -> Written {
        self.file(name, &Table { locale: Source::locale(), columns: columns.to_vec(), rows: Vec::new() }.csv())
    }

    pub(super) fn row(&mut self, cells: &[spreadsheet::Cell]) -> Written {
        self.text(&Source::locale().csv_row(cells))
    }

    /// Writes a JSON array with one line for each call of [`Self::item`] that `fill` makes.
    pub(super) fn list(&mut self, name: &str, fill: impl FnOnce(&mut Self) -> Written) -> Written {
        self.file(name, "[")?;
        self.is_list_empty = true;
        fill(self)?;
        self.text("\n]\n")
    }

    pub(super) fn item(&mut self, value: &impl Serialize) -> Written {
        let separator = if std::mem::take(&mut self.is_list_empty) { "\n" } else { ",\n" };
        self.advance(1);
        self.text(separator)?;
        Ok(serde_json::to_writer(&mut self.content, value)?)
    }

    pub(super) fn items<T: Serialize>(&mut self, name: &str, mut items: impl Iterator<Item = T>) -> Written {
        self.list(name, |output| items.try_for_each(|item| output.item(&item)))
    }
}

/// Adds fields to an API object.
pub(super) fn with(object: impl Serialize, more: serde_json::Value) -> impl Serialize {
    #[derive(Serialize)]
    struct With<T> {
        #[serde(flatten)]
        object: T,
        #[serde(flatten)]
        more: serde_json::Value,
    }
    With { object, more }
}
