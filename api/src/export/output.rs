//! Writes the files of an export into a ZIP stream, and counts the steps.

use std::cell::Cell;
use std::io::{self, BufWriter, Write};
use std::rc::Rc;
use std::sync::Arc;
use std::sync::atomic::Ordering;

use axum::body::Bytes;
use documents::spreadsheet::{self, Table};
use serde::Serialize;
use tokio::sync::mpsc::Sender;
use zip::write::{SimpleFileOptions, StreamWriter};
use zip::{CompressionMethod, DateTime, ZipWriter};

use super::progress::{Progress, Running};
use super::{Source, Written};

const CHUNK_BYTES: usize = 64 << 10;
/// This compression level saves nearly as many bytes as the default level, in a third of the time.
const LEVEL: i64 = 3;
/// From this many steps a file may exceed 4 GiB, so it needs ZIP64, which some old programs cannot open.
const LARGE_STEPS_MIN: u64 = 100_000;

/// Passes bytes on to the response.
struct Sink {
    sender: Sender<io::Result<Bytes>>,
    /// A `ZipWriter` that is dropped ends its file properly, which would make a part of the export look like all of it.
    is_abandoned: Rc<Cell<bool>>,
}

impl Write for Sink {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        if !self.is_abandoned.get() && self.sender.blocking_send(Ok(Bytes::copy_from_slice(bytes))).is_err() {
            self.is_abandoned.set(true);
            return Err(io::Error::new(io::ErrorKind::BrokenPipe, "the download was cancelled"));
        }
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

pub(super) struct Output {
    zip: ZipWriter<StreamWriter<BufWriter<Sink>>>,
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
        let is_abandoned = Rc::new(Cell::new(false));
        let sink = Sink { sender: sender.clone(), is_abandoned: is_abandoned.clone() };
        let options = SimpleFileOptions::default().last_modified_time(modified_at(now_ms).unwrap_or_default());
        let mut output = Self {
            zip: ZipWriter::new_stream(BufWriter::with_capacity(CHUNK_BYTES, sink)),
            options: options.unix_permissions(0o600),
            progress: running.0.clone(),
            part_end: 0,
            is_list_empty: true,
        };
        let filled = std::panic::catch_unwind(std::panic::AssertUnwindSafe(|| fill(&mut output)));
        let filled = filled.unwrap_or_else(|_| Err(io::Error::other("an internal error occurred").into()));
        is_abandoned.set(filled.is_err());
        let finished = filled.and_then(|()| Ok(output.zip.finish()?.flush()?));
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

    pub(super) fn text(&mut self, text: &str) -> Written {
        Ok(self.zip.write_all(text.as_bytes())?)
    }

    /// Begins a file with this text.
    pub(super) fn file(&mut self, name: &str, text: &str) -> Written {
        let options = self.options.compression_method(CompressionMethod::Deflated).compression_level(Some(LEVEL));
        self.zip.start_file(name, options)?;
        self.text(text)
    }

    /// Adds a file that is compressed already. It is not simply stored, because some programs cannot find the end of a
    /// stored file in a stream.
    pub(super) fn binary(&mut self, name: &str, bytes: &[u8]) -> Written {
        let options = self.options.compression_method(CompressionMethod::Deflated).compression_level(Some(1));
        self.zip.start_file(name, options.large_file(false))?;
        Ok(self.zip.write_all(bytes)?)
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
        self.text(&format!("{separator}{}", serde_json::to_string(value)?))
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
