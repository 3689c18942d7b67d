//! Frames on a stream: `u32` length (little end first) of what follows, `u8` kind, body. Anything else closes the
//! stream. Deliberately not here: what the bodies mean.

use std::io;
use std::sync::Mutex;

use bytes::{Buf, BufMut, Bytes, BytesMut};
use tokio::io::{AsyncRead, AsyncReadExt, AsyncWrite, AsyncWriteExt};
use tokio::sync::Notify;

use crate::runtime::Pause;
use crate::sync::lock;

/// Longest frame, kind and body, of streams that carry the log, parts of snapshots or answers.
pub const FRAME_BYTES_MAX: usize = 64 << 20;
/// Longest frame of a stream that carries questions: none has more than some hundred bytes.
pub(crate) const QUESTION_BYTES_MAX: usize = 64 << 10;
/// More than this waiting to be written, and the peer is taken for dead.
const OUTBOX_BYTES_MAX: usize = 256 << 20;
const HEAD: usize = 5;

/// Kinds of frames. Append-only.
pub mod kind {
    /// id, question.
    pub const ASK: u8 = 1;
    /// id, answer.
    pub const ANSWER: u8 = 2;
    /// A request to append to the log.
    pub const APPEND: u8 = 3;
    /// What came of it.
    pub const APPENDED: u8 = 4;
    /// A snapshot is offered.
    pub const SNAPSHOT_OFFER: u8 = 5;
    /// From which byte on it is wanted.
    pub const SNAPSHOT_WANT: u8 = 6;
    /// Bytes of it.
    pub const SNAPSHOT_BYTES: u8 = 7;
    /// It is installed.
    pub const SNAPSHOT_DONE: u8 = 8;
    /// A file to keep.
    pub const FILE_GIVE: u8 = 9;
    /// It is kept: its hash.
    pub const FILE_KEPT: u8 = 10;
    /// The hash of a file that is asked for.
    pub const FILE_WANT: u8 = 11;
    /// The file.
    pub const FILE_HERE: u8 = 12;
    /// There is no such file here.
    pub const FILE_MISSING: u8 = 13;
    /// Why a file cannot be kept or read, in words.
    pub const FILE_REFUSED: u8 = 14;
}

pub(crate) fn broken(what: &'static str) -> io::Error {
    io::Error::new(io::ErrorKind::InvalidData, what)
}

/// Appends a frame to a buffer.
pub fn put_frame(buffer: &mut BytesMut, kind: u8, body: impl FnOnce(&mut BytesMut)) {
    let start = buffer.len();
    buffer.put_u32_le(0);
    buffer.put_u8(kind);
    body(buffer);
    let length = (buffer.len() - start - 4) as u32;
    if let Some(slot) = buffer.get_mut(start..start + 4) {
        slot.copy_from_slice(&length.to_le_bytes());
    }
}

/// Reads frames.
pub struct FrameReader<R> {
    io: R,
    buffer: BytesMut,
    bytes_max: usize,
}

impl<R: AsyncRead + Unpin> FrameReader<R> {
    /// A frame of more than `bytes_max`, kind and body, ends the stream.
    pub fn new(io: R, bytes_max: usize) -> Self {
        Self { io, buffer: BytesMut::with_capacity(16 << 10), bytes_max }
    }

    /// A frame that has come in already. An error means that the stream is of no more use.
    pub(crate) fn ready(&mut self) -> io::Result<Option<(u8, Bytes)>> {
        let Some(length) = self.buffer.first_chunk::<4>().map(|b| u32::from_le_bytes(*b) as usize) else {
            return Ok(None);
        };
        if length == 0 || length > self.bytes_max {
            return Err(broken("frame length"));
        }
        if self.buffer.len() < 4 + length {
            // Grown as bytes come, so that a bare length costs nothing.
            self.buffer.reserve((4 + length - self.buffer.len()).min(1 << 20));
            return Ok(None);
        }
        self.buffer.advance(4);
        let mut frame = self.buffer.split_to(length).freeze();
        let kind = frame.get_u8();
        Ok(Some((kind, frame)))
    }

    /// The next frame; `None` when the peer closed the stream between frames. May be dropped while it waits.
    pub async fn next(&mut self) -> io::Result<Option<(u8, Bytes)>> {
        loop {
            if let Some(frame) = self.ready()? {
                return Ok(Some(frame));
            }
            if self.buffer.capacity() - self.buffer.len() < HEAD {
                self.buffer.reserve(16 << 10);
            }
            if self.io.read_buf(&mut self.buffer).await? == 0 {
                return if self.buffer.is_empty() { Ok(None) } else { Err(io::ErrorKind::UnexpectedEof.into()) };
            }
        }
    }
}

/// Frames that wait to be written; everything waiting goes in one write.
#[derive(Default)]
pub struct Outbox {
    state: Mutex<Waiting>,
    wake: Notify,
}

#[derive(Default)]
struct Waiting {
    buffer: BytesMut,
    closed: bool,
}

impl Outbox {
    /// Queues a frame; false if the stream is closed.
    pub fn push(&self, kind: u8, body: impl FnOnce(&mut BytesMut)) -> bool {
        let mut waiting = lock(&self.state);
        if waiting.closed {
            return false;
        }
        put_frame(&mut waiting.buffer, kind, body);
        if waiting.buffer.len() > OUTBOX_BYTES_MAX {
            waiting.closed = true;
        }
        drop(waiting);
        self.wake.notify_one();
        true
    }

    pub fn close(&self) {
        lock(&self.state).closed = true;
        self.wake.notify_one();
    }

    pub(crate) fn is_closed(&self) -> bool {
        lock(&self.state).closed
    }

    /// Writes what is queued until the stream fails or the outbox is closed.
    pub async fn write_to(&self, mut io: impl AsyncWrite + Unpin) -> io::Result<()> {
        let mut writing = BytesMut::new();
        loop {
            // Whoever is ready to run may have a frame too: at 64 connections this saves six writes of seven.
            Pause::turn().await;
            let closed = {
                let mut state = lock(&self.state);
                std::mem::swap(&mut state.buffer, &mut writing);
                state.closed
            };
            if !writing.is_empty() {
                io.write_all(&writing).await?;
                io.flush().await?;
                writing.clear();
            } else if closed {
                return io.shutdown().await;
            } else {
                self.wake.notified().await;
            }
        }
    }
}
