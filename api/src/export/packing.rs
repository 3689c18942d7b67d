//! Compresses the files of an export into its ZIP stream. That is much of the work, so it has its own thread.

use std::cell::Cell;
use std::io::{self, BufWriter, Write};
use std::rc::Rc;
use std::sync::mpsc::Receiver;

use axum::body::Bytes;
use tokio::sync::mpsc::Sender;
use zip::ZipWriter;
use zip::write::SimpleFileOptions;

use super::Written;

pub(super) const CHUNK_BYTES: usize = 64 << 10;

pub(super) enum Piece {
    File(String, SimpleFileOptions),
    Content(Vec<u8>),
    /// Without it, the stream is not a whole ZIP file.
    End,
}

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

pub(super) fn pack(pieces: Receiver<Piece>, sender: Sender<io::Result<Bytes>>) -> Written {
    let is_abandoned = Rc::new(Cell::new(false));
    let sink = Sink { sender, is_abandoned: is_abandoned.clone() };
    let mut zip = ZipWriter::new_stream(BufWriter::with_capacity(CHUNK_BYTES, sink));
    for piece in pieces {
        let written: Written = match piece {
            Piece::File(name, options) => zip.start_file(name, options).map_err(Into::into),
            Piece::Content(bytes) => zip.write_all(&bytes).map_err(Into::into),
            Piece::End => return Ok(zip.finish()?.flush()?),
        };
        written.inspect_err(|_| is_abandoned.set(true))?;
    }
    is_abandoned.set(true);
    Ok(())
}
